import { ExportMenu } from '@/records/list/ExportMenu';

const formats = ['xlsx', 'csv'] as const;
type Format = (typeof formats)[number];

/** A menu that saves a report table as an XLSX or CSV file named after `title`. `address` returns the download URL for a format. */
export function ExportReport({ title, address }: { title: string; address: (format: Format) => string }) {
  return <ExportMenu title={title} formats={formats} address={address} />;
}
