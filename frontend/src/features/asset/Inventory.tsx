import { useQuery } from '@tanstack/react-query';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import type { SectionProps } from '@/records/feature';
import { AttributeSources } from './AttributeSources';
import { Components, SystemInformation, Volumes } from './Hardware';
import { Ports } from './Ports';
import { PageCounters, SupplyLevels } from './PrinterStatus';

/** Shows what inventories report about an asset, and where its attributes come from. Empty sections take no room. */
export function Inventory({ record }: SectionProps) {
  const { data } = useQuery({
    queryKey: [...keys.record(record.id), 'inventory'],
    queryFn: loaderOf('/assets/{id}/inventory', { path: { id: record.id } }),
  });
  if (data === undefined) return null;
  return (
    <>
      <SupplyLevels inventory={data} />
      <PageCounters inventory={data} />
      <Ports key={record.id} inventory={data} />
      <AttributeSources record={record} inventory={data} />
      <Volumes inventory={data} />
      <Components inventory={data} />
      <SystemInformation inventory={data} />
    </>
  );
}
