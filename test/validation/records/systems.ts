/**
 * Summary figures of eleven production systems, whose sources are in docs/methods/validation.md. `hours` is
 * the downtime per year. Each period lasts `length` years. It has its outages, those with an end, the mean
 * and variance of their log seconds, and its hours of downtime.
 */
export const SYSTEMS = [
  {
    name: "gke-europe-west1",
    years: 4.31,
    hours: 0.0,
    length: 1.0,
    periods: [
      [0, 0, 0, 0, 0.0],
      [0, 0, 0, 0, 0.0],
      [0, 0, 0, 0, 0.0],
      [0, 0, 0, 0, 0.0],
    ],
  },
  {
    name: "gke-asia-northeast1",
    years: 4.31,
    hours: 0.4,
    length: 1.0,
    periods: [
      [0, 0, 0, 0, 0.0],
      [0, 0, 0, 0, 0.0],
      [1, 1, 8.79, 0, 1.83],
      [0, 0, 0, 0, 0.0],
    ],
  },
  {
    name: "moj-cloud-platform",
    years: 6.5,
    hours: 1.4,
    length: 1.0,
    periods: [
      [3, 3, 8.32, 0.37, 3.87],
      [2, 2, 7.47, 4.08, 2.15],
      [1, 1, 6.17, 0, 0.13],
      [1, 1, 8.1, 0, 0.92],
      [1, 1, 6.29, 0, 0.15],
      [1, 1, 8.25, 0, 1.07],
    ],
  },
  {
    name: "einfra-openstack-brno",
    years: 1.0,
    hours: 1.9,
    length: 0.5,
    periods: [
      [2, 2, 6.84, 0.24, 0.55],
      [1, 1, 8.51, 0, 1.38],
    ],
  },
  {
    name: "gke-us-central1",
    years: 4.31,
    hours: 8.0,
    length: 1.0,
    periods: [
      [4, 4, 9.24, 2.43, 23.06],
      [2, 2, 9.88, 0.26, 11.55],
      [0, 0, 0, 0, 0.0],
      [0, 0, 0, 0, 0.0],
    ],
  },
  {
    name: "einfra-kubernetes",
    years: 1.41,
    hours: 9.8,
    length: 0.705,
    periods: [
      [4, 4, 7.37, 2.52, 4.15],
      [8, 8, 8.14, 0.7, 9.67],
    ],
  },
  {
    name: "einfra-openstack-ostrava",
    years: 1.0,
    hours: 10.7,
    length: 0.5,
    periods: [
      [2, 2, 8.78, 2.2, 5.78],
      [4, 4, 7.88, 1.79, 4.9],
    ],
  },
  {
    name: "psu-registry",
    years: 3.45,
    hours: 13.3,
    length: 1.0,
    periods: [
      [53, 53, 6.72, 0.62, 19.3],
      [33, 33, 6.84, 0.64, 14.79],
      [41, 41, 6.32, 0.1, 6.79],
    ],
  },
  {
    name: "einfra-rancher",
    years: 1.41,
    hours: 15.4,
    length: 0.705,
    periods: [
      [5, 5, 8.0, 3.19, 18.3],
      [2, 2, 7.92, 4.09, 3.38],
    ],
  },
  {
    name: "gitpod",
    years: 2.29,
    hours: 60.1,
    length: 1.0,
    periods: [
      [8, 6, 9.24, 3.62, 78.52],
      [13, 6, 9.26, 2.29, 52.87],
    ],
  },
  {
    name: "ifca-openstack",
    years: 5.67,
    hours: 72.8,
    length: 1.0,
    periods: [
      [4, 3, 10.54, 4.26, 96.83],
      [1, 1, 13.17, 0, 145.1],
      [2, 2, 10.53, 10.24, 101.08],
      [0, 0, 0, 0, 0.0],
      [1, 1, 11.26, 0, 21.52],
    ],
  },
];
