import { IconArrowsShuffle, IconCircleCheck, IconHelpCircle, IconRecycle } from '@tabler/icons-react';
import type { ScanResult } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';
import classes from './LastScan.module.css';

const outcomeBadges = {
  found: { tone: 'good', icon: IconCircleCheck },
  elsewhere: { tone: 'risk', icon: IconArrowsShuffle },
  retired: { tone: 'risk', icon: IconRecycle },
  unknown: { tone: 'bad', icon: IconHelpCircle },
} as const;

export type ShownScan = Pick<ScanResult, 'outcome' | 'code' | 'again'> & { asset: { title: string } | null };

/** Shows the result of the last scan, large enough to read at arm's length. */
export function LastScan({ scanned }: { scanned: ShownScan | null }) {
  const t = useText();
  return (
    <div role="status" className={classes.last}>
      {scanned !== null && (
        <>
          <ToneBadge {...outcomeBadges[scanned.outcome]} label={t.stock.scanOutcomes[scanned.outcome]} filled />
          <b>{scanned.asset?.title ?? scanned.code}</b>
          {scanned.again && <span className="muted">{t.stock.alreadyScanned}</span>}
        </>
      )}
    </div>
  );
}
