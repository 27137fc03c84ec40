/**
 * The export formats. Each name is also the file extension and the default subfolder of the exported files.
 */
export const EXPORT_FORMATS = ["csv", "parquet", "json"] as const;

export type ExportFormat = (typeof EXPORT_FORMATS)[number];
