import { Button, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { IconCircleCheck } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { type KeyboardEvent, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { ScanResult, Stocktake } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { siteZone } from '@/lib/zone';
import { bulkEdit, toastRefusals } from '@/state/bulk';
import { useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { toast, toastError } from '@/state/toasts';
import { Page } from '@/ui/page';
import { FinishedNotice } from '@/records/FinishedNotice';
import { LoadedRecord } from '@/records/LoadedRecord';
import { Empty } from '@/ui/states';
import { useToastWithUndo } from '@/records/useUndo';
import { Camera } from '@/ui/inputs/Camera';
import { AssetSummary, DiscrepancyRow } from './DiscrepancyRow';
import { LastScan } from '@/entities/stock/LastScan';
import { Form, useForm } from '@/ui/Form';
import { post } from '@/bridge/http';
import { useSiteLabel } from '@/state/siteFocus';
import { NewDevice } from './NewDevice';
import { ExportStocktake } from './ExportStocktake';
import { ReopenStocktake } from './ReopenStocktake';
import { ConfirmedAssets } from './ConfirmedAssets';
import classes from './stock.module.css';
import { fixMutations, type Discrepancy, listDiscrepancies, retireAsLost, type Outcome } from './discrepancies';

/** Loads a stock-take and shows the page on which the user scans a location's asset labels and resolves differences from the records. */
export function StocktakeScreen({ id }: { id: string }) {
  const query = useQuery(queries.stocktake(id));
  return <LoadedRecord query={query}>{(take) => <StocktakePage key={id} id={id} stocktake={take} />}</LoadedRecord>;
}

const groups: readonly (Outcome | 'unknown')[] = ['elsewhere', 'retired', 'unknown', 'missing'];

/** On a phone, focusing the input would open the on-screen keyboard over the results. */
const hasKeyboard = () => !window.matchMedia('(pointer: coarse)').matches;

/**
 * Records scans from the input or camera, and lists the discrepancies and the loaned and confirmed assets. Fixing a discrepancy updates an
 * asset, retires it as lost, or creates one for an unknown code. The stock-take can be exported, reopened or finished; finishing closes
 * every open round (one person's pass through the location).
 */
function StocktakePage({ id, stocktake }: { id: string; stocktake: Stocktake }) {
  const t = useText();
  const client = useQueryClient();
  const toastWithUndo = useToastWithUndo();
  const scanInput = useRef<HTMLInputElement>(null);
  const [code, setCode] = useInputState('');
  const [last, setLast] = useState<ScanResult | null>(null);
  const [chosen, setChosen] = useState('');
  const [adding, setAdding] = useState<string | null>(null);
  const [isCompleting, setCompleting] = useState(false);
  const [isReopening, setReopening] = useState(false);
  const mayReopen = useMay('finished.reopen');
  const discrepancies = listDiscrepancies(stocktake);
  const openRounds = stocktake.rounds.filter((round) => round.open);
  const isOpen = openRounds.length > 0;

  const focusScanInput = () => {
    if (hasKeyboard()) scanInput.current?.focus();
  };
  const refresh = () => client.invalidateQueries({ queryKey: keys.stock });
  const scan = async (seen: { code: string } | { asset: string }) => {
    try {
      const found = await api.scan(id, seen);
      setLast(found);
      if (found.outcome !== 'found') setChosen(`${found.outcome}/${found.asset?.id ?? found.code}`);
      await refresh();
    } catch (error) {
      toastError(error);
    }
  };
  // The next code can be scanned while this one is being saved.
  const form = useForm(() => {
    if (code.trim() !== '') void scan({ code });
    setCode('');
  });
  const editRecords = async (records: readonly string[], changes: readonly Mutation[], successMessage: string) => {
    try {
      const result = await bulkEdit(client, { records }, { action: 'edit', changes });
      if (result.changed > 0) toastWithUndo(successMessage, result);
      toastRefusals(result);
      return result.changed > 0;
    } catch (error) {
      toastError(error);
      return false;
    }
  };
  const siteName = useSiteLabel()(stocktake.site);
  const moveHere = async (asset: string) => {
    const { changed, reasons } = await post('/moves', { body: { records: [asset], site: stocktake.site } });
    if (changed > 0)
      toast({
        tone: 'good',
        message: t.siteTransfer.assetsMoving({ count: changed, site: siteName || stocktake.site }),
      });
    for (const { count, sentence } of reasons)
      toast({ tone: 'bad', message: t.siteTransfer.assetsRefused({ count, reason: sentence }) });
  };
  const resolve = async (line: Discrepancy) => {
    const next = discrepancies[discrepancies.indexOf(line) + 1] ?? discrepancies[discrepancies.indexOf(line) - 1];
    if (line.outcome === 'unknown') {
      setAdding(line.code.code);
      return;
    }
    if (line.outcome === 'missing') await scan({ asset: line.asset.id });
    else
      await editRecords(
        [line.asset.id],
        fixMutations(line.outcome, stocktake.place),
        `${t.stock.corrected}: ${line.asset.title}`,
      );
    if (line.outcome === 'elsewhere' && line.asset.site !== stocktake.site)
      await moveHere(line.asset.id).catch(toastError);
    setLast(null);
    setChosen(next?.key ?? '');
    focusScanInput();
  };
  const remove = async (line: Discrepancy) => {
    if (line.outcome === 'unknown') {
      await editRecords(
        [line.code.round],
        [{ op: 'remove', field: 'unknown_codes', value: line.code.code }],
        t.stock.corrected,
      );
    } else {
      const reason = t.stock.lostReason({
        location: stocktake.place,
        date: new Date().toLocaleDateString(undefined, { timeZone: siteZone() }),
      });
      await editRecords([line.asset.id], retireAsLost(reason), `${t.stock.lost}: ${line.asset.title}`);
    }
    setLast(null);
    focusScanInput();
  };
  const complete = async () => {
    setCompleting(true);
    const rounds = openRounds.map((round) => round.id);
    await editRecords(rounds, [{ op: 'transition', to: 'finished', from: '', with: {} }], t.stock.isFinished);
    await refresh();
    setLast(null);
    setChosen('');
    setCompleting(false);
  };
  const reopen = (reason: string) =>
    editRecords(
      [stocktake.lastRound ?? id],
      [{ op: 'transition', to: 'going_on', from: '', with: { reopen_reason: reason } }],
      t.stock.reopened,
    );
  const onKeyDown = (event: KeyboardEvent) => {
    const at = discrepancies.findIndex((line) => line.key === chosen);
    const line = discrepancies[at];
    if (event.key === 'F2' && line !== undefined) void resolve(line);
    else if (event.key === 'ArrowDown') setChosen(discrepancies[Math.min(at + 1, discrepancies.length - 1)]?.key ?? '');
    else if (event.key === 'ArrowUp') setChosen(discrepancies[Math.max(at - 1, 0)]?.key ?? '');
    else return;
    event.preventDefault();
  };

  return (
    <Page
      title={[stocktake.place, siteName].filter(Boolean).join(' · ')}
      count={t.stock.seenOf({ seen: stocktake.expected - stocktake.missing.total, total: stocktake.expected })}
      narrow
      actions={
        <>
          <ExportStocktake id={id} location={stocktake.place} />
          {isOpen && (
            <Button variant="default" loading={isCompleting} onClick={() => void complete()}>
              {t.stock.finish}
            </Button>
          )}
          {!isOpen && mayReopen && (
            <Button
              variant="default"
              onClick={() => {
                setReopening(true);
              }}
            >
              {t.stock.resume}
            </Button>
          )}
        </>
      }
    >
      {isOpen ? (
        <Form form={form} className={classes.scan}>
          <TextInput
            ref={scanInput}
            size="md"
            className={classes.code ?? ''}
            label={t.stock.scan}
            description={t.stock.scanHint}
            inputWrapperOrder={['label', 'input', 'description']}
            value={code}
            autoFocus={hasKeyboard()}
            autoComplete="off"
            maxLength={200}
            onKeyDown={onKeyDown}
            onChange={setCode}
          />
          <Camera onCode={(read) => void scan({ code: read })} />
        </Form>
      ) : (
        <FinishedNotice finished={stocktake.finished} />
      )}
      {isCompleting && <p role="status">{t.stock.completing({ count: stocktake.expected })}</p>}
      {stocktake.lateScans !== undefined && (
        <p className="muted">{t.stock.lateScans({ count: stocktake.lateScans })}</p>
      )}
      <LastScan scanned={last} />
      {stocktake.rounds.length > 1 && (
        <p className="muted">
          {stocktake.rounds
            .map((round) => t.stock.round({ name: round.by?.title ?? t.common.system, seen: round.seen }))
            .join(' · ')}
        </p>
      )}
      {discrepancies.length === 0 && <Empty icon={IconCircleCheck} title={t.stock.noDiscrepancies} compact />}
      {groups.map((group) => {
        const inGroup = discrepancies.filter((line) => line.outcome === group);
        const total = group === 'unknown' ? inGroup.length : stocktake[group].total;
        if (inGroup.length === 0) return null;
        return (
          <section key={group} aria-label={t.stock[group]} className={classes.group}>
            <h2>
              {t.stock[group]} <span className="muted num">{total}</span>
            </h2>
            <ul className={classes.lines}>
              {inGroup.map((line) => (
                <DiscrepancyRow
                  key={line.key}
                  line={line}
                  chosen={line.key === chosen}
                  isReadOnly={!isOpen}
                  fix={() => void resolve(line)}
                  remove={() => void remove(line)}
                />
              ))}
            </ul>
            {total > inGroup.length && <p className="faint">{t.stock.more({ count: total - inGroup.length })}</p>}
          </section>
        );
      })}
      {stocktake.lent.total > 0 && (
        <section aria-label={t.stock.onLoan} className={classes.group}>
          <h2>
            {t.stock.onLoan} <span className="muted num">{stocktake.lent.total}</span>
          </h2>
          <ul className={classes.lines}>
            {stocktake.lent.assets.map((asset) => (
              <li key={asset.id}>
                <AssetSummary asset={asset} />
              </li>
            ))}
          </ul>
        </section>
      )}
      <ConfirmedAssets found={stocktake.found} />
      {isReopening && (
        <ReopenStocktake
          reopen={reopen}
          close={() => {
            setReopening(false);
          }}
        />
      )}
      {adding !== null && (
        <NewDevice
          code={adding}
          location={stocktake.place}
          close={() => {
            setAdding(null);
            setLast(null);
            void refresh();
            focusScanInput();
          }}
        />
      )}
    </Page>
  );
}
