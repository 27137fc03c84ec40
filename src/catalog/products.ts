/**
 * Lists the databases, caches and brokers that quorate recognizes by name. The table is an assumption, and is
 * never complete. A product has several spellings, because each kind of text abbreviates it differently.
 */

/**
 * The patterns by which one product is recognized in different kinds of text. Each field holds
 * space-separated alternatives of a regular expression.
 */
export interface ProductSpellings {
  /**
   * Whole words that identify the product as a database, cache or broker in the name of an image or workload.
   */
  readonly store?: string;
  /**
   * Whole words that identify the product in the name of an image or workload. The field is set only if the
   * product's replicas form a quorum.
   */
  readonly quorum?: string;
  /**
   * Substrings of the product's image name. The field is set only if the product depends on no other product.
   */
  readonly selfContained?: string;
  /**
   * Substrings of the product's image name. The field is set only if the product commonly stores traces,
   * metrics or logs.
   */
  readonly telemetry?: string;
  /**
   * The names of the server's executables. Unlike `postgres` or `redis`, they are hardly ever used as host
   * names.
   */
  readonly server?: string;
  /** Words in the name of a setting that holds the product's address, as in REDIS_HOST. */
  readonly setting?: string;
  /** The prefixes, separated by spaces, that identify the product in a URL scheme, such as `postgres`. */
  readonly scheme?: string;
  /**
   * Substrings that identify the product in the names that a scenario uses. The field is set only if the
   * product has a single primary, or manages the failover of a primary.
   */
  readonly primary?: string;
  /**
   * Whole words that identify the product in a name. The field is set only if the product is a cache, broker
   * or search engine rather than a database.
   */
  readonly auxiliary?: string;
}

const PRODUCTS: Readonly<Record<string, ProductSpellings>> = {
  "any database": {
    store: "[a-z]{0,20}db database datastore",
    setting: "db database datasource",
    primary: String.raw`sql database (^|[-_/])db([-_\d]|$)`,
  },
  "any cache": { store: "cache", setting: "cache", auxiliary: "cache" },
  "any broker": { store: "broker [a-z]{0,20}mq", setting: "broker", auxiliary: "broker queue [a-z]{0,20}mq" },

  PostgreSQL: {
    store: "postgres(ql)? (?<!cloudnative-)pg pgsql postgis pgvector pgvecto spilo patroni",
    selfContained: "postg pgvector timescale",
    server: "postmaster pg_ctl",
    setting: "pg postgres(ql)?",
    scheme: "postgres",
    primary: String.raw`postgres patroni cnpg stolon repmgr (^|[-_/])pg([-_\d]|$)`,
  },
  "MySQL and MariaDB": {
    store: "mysqld? mariadbd percona galera",
    quorum: "galera xtradb pxc",
    selfContained: "mysql maria",
    server: "mysqld(_safe)? mariadbd",
    setting: "mysql mariadb",
    scheme: "mysql mariadb",
    primary: "maria",
  },
  "SQL Server": { store: "mssql sqlserver sqlservr", selfContained: "mssql", scheme: "sqlserver" },
  Oracle: { store: "oracle-(xe|free)", primary: "oracle" },
  CockroachDB: { store: "cockroach", quorum: "cockroach(db)?" },
  "other SQL databases": { store: "firebird yugabyte sqlite" },

  MongoDB: {
    store: "mongod?",
    quorum: "mongo(d|db)?",
    selfContained: "mongo",
    server: "mongod",
    setting: "mongo(db)?",
    scheme: "mongodb",
  },
  Cassandra: { store: "cassandra", selfContained: "cassandra", telemetry: "cassandra" },
  ClickHouse: {
    store: "clickhouse",
    quorum: "clickhouse-keeper",
    telemetry: "clickhouse",
    server: "clickhouse-server",
  },
  "Couchbase and CouchDB": { store: "couchbase", selfContained: "couch" },
  InfluxDB: { store: "influxd", selfContained: "influx", telemetry: "influx" },
  Neo4j: { store: "neo4j", selfContained: "neo4j" },
  "other databases": { store: "tikv scylla memgraph dgraph hbase aerospike tarantool eventstore" },

  "Redis and its forks": {
    store: "redis valkey",
    quorum: "sentinel",
    selfContained: "redis valkey keydb",
    server: "(redis|valkey|keydb)-server",
    setting: "redis valkey",
    scheme: "redis",
    primary: "redis valkey sentinel",
    auxiliary: "redis valkey keydb",
  },
  Memcached: { store: "memcached?", selfContained: "memcache", auxiliary: "memcached?" },
  "other caches": { store: "dragonfly garnet kvrocks hazelcast infinispan ignite varnishd?" },

  "Elasticsearch and OpenSearch": {
    store: "elasticsearch opensearch",
    quorum: "(elastic|open)search(-cluster)?-master",
    selfContained: "search",
    telemetry: "(elastic|open)search",
    setting: "elasticsearch",
    auxiliary: "(elastic|open)?search",
  },
  "other search engines": { store: "solr meilisearch typesense manticore qdrant weaviate milvus chroma" },

  Kafka: { store: "kafka", quorum: "kafka-controller", setting: "kafka", auxiliary: "kafka" },
  RabbitMQ: {
    quorum: "rabbitmq",
    selfContained: "rabbitmq",
    server: "rabbitmq-server",
    setting: "amqp rabbit(mq)?",
    scheme: "amqp",
  },
  NATS: { store: "nats", selfContained: "nats", server: "nats-server", scheme: "nats", auxiliary: "nats" },
  "other brokers": { store: "redpanda pulsar nsqd artemis mosquitto emqx beanstalkd gearmand" },

  etcd: { store: "etcd", quorum: "etcd", selfContained: "etcd" },
  ZooKeeper: {
    store: "zookeeper",
    quorum: "zookeeper zk",
    selfContained: "zookeeper",
    auxiliary: "zookeeper",
    server: String.raw`zkServer\.sh`,
  },
  Consul: { store: "consul", quorum: "consul" },
  "Vault and OpenBao": { store: "vault openbao", quorum: "vault openbao" },
  MinIO: { store: "minio", quorum: "minio", selfContained: "minio", auxiliary: "minio" },
  "other object stores": { store: "seaweedfs", setting: "s3" },
  "monitoring systems": { store: "prometheus victoria-?metrics loki jaeger(tracing)? zipkin" },
};

/**
 * Returns regular-expression source that matches the spellings of all products for one field of
 * `ProductSpellings`, such as `scheme`.
 */
export function anyProductPattern(kind: keyof ProductSpellings): string {
  const spellings = Object.values(PRODUCTS).flatMap((product) => product[kind]?.split(" ") ?? []);
  return `(?:${spellings.join("|")})`;
}
