/** The field data sets that a scenario can name. To add one, create its file and list it here. */
import type { FailureDataSet } from "./data-set.ts";
import { diskDriveStats } from "./disk-drive-stats.ts";
import { googleClusterYear } from "./google-cluster-year.ts";
import { googleStorage2010 } from "./google-storage-2010.ts";
import { hypervisorHostDefault } from "./hypervisor-host-default.ts";
import { lanl2005 } from "./lanl-2005.ts";
import { metaGpu2024 } from "./meta-gpu-2024.ts";
import { microsoftServers2010 } from "./microsoft-servers-2010.ts";
import { network2011 } from "./network-2011.ts";
import { softwareDefault } from "./software-default.ts";
import { uptimeSurvey2024 } from "./uptime-survey-2024.ts";

export type { FailureDataSet } from "./data-set.ts";

export const FIELD_DATA: readonly FailureDataSet[] = [
  googleClusterYear,
  lanl2005,
  microsoftServers2010,
  googleStorage2010,
  network2011,
  diskDriveStats,
  hypervisorHostDefault,
  softwareDefault,
  metaGpu2024,
  uptimeSurvey2024,
];
