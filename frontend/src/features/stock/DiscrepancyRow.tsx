import { Button, Kbd } from '@mantine/core';
import { IconX } from '@tabler/icons-react';
import { useEffect, useRef } from 'react';
import type { CountedAsset } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { RecordLink } from '@/records/links';
import { PendingDot } from '@/ui/PendingDot';
import { IconButton } from '@/ui/buttons';
import { useSiteLabel } from '@/state/siteFocus';
import classes from './stock.module.css';
import type { Discrepancy } from './discrepancies';

interface DiscrepancyRowProps {
  line: Discrepancy;
  /** Whether this is the row that F2 fixes. */
  chosen: boolean;
  /** Whether the stock-take is complete, so that the row has no buttons. */
  isReadOnly: boolean;
  fix: () => void;
  /** Discards a misread code, or marks a missing device as lost. */
  remove: () => void;
}

/**
 * One difference between the stock-take and the asset records. Its main button calls `fix`; a second one calls `remove` to mark a missing
 * asset as lost or to discard a misread code. A `chosen` row scrolls into view.
 */
export function DiscrepancyRow({ line, chosen, isReadOnly, fix, remove }: DiscrepancyRowProps) {
  const t = useText();
  const row = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (chosen) row.current?.scrollIntoView({ block: 'nearest' });
  }, [chosen]);
  const fixLabels = {
    elsewhere: t.stock.updateLocation,
    retired: t.stock.backInStock,
    missing: t.stock.markFound,
    unknown: t.stock.add,
  };
  return (
    <li ref={row} data-chosen={chosen}>
      {line.outcome === 'unknown' ? (
        <span className={classes.what}>
          <b className="num">{line.code.code}</b>
          <span className="muted">{t.stock.seenBy({ names: line.code.by })}</span>
        </span>
      ) : (
        <AssetSummary asset={line.asset} />
      )}
      {chosen && <Kbd size="xs">F2</Kbd>}
      {line.outcome === 'missing' && !isReadOnly && (
        <Button
          size="sm"
          variant="subtle"
          color="gray"
          aria-label={t.stock.lostTitle({ name: line.asset.title })}
          onClick={remove}
        >
          {t.stock.markLost}
        </Button>
      )}
      {!isReadOnly && (
        <Button size="sm" variant="default" onClick={fix}>
          {fixLabels[line.outcome]}
        </Button>
      )}
      {line.outcome === 'unknown' && !isReadOnly && (
        <IconButton size={36} aria-label={t.stock.misread({ code: line.code.code })} onClick={remove}>
          <IconX size={18} stroke={1.5} />
        </IconButton>
      )}
    </li>
  );
}

/** Shows an asset with the details that distinguish it from others of the same name. */
export function AssetSummary({ asset }: { asset: CountedAsset }) {
  const t = useText();
  const siteLabel = useSiteLabel();
  const place = asset.location === '' ? t.stock.noLocation : asset.location;
  const seen = asset.by.length === 0 ? '' : t.stock.seenBy({ names: asset.by.join(', ') });
  return (
    <span className={classes.what}>
      <span>
        <RecordLink record={asset} /> {asset.pending && <PendingDot />}
      </span>
      <span className="muted">
        {[asset.tag, siteLabel(asset.site ?? ''), place, asset.user, seen].filter((part) => part !== '').join(' · ')}
      </span>
    </span>
  );
}
