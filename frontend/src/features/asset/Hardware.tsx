import type { AssetInventory } from '@/bridge/api.gen';
import { formatFileSize } from '@/lib/fileSize';
import { lookUp } from '@/lib/i18n';
import { useLanguage, useText } from '@/state/language';
import { InventoryTable } from './InventoryTable';

/** Agents report volumes in binary megabytes. */
const bytesPerMegabyte = 2 ** 20;

/** Lists a device's file systems with their free space. */
export function Volumes({ inventory }: { inventory: AssetInventory }) {
  const texts = useText().inventory;
  const language = useLanguage();
  const size = (megabytes: number) => formatFileSize(megabytes * bytesPerMegabyte, language);
  return (
    <InventoryTable
      title={texts.volumes}
      observation={inventory.sections['volumes']}
      columns={[
        { label: texts.name },
        { label: texts.fileSystem },
        { label: texts.size, numeric: true },
        { label: texts.free, numeric: true },
      ]}
      rows={(inventory.volumes ?? []).map((volume) => [
        volume.name,
        volume.fileSystem,
        size(volume.totalMB),
        size(volume.freeMB),
      ])}
    />
  );
}

/** Lists the parts of a device that are not assets of their own. */
export function Components({ inventory }: { inventory: AssetInventory }) {
  const texts = useText().inventory;
  return (
    <InventoryTable
      title={texts.components}
      observation={inventory.sections['components']}
      columns={[{ label: texts.type }, { label: texts.name }, { label: texts.details }, { label: texts.serial }]}
      rows={(inventory.components ?? []).map(({ type, name, detail, serial, state }) => [
        lookUp(texts.componentTypes, type) ?? type,
        name,
        [detail, lookUp(texts.propertyValues, state ?? '') ?? state].filter((part) => part !== undefined).join(', '),
        serial,
      ])}
    />
  );
}

/** Lists the reported facts for which assets have no field. */
export function SystemInformation({ inventory }: { inventory: AssetInventory }) {
  const texts = useText().inventory;
  return (
    <InventoryTable
      title={texts.systemInformation}
      columns={[{ label: texts.name }, { label: texts.value }]}
      rows={Object.entries(inventory.properties ?? {}).map(([name, value]) => [
        lookUp(texts.properties, name) ?? name,
        ['compliance', 'ownership', 'state'].includes(name) ? (lookUp(texts.propertyValues, value) ?? value) : value,
      ])}
    />
  );
}
