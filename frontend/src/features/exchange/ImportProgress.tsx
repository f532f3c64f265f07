import { Button, Textarea } from '@mantine/core';
import { IconAlertTriangle, IconCircleCheck, IconPlayerStop } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { type KeyboardEvent, useEffect, useState } from 'react';
import { api } from '@/bridge/api';
import type { FieldMeta, Import, ImportPlan } from '@/bridge/api.gen';
import { ApiError } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import { errorMessage, fieldLabel } from '@/lib/i18n';
import { useDraftText } from '@/state/drafts';
import { isBusy } from '@/state/imports';
import { useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { ToneBadge } from '@/ui/badges';
import { Loaded } from '@/ui/states';
import { Table } from '@/ui/Table';
import { DocumentOptions } from './DocumentOptions';
import { type Answers, DocumentPages } from './DocumentPages';
import classes from './exchange.module.css';
import { changesNothing, PlanView } from './PlanView';
import { ProgressLine } from './ProgressLine';
import { TableImport } from './TableImport';

const emptyPlan: ImportPlan = {
  create: {},
  change: 0,
  skip: 0,
  steps: 0,
  failed: 0,
  reasons: {},
  kept: {},
  lacking: {},
  leftOut: {},
  errors: [],
  samples: [],
};

const pollMs = 400;
/** A result is fetched again because it stops quoting its records after an erasure. */
const resultPollMs = 10_000;

/**
 * Polls an import job and shows it from the dry run through to the result, with the actions that correct, run or cancel it. If the job no
 * longer exists, it says so in a toast and calls `startOver`.
 */
export function ImportProgress({ id, startOver }: { id: string; startOver: () => void }) {
  const t = useText();
  const client = useQueryClient();
  const query = useQuery({
    queryKey: keys.importJob(id),
    queryFn: ({ signal }) => api.importJob(id, signal),
    retry: false,
    refetchInterval: (q) => (isBusy(q.state.data) ? pollMs : q.state.data?.state === 'done' && resultPollMs),
    refetchOnMount: 'always',
  });
  const jobAction = useAction((request: () => Promise<Import>) => request(), {
    onSuccess: (job) => {
      client.setQueryData(keys.importJob(id), job);
    },
  });
  const isJobGone = query.error instanceof ApiError && query.error.code === 'not_found';
  const { gone } = t.importExport;
  useEffect(() => {
    if (!isJobGone) return;
    toast({ tone: 'idle', message: gone });
    startOver();
  }, [isJobGone, gone, startOver]);
  return (
    <Loaded query={query} lines={3}>
      {(job) => (
        <ImportStage
          job={job}
          startOver={startOver}
          run={(request) => {
            jobAction.mutate(request);
          }}
        />
      )}
    </Loaded>
  );
}

interface ImportStageProps {
  job: Import;
  startOver: () => void;
  /** sends an API request that acts on the job, such as starting or cancelling it */
  run: (what: () => Promise<Import>) => void;
}

/**
 * Renders an import job according to its state: progress with a cancel button, the dry run's preview, or the result. A
 * cancelled job shows what was imported so far, and a failed one its error with editors for correcting the mapping.
 * `run` sends any request for the job: check again, import or cancel.
 */
export function ImportStage({ job, startOver, run }: ImportStageProps) {
  const t = useText();
  const cancel = () => {
    run(() => api.cancelImport(job.id));
  };
  const progress = (label: string, total: number) => (
    <ProgressLine
      label={`${label}: ${job.name}`}
      done={job.done}
      total={total}
      rate={job.rate}
      hint={t.importExport.mayLeave}
      cancel={cancel}
    />
  );
  const importAgainButton = (
    <div className={classes.line}>
      <Button variant="default" onClick={startOver}>
        {t.importExport.again}
      </Button>
    </div>
  );
  const leave = () => {
    cancel();
    startOver();
  };
  if (job.table !== undefined && ['planning', 'planned', 'failed'].includes(job.state))
    return <TableImport job={job} table={job.table} leave={leave} />;
  switch (job.state) {
    case 'receiving':
      return progress(t.importExport.sending, 0);
    case 'planning':
      return progress(t.importExport.planning, job.total);
    case 'running':
      return progress(t.importExport.running, job.total);
    case 'planned':
      return <ImportPreview job={job} leave={leave} run={run} />;
    case 'done':
      return <ImportResult job={job} startOver={startOver} />;
    case 'cancelled':
      return (
        <div className={classes.form}>
          <ToneBadge tone="idle" icon={IconPlayerStop} label={job.name} />
          <p role="status">
            {(job.result ?? null) === null ? t.importExport.checkCancelled : t.importExport.cancelled}
          </p>
          {job.result !== undefined && job.result !== null && (
            <PlanView done title={t.importExport.resultSoFar} plan={job.result} />
          )}
          {importAgainButton}
        </div>
      );
    case 'failed':
      return (
        <div className={classes.form}>
          <div role="alert" className={classes.failed}>
            <ToneBadge tone="bad" icon={IconAlertTriangle} label={`${t.importExport.failed}: ${job.name}`} />
            <p>
              {errorMessage(t, job.problem?.code ?? '', job.problem?.detail ?? '')}{' '}
              <span className="faint mono">{t.errors.code({ code: job.problem?.code ?? '' })}</span>
            </p>
          </div>
          <MappingEditor job={job} run={run} open />
          {importAgainButton}
        </div>
      );
  }
}

/** Summarises a finished import, with buttons to list the imported records and to start another import. */
function ImportResult({ job, startOver }: Pick<ImportStageProps, 'job' | 'startOver'>) {
  const t = useText();
  const navigate = useNavigate();
  const kind = job.table?.kind ?? job.documents?.kind ?? 'incident'; // Logs contain incidents; an export contains all kinds.
  const isTicketImport = kind === 'incident' || kind === 'request';
  return (
    <div className={classes.form}>
      <div role="status">
        <ToneBadge tone="good" icon={IconCircleCheck} label={`${t.importExport.done}: ${job.name}`} />
      </div>
      {job.result !== undefined && job.result !== null && (
        <PlanView done title={t.importExport.resultTitle} plan={job.result} />
      )}
      <div className={classes.line}>
        {isTicketImport ? (
          <Button onClick={() => void navigate({ to: '/tickets', search: { view: 'all', import: job.id } })}>
            {t.importExport.seeTickets}
          </Button>
        ) : kind === 'runbook' ? (
          <Button onClick={() => void navigate({ to: '/configuration/changes' })}>
            {t.importExport.documents.review}
          </Button>
        ) : (
          <Button
            onClick={() =>
              void navigate({ to: `/records/${kind}`, search: { view: 'all', filter: `import:${job.id}` } })
            }
          >
            {t.importExport.seeRecords}
          </Button>
        )}
        <Button variant="default" onClick={startOver}>
          {t.importExport.again}
        </Button>
      </div>
      {job.documents !== undefined && <DocumentPages documents={job.documents} />}
    </div>
  );
}

/**
 * Shows the dry run of anything but a table, with buttons to start or cancel it; `run` sends any of these requests. The
 * import cannot start while corrections are unchecked or there is nothing to import.
 */
function ImportPreview({ job, leave, run }: Pick<ImportStageProps, 'job' | 'run'> & { leave: () => void }) {
  const t = useText();
  const plan = job.plan ?? emptyPlan;
  const nothingToImport = changesNothing(plan);
  const [remapped, setRemapped] = useState(false);
  const [pending, setPending] = useState<Answers>({});
  const unchecked = remapped || Object.keys(pending).length > 0;
  const lacksReaders = job.documents?.asksForReaders === true && job.documents.readers === undefined;
  const answer = (answers: Answers) => {
    run(() => api.planImport(job.id, undefined, { answers: { ...pending, ...answers } }));
  };
  return (
    <div className={classes.form}>
      <PlanView done={false} title={`${t.importExport.planTitle}: ${job.name}`} plan={plan} />
      {nothingToImport && plan.errors.length === 0 && job.documents === undefined && (
        <p role="status">{t.importExport.nothingNew}</p>
      )}
      {job.documents !== undefined && <DocumentOptions documents={job.documents} answer={answer} />}
      <MappingEditor
        key={job.mapping ?? ''}
        job={job}
        run={run}
        onTouched={setRemapped}
        open={(job.columns ?? []).length > 0}
      />
      <div className={classes.line}>
        <Button
          onClick={() => {
            run(() => api.runImport(job.id));
          }}
          disabled={nothingToImport || unchecked || lacksReaders}
          {...(unchecked ? { 'aria-describedby': 'check-first' } : {})}
        >
          {t.importExport.run}
        </Button>
        <Button variant="subtle" color="gray" onClick={leave}>
          {t.common.cancel}
        </Button>
        {unchecked && (
          <span id="check-first" className="muted">
            {t.importExport.checkFirst}
          </span>
        )}
      </div>
      {job.documents !== undefined && (
        <DocumentPages
          documents={job.documents}
          answering={{
            check: () => {
              answer({});
            },
            pending,
            setPending,
          }}
        />
      )}
    </div>
  );
}

/**
 * A collapsible editor, expanded if `open`, for the text that maps an incident log. It requests a new dry run
 * through `run`, and tells `onTouched` whether there are unchecked edits. Hidden for files that name their own fields.
 */
function MappingEditor({
  job,
  run,
  open,
  onTouched,
}: Pick<ImportStageProps, 'job' | 'run'> & { open: boolean; onTouched?: (touched: boolean) => void }) {
  const t = useText();
  const meta = useMeta();
  const mapping = useDraftText(`import/${job.id}`, job.mapping ?? '');
  const changed = mapping.text !== (job.mapping ?? '');
  useEffect(() => {
    onTouched?.(changed);
  }, [changed, onTouched]);
  if (mapping.text === '' && (job.mapping ?? '') === '') return null;
  const kind = /^kind: *(\w+)/m.exec(mapping.text)?.[1];
  const fields = (meta?.kinds.find((definition) => definition.name === kind)?.fields ?? []).filter(
    (field) => field.rule !== 'number' && field.rule !== 'list',
  );
  const check = () => {
    run(async () => {
      const planned = await api.planImport(job.id, mapping.text);
      // The backend now holds the mapping and returns it in its own order, so the local draft is obsolete.
      mapping.drop();
      return planned;
    });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    check();
  };
  return (
    <details open={open} className={classes.mapping}>
      <summary>{t.importExport.mapping}</summary>
      <NameList label={t.importExport.columns} names={job.columns ?? []} />
      {(job.columns ?? []).length > 0 && <FieldKeys fields={fields} />}
      <Textarea
        aria-label={t.importExport.mapping}
        description={t.importExport.mappingHint}
        value={mapping.text}
        onChange={(e) => {
          mapping.set(e.currentTarget.value);
        }}
        onKeyDown={onKeyDown}
        autosize
        minRows={8}
        maxRows={20}
        spellCheck={false}
        styles={{ input: { fontFamily: 'var(--hf-code)' } }}
      />
      <div className={classes.line}>
        <Button variant="default" onClick={check} disabled={!changed && job.state !== 'failed'}>
          {t.importExport.checkAgain}
        </Button>
        {changed && (
          <Button variant="subtle" color="gray" onClick={mapping.drop}>
            {t.importExport.resetMapping}
          </Button>
        )}
      </div>
    </details>
  );
}

/** Lists names in code style after a label. Renders nothing if there are none. */
function NameList({ label, names }: { label: string; names: readonly string[] }) {
  if (names.length === 0) return null;
  return (
    <p className="muted">
      {label}:{' '}
      {names.map((name) => (
        <code key={name}>{name}</code>
      ))}
    </p>
  );
}

/** Lists fields by their labels, each with the key by which a mapping refers to it. Renders nothing if there are none. */
function FieldKeys({ fields }: { fields: readonly FieldMeta[] }) {
  const t = useText();
  if (fields.length === 0) return null;
  return (
    <div className={classes.fieldKeys}>
      <Table
        variant="plain"
        caption={t.importExport.fields}
        columns={[{ label: t.importExport.targetField, rowHeader: true }, { label: t.importExport.fieldKey }]}
        rows={fields.map((field) => ({
          key: field.name,
          cells: [fieldLabel(t, field.label), <code>{field.name}</code>],
        }))}
      />
    </div>
  );
}
