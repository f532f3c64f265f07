import { Button, UnstyledButton } from '@mantine/core';
import { Link } from 'wouter';
import type { PhoneListedAsset, PhoneStocktake, UnknownCode } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { enqueue } from '../../outbox';
import { ConflictBadge } from '../../ui/Conflicts';
import { Section } from '../../ui/layout';
import { LongList, PlainRow } from '../../ui/LongList';
import type { Finding } from './tally';

interface FindingsProps {
  stocktake: PhoneStocktake;
  findings: Record<Finding, PhoneListedAsset[]>;
  /** Absent while the person is not counting, and then nothing can be corrected. */
  markFound: ((asset: PhoneListedAsset) => void) | undefined;
  undoFound: (round: string, asset: PhoneListedAsset) => void;
}

/** Lists a stock-take's discrepancies, loans and confirmed assets, in the desktop's order. */
export function Findings({
  stocktake: { place, site, rounds, unknown },
  findings,
  markFound,
  undoFound,
}: FindingsProps) {
  const t = useText();
  const move = ({ id, title, location = '' }: PhoneListedAsset) =>
    void enqueue('asset-location', {
      record: id,
      label: (t) => t.stock.updateLocation,
      subject: title,
      text: place,
      input: { from: location, to: place, ...(site && { site }) },
    });
  const remove = ({ code, round }: UnknownCode) =>
    void enqueue('stocktake-code', {
      record: round,
      label: (t) => t.stock.misread({ code }),
      subject: place,
      input: { code, misread: true },
    });
  const button = (label: string, correct: () => void) =>
    markFound && (
      <Button variant="default" onClick={correct}>
        {label}
      </Button>
    );
  const undoButton = (asset: PhoneListedAsset) => {
    const round = rounds.find(({ mine, open, seen }) => mine && open && seen?.includes(asset.id));
    return round && button(t.common.undo, () => undoFound(round.id, asset));
  };
  const section = (finding: Finding, label = '', correct?: (asset: PhoneListedAsset) => void) =>
    findings[finding].length > 0 && (
      <Section title={t.phoneStock.counted({ title: t.stock[finding], count: findings[finding].length })}>
        <LongList items={findings[finding]}>
          {(asset) => (
            <PlainRow
              key={asset.id}
              button={
                <>
                  {correct && button(label, () => correct(asset))}
                  {undoButton(asset)}
                </>
              }
            >
              <b>{asset.title}</b>
              <span className="muted">
                {[asset.tag, asset.location ?? t.stock.noLocation, asset.user].filter(Boolean).join(' · ')}
              </span>
              {asset.conflicts !== undefined && (
                <UnstyledButton component={Link} href={`/assets/${asset.id}`} py={10}>
                  <ConflictBadge />
                </UnstyledButton>
              )}
            </PlainRow>
          )}
        </LongList>
      </Section>
    );
  return (
    <>
      {section('elsewhere', t.stock.updateLocation, move)}
      {section('retired')}
      {unknown.length > 0 && (
        <Section title={t.phoneStock.counted({ title: t.stock.unknown, count: unknown.length })}>
          <LongList items={unknown}>
            {(scanned) => (
              <PlainRow key={scanned.code} button={button(t.common.remove, () => remove(scanned))}>
                <b>{scanned.code}</b>
              </PlainRow>
            )}
          </LongList>
        </Section>
      )}
      {section('missing', t.stock.markFound, markFound)}
      {section('onLoan')}
      {section('found')}
    </>
  );
}
