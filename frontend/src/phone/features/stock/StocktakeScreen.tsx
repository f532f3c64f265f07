import { Button, Progress } from '@mantine/core';
import { useState } from 'react';
import { useLocation, useParams } from 'wouter';
import type { PhoneListedAsset, PhoneStocktake } from '@/bridge/api.gen';
import { LastScan, type ShownScan } from '@/entities/stock/LastScan';
import type { Catalogue } from '@/lib/i18n';
import { maxCodeLength } from '@/lib/labelCodes';
import { useText } from '@/state/language';
import { useAssetLookup } from '../../assetLookup';
import { useDataset } from '../../datasets';
import { enqueue, useUnsent } from '../../outbox';
import { Inline, UnsentBadge } from '../../ui/layout';
import { ScanField } from '../../ui/ScanField';
import { NotOnPhone, Screen } from '../../ui/Screen';
import { AssetLimitNotice } from './AssetLimitNotice';
import { Findings } from './Findings';
import { findByRound, outcomeOf, stockActions, tally } from './tally';
import { useAssets, useStartRound, useStocktakes } from './useStock';

/** Shows the stock-take to which a round belongs. */
export function StocktakeScreen() {
  const { id } = useParams<{ id: string }>();
  const stocktake = findByRound(useStocktakes(), id);
  return stocktake === undefined ? <NotOnPhone back="/scan" /> : <Stocktake stocktake={stocktake} />;
}

/** Records scans in the person's own round, or offers to start one, and shows the progress of all rounds. */
function Stocktake({ stocktake }: { stocktake: PhoneStocktake }) {
  const t = useText();
  const list = useAssets();
  const lookUp = useAssetLookup({ withUnsent: false }); // a scan names its asset by an id that the node must know
  const startRound = useStartRound();
  const mayCount = useDataset('stocktakes')?.mayCount === true;
  const [last, setLast] = useState<(ShownScan & { asset: PhoneListedAsset | null }) | null>(null);
  const { place, rounds, seen, unknown } = stocktake;
  const round = rounds.find(({ mine, open }) => mine && open)?.id;
  const hasUnsent = useUnsent(...stockActions).some(
    ({ name, record, input }) => (name === 'stocktake-scan' ? input.round : record) === round,
  );
  const { findings, progress } = tally(stocktake, list);
  // The asset may have been moved since it was scanned.
  const lastAsset = list.assets.find(({ id }) => id === last?.asset?.id);
  const lastScan: ShownScan | null =
    last && lastAsset ? { ...last, outcome: outcomeOf(lastAsset, stocktake, list) } : last;

  const recordAsset = async (into: string, asset: PhoneListedAsset) => {
    const again = seen.includes(asset.id);
    const action = {
      record: asset.id,
      label: (t: Catalogue) => t.stock.markFound,
      subject: `${asset.title} · ${place}`,
      input: { round: into },
    };
    if (again || (await enqueue('stocktake-scan', action)))
      setLast({ outcome: outcomeOf(asset, stocktake, list), asset, code: '', again });
  };
  const undoFound = async (from: string, asset: PhoneListedAsset) => {
    const isStored = await enqueue('stocktake-scan', {
      record: asset.id,
      label: (t) => t.phoneStock.undoFound,
      subject: `${asset.title} · ${place}`,
      input: { round: from, undo: true },
    });
    if (isStored) setLast(null);
  };
  const recordCode = async (into: string, code: string) => {
    const id = lookUp(code)?.id;
    const asset = list.assets.find((other) => other.id === id);
    if (asset !== undefined) return recordAsset(into, asset);
    const again = unknown.some((other) => other.code.toLowerCase() === code.toLowerCase());
    const action = {
      record: into,
      label: (t: Catalogue) => t.stock.scanOutcomes.unknown,
      subject: place,
      text: code,
      input: { code },
    };
    if (again || (await enqueue('stocktake-code', action))) setLast({ outcome: 'unknown', asset: null, code, again });
  };

  return (
    <Screen title={place} back="/scan">
      <div>
        <Inline>
          <b>{t.stock.seenOf(progress)}</b>
          {hasUnsent && <UnsentBadge />}
        </Inline>
        <Progress
          mt="xs"
          size="lg"
          aria-label={t.stock.seenOf(progress)}
          value={(100 * progress.seen) / Math.max(progress.total, 1)}
        />
        {round !== undefined && <LastScan scanned={lastScan} />}
      </div>
      {round !== undefined && <ScanField onScan={(code) => void recordCode(round, code.slice(0, maxCodeLength))} />}
      {round === undefined && mayCount && <Button onClick={() => void startRound(stocktake)}>{t.stock.begin}</Button>}
      <AssetLimitNotice />
      <Findings
        stocktake={stocktake}
        findings={findings}
        markFound={round === undefined ? undefined : (asset) => void recordAsset(round, asset)}
        undoFound={(from, asset) => void undoFound(from, asset)}
      />
      {round !== undefined && <CompleteButton stocktake={stocktake} missing={findings.missing.length} />}
    </Screen>
  );
}

/** Completes everybody's rounds, as on the desktop. It asks first, because only a desktop can resume them. */
function CompleteButton({ stocktake: { rounds, place }, missing }: { stocktake: PhoneStocktake; missing: number }) {
  const t = useText();
  const [, navigate] = useLocation();
  const complete = async () => {
    const action = {
      label: (t: Catalogue) => t.stock.finish,
      subject: place,
      input: { from: 'going_on', to: 'finished' },
    };
    for (const { id, open } of rounds) if (open && !(await enqueue('transition', { ...action, record: id }))) return;
    navigate('/scan', { replace: true });
  };
  return (
    <Button variant="default" onClick={() => confirm(t.phoneStock.completeQuestion({ missing })) && void complete()}>
      {t.stock.finish}
    </Button>
  );
}
