import { Button } from '@mantine/core';
import { Link, useParams } from 'wouter';
import { storedDateToDay } from '@/lib/dateOnly';
import { formatIsoDay } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { StatusBadge } from '@/ui/badges';
import { useUnsentAssets } from '../../assetLookup';
import { useDataset } from '../../datasets';
import { useUnsent } from '../../outbox';
import { Conflicts } from '../../ui/Conflicts';
import { AssetInspections } from '../../ui/InspectionRows';
import { Inline, Rows, UnsentBadge } from '../../ui/layout';
import { PlainRow } from '../../ui/LongList';
import { NotOnPhone, Screen } from '../../ui/Screen';
import { LogButtons } from '../logging/LogButtons';
import { useAssets } from './useStock';

/** Shows what identifies an asset, where it belongs and who uses it. */
export function AssetScreen() {
  const t = useText();
  const language = useLanguage();
  const { id } = useParams<{ id: string }>();
  const { assets, statuses } = useAssets();
  const unsent = useUnsentAssets().find((other) => other.id === id);
  const asset = unsent ?? assets.find((other) => other.id === id);
  const mayEdit = useDataset('stocktakes')?.mayCount === true;
  const isHandedOver = useUnsent('hand-over').some(({ input }) => input.asset === id);
  if (asset === undefined) return <NotOnPhone back="/scan" />;
  const status = statuses[asset.status];
  const facts = {
    User: asset.user,
    Location: asset.location,
    Model: asset.model,
    'Asset tag': asset.tag,
    'Serial number': asset.serial,
    'Warranty until': asset.warranty && formatIsoDay(storedDateToDay(new Date(asset.warranty)), language),
  };
  return (
    <Screen title={asset.title} back="/scan">
      <Inline>
        <span className="muted">{asset.number}</span>
        {status !== undefined && <StatusBadge status={asset.status} {...status} />}
        {asset.lent === true && t.stock.onLoan}
        {(unsent !== undefined || isHandedOver) && <UnsentBadge />}
      </Inline>
      {mayEdit && unsent === undefined && status?.phase !== 'closed' && (
        <Button component={Link} href={`/assets/${id}/handover`}>
          {asset.userId === undefined ? t.phoneSites.checkOut : t.phoneSites.checkIn}
        </Button>
      )}
      <LogButtons code={asset.tag ?? (asset.number || asset.id)} isKnown />
      <Conflicts fields={asset.conflicts ?? []} />
      <Rows>
        {Object.entries(facts).map(
          ([label, value]) =>
            value !== undefined && (
              <PlainRow key={label}>
                <span className="muted">{t.term(label)}</span>
                <b>{value}</b>
              </PlainRow>
            ),
        )}
      </Rows>
      <AssetInspections asset={id} />
    </Screen>
  );
}
