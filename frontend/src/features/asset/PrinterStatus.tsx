import { Progress } from '@mantine/core';
import { IconAlertTriangle } from '@tabler/icons-react';
import type { AssetInventory, AssetSupplyLevel } from '@/bridge/api.gen';
import { type Catalogue, formatLocale, lookUp } from '@/lib/i18n';
import { formatPercentages } from '@/lib/numbers';
import { useLanguage, useText } from '@/state/language';
import classes from './inventory.module.css';
import { InventoryTable } from './InventoryTable';

/** The level at or below which a supply is marked as low. */
const lowPercent = 10;

function supplyName(t: Catalogue, { name, type = '', colour }: AssetSupplyLevel): string {
  const typeName = lookUp(t.inventory.supplyTypes, type) ?? type;
  if (name !== undefined || colour === undefined) return name ?? typeName;
  return t.inventory.colouredSupply({ type: typeName, colour: lookUp(t.inventory.colours, colour) ?? colour });
}

/** Shows what remains of a device's toner, ink and other supplies. */
export function SupplyLevels({ inventory }: { inventory: AssetInventory }) {
  const t = useText();
  return (
    <InventoryTable
      title={t.inventory.supplies}
      observation={inventory.sections['supplies']}
      columns={[{ label: t.inventory.name }, { label: t.inventory.remaining }]}
      rows={(inventory.supplies ?? []).map((supply) => [supplyName(t, supply), <Level key="level" supply={supply} />])}
    />
  );
}

function Level({ supply }: { supply: AssetSupplyLevel }) {
  const t = useText();
  const language = useLanguage();
  if (supply.percent === undefined) return <span>{supply.level ?? t.inventory.unknown}</span>;
  return (
    <span className={classes.level}>
      <Progress value={supply.percent} w={140} aria-label={supplyName(t, supply)} />
      <span className="num">{formatPercentages(`${String(supply.percent)}%`, language)}</span>
      {supply.percent <= lowPercent && (
        <strong className={classes.level}>
          <IconAlertTriangle size={14} stroke={1.5} aria-hidden />
          {t.inventory.low}
        </strong>
      )}
    </span>
  );
}

/** Shows a printer's page counters, the highest first. */
export function PageCounters({ inventory }: { inventory: AssetInventory }) {
  const t = useText();
  const locale = formatLocale(useLanguage());
  return (
    <InventoryTable
      title={t.inventory.pageCounters}
      observation={inventory.sections['counters']}
      columns={[{ label: t.inventory.counter }, { label: t.inventory.pages, numeric: true }]}
      rows={Object.entries(inventory.counters ?? {})
        .sort(([, a], [, b]) => b - a)
        .map(([name, pages]) => [lookUp(t.inventory.counters, name) ?? name, pages.toLocaleString(locale)])}
    />
  );
}
