/**
 * The key `disk` of VMs and pods. Its default is a word, because a stated size decides more than an assumed
 * one.
 */
import { assumed } from "../../catalog/sourced-default.ts";
import { byteSizeType } from "./quantities.ts";
import { either, type Setting, setting, word } from "./type.ts";

const UNDESCRIBED = "undescribed";

type DiskSize = number | typeof UNDESCRIBED;

interface DiskBytes {
  readonly disk: number;
  readonly isDiskStated: boolean;
}

export type WithDiskBytes<Spec> = Omit<Spec, "disk"> & DiskBytes;

/** `typical` names a volume of `assumedBytes`. */
export function diskSetting(assumedBytes: number, typical: string): Setting<DiskSize> {
  return setting(
    either(byteSizeType, word(UNDESCRIBED), (written) => written !== UNDESCRIBED),
    "volume size, or `undescribed`",
    assumed(
      UNDESCRIBED,
      `counts as ${assumedBytes / 1e9} GB, like ${typical}, and stalls whenever Ceph blocks any data`,
    ),
  );
}

export function diskBytesOf(size: DiskSize, assumedBytes: number): DiskBytes {
  return { disk: size === UNDESCRIBED ? assumedBytes : size, isDiskStated: size !== UNDESCRIBED };
}
