/** Lists the operators whose resources the import reads. */
import { cloudNativePg } from "./cloudnative-pg.ts";
import { elastic } from "./elastic.ts";
import { keycloak } from "./keycloak.ts";
import type { OperatorReader } from "./operator.ts";
import { prometheusOperator } from "./prometheus.ts";
import { strimzi } from "./strimzi.ts";
import { zalando } from "./zalando.ts";

export const OPERATOR_READERS: readonly OperatorReader[] = [
  cloudNativePg,
  zalando,
  strimzi,
  prometheusOperator,
  keycloak,
  elastic,
];
