import { Progress } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ImportUndo, PastImport } from '@/bridge/api.gen';
import { loaderOf, post } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { fieldLabel, formatLocale } from '@/lib/i18n';
import { useAllKinds } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { useLanguage, useText } from '@/state/language';
import { describeError, toast } from '@/state/toasts';
import { FormDialog, FormError, useForm } from '@/ui/Form';
import { Table } from '@/ui/Table';
import classes from './exchange.module.css';

const archivedCount = (undo: ImportUndo) => Object.values(undo.archived).reduce((sum, count) => sum + count, 0);
const isEmpty = (undo: ImportUndo) =>
  archivedCount(undo) + undo.reverted + (undo.runbooks ?? 0) + (undo.withdrawn ?? 0) === 0;

/** Shows what undoing an import does, and undoes it once the person confirms. */
export function UndoImportDialog({
  run,
  onBusy,
  onClose,
  onUndone,
}: {
  run: PastImport;
  onBusy: (busy: boolean) => void;
  onClose: () => void;
  onUndone: () => void;
}) {
  const { past: texts, documents } = useText().importExport;
  const path = { id: run.id };
  const preview = useQuery({
    queryKey: keys.importUndo(run.id),
    queryFn: loaderOf('/imports/{id}/undo', { path }),
    gcTime: 0,
  });
  const form = useForm(
    async () => {
      onBusy(true);
      const done = await post('/imports/{id}/undo', { path }).finally(() => {
        onBusy(false);
      });
      toast({
        tone: 'good',
        message: texts.done({ archived: archivedCount(done), reverted: done.reverted, kept: done.keptCount }),
      });
      if (done.runbooks !== undefined) toast({ tone: 'idle', message: documents.undone });
      onUndone();
      onClose();
    },
    { inlineError: true },
  );
  return (
    <FormDialog
      title={run.name === '' ? texts.undo : `${texts.undo}: ${run.name}`}
      size="lg"
      form={form}
      onClose={onClose}
      onCancel={onClose}
      submitLabel={texts.undo}
      disabled={preview.data === undefined || (isEmpty(preview.data) && run.partlyUndone !== true)}
    >
      <p className="muted">{texts.hint}</p>
      {run.byApi === true && <p className="muted">{texts.apiHint}</p>}
      {run.undoing !== undefined && (
        <>
          <output>{texts.undoing(run.undoing)}</output>
          <Progress value={(100 * run.undoing.done) / run.undoing.total} aria-label={texts.undo} size="sm" />
        </>
      )}
      {preview.isPending && <output>{texts.checking}</output>}
      {preview.isError && <FormError error={describeError(preview.error)} />}
      {preview.data !== undefined && <Counts undo={preview.data} />}
      {preview.data !== undefined && preview.data.kept.length > 0 && <Kept undo={preview.data} />}
      {preview.data !== undefined && preview.data.restricted > 0 && (
        <p>{texts.restricted({ count: preview.data.restricted })}</p>
      )}
    </FormDialog>
  );
}

function Counts({ undo }: { undo: ImportUndo }) {
  const t = useText();
  const language = useLanguage();
  const kinds = useAllKinds();
  if (isEmpty(undo)) return <p>{t.importExport.past.nothing}</p>;
  const rows = Object.entries(undo.archived).map(([name, count]) => ({
    label: t.importExport.past.toArchive({
      records: kinds.find((kind) => kind.kind === name)?.texts(t).plural ?? name,
    }),
    count,
  }));
  if (undo.runbooks !== undefined) rows.push({ label: t.importExport.documents.toUndo, count: undo.runbooks });
  if (undo.withdrawn !== undefined) rows.push({ label: t.importExport.past.toWithdraw, count: undo.withdrawn });
  if (undo.reverted > 0) rows.push({ label: t.importExport.past.toRevert, count: undo.reverted });
  return (
    <Table
      caption={t.importExport.past.preview}
      columns={[
        { label: t.importExport.item, hidden: true, rowHeader: true },
        { label: t.importExport.count, hidden: true, numeric: true },
      ]}
      rows={rows.map(({ label, count }) => ({
        key: label,
        cells: [label, count.toLocaleString(formatLocale(language))],
      }))}
    />
  );
}

function Kept({ undo }: { undo: ImportUndo }) {
  const t = useText();
  const omitted = undo.keptCount - undo.restricted - undo.kept.length;
  return (
    <div className={classes.keptRows}>
      <Table
        caption={t.importExport.past.kept}
        columns={[{ label: t.importExport.past.record }, { label: t.importExport.past.reason }]}
        rows={undo.kept.map(({ record, field, reason }) => ({
          key: `${record.id} ${field ?? ''}`,
          cells: [
            record.kind === 'runbook' ? record.title : <RecordLink record={record} />,
            field === undefined ? reason : `${fieldLabel(t, field)}: ${reason}`,
          ],
        }))}
      />
      {omitted > 0 && <p className="muted">{t.impact.more({ count: omitted })}</p>}
    </div>
  );
}
