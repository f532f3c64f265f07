import { Alert, Button } from '@mantine/core';
import { IconDownload, IconLock } from '@tabler/icons-react';
import { api } from '@/bridge/api';
import type { ImportPlan } from '@/bridge/api.gen';
import { saveDownloads } from '@/bridge/window';
import { formatLocale } from '@/lib/i18n';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { toastDownload } from '@/records/downloadToast';
import { useAllKinds } from '@/records/kinds';
import { Table } from '@/ui/Table';
import classes from './exchange.module.css';
import { PlanDifferences } from './PlanDifferences';
import { PlanRecords } from './PlanRecords';
import { PlanWarnings } from './PlanWarnings';

const maxErrorsShown = 200;

export const changesNothing = (plan: ImportPlan) =>
  Object.values(plan.create).every((n) => n === 0) && plan.change === 0;

/**
 * Summarises what an import would do or has done: how many records are created, changed and skipped, and why they are skipped. It also
 * lists any unreadable lines, warnings, missing or unmapped fields, kept manual edits, changed values, name matches and samples.
 */
export function PlanView({ title, plan, done }: { title: string; plan: ImportPlan; done: boolean }) {
  const t = useText();
  const language = useLanguage();
  const formatCount = (n: number) => n.toLocaleString(formatLocale(language));
  const kinds = useAllKinds();
  const kindOrder = (name: string) => {
    const at = kinds.findIndex((kind) => kind.kind === name);
    return at < 0 ? kinds.length : at;
  };
  const created = Object.entries(plan.create)
    .filter(([, n]) => n > 0)
    .sort(([a], [b]) => kindOrder(a) - kindOrder(b));
  const reasons = Object.entries(plan.reasons ?? {});
  const samples = plan.samples ?? [];
  const missingFields = Object.entries(plan.lacking ?? {});
  const kept = Object.entries(plan.kept ?? {});
  const unmappedFields = Object.entries(plan.leftOut ?? {}).flatMap(([kind, fields]) =>
    Object.entries(fields).map(([field, n]) => ({ kind, field, n })),
  );
  const labelOf = (key: string) => plan.labels?.[key] ?? key;
  const matches = plan.matches ?? [];
  const pseudoKinds: Record<string, string> = { file: t.importExport.files, runbook: t.importExport.documents.runbook };
  const kindName = (name: string) =>
    pseudoKinds[name] ?? kinds.find((kind) => kind.kind === name)?.texts(t).plural ?? name;
  const rows: [string, number][] = [
    ...created.map(([kind, n]): [string, number] => [
      (done ? t.importExport.created : t.importExport.willCreate)({ records: kindName(kind) }),
      n,
    ]),
    ...(plan.steps === undefined || plan.steps === 0
      ? []
      : [[t.importExport.historyEntries, plan.steps] as [string, number]]),
    [done ? t.importExport.changed : t.importExport.willChange, plan.change],
    [done ? t.importExport.skip : t.importExport.willSkip, plan.skip],
  ];
  return (
    <section aria-label={title} className={classes.plan}>
      <Table
        className={classes.figures}
        caption={title}
        columns={[
          { label: t.importExport.item, hidden: true, rowHeader: true },
          { label: t.importExport.count, hidden: true, numeric: true },
        ]}
        rows={rows.map(([name, n]) => ({
          key: name,
          className: n === 0 ? 'faint' : classes.counted,
          cells: [name, n === 0 ? t.importExport.none : formatCount(n)],
        }))}
      />
      {reasons.length > 0 && (
        <div>
          <h3>{t.importExport.skipReasons}</h3>
          <ul className={classes.reasons}>
            {reasons.map(([reason, n]) => (
              <li key={reason}>
                {labelOf(reason)} <span className="num">({formatCount(n)})</span>
              </li>
            ))}
          </ul>
        </div>
      )}
      {Object.entries(plan.restricted ?? {}).map(([team, count]) => (
        <Alert key={team} role="note" color="yellow" variant="light" icon={<IconLock aria-hidden />}>
          {t.importExport.willRestrict({ count, team })}
        </Alert>
      ))}
      <LineErrors errors={plan.errors} failed={plan.failed} />
      {plan.rejectedRowsId !== undefined && plan.errors.length > 0 && <RejectedRowsButton id={plan.rejectedRowsId} />}
      <PlanWarnings warnings={plan.warnings ?? []} />
      {missingFields.length > 0 && (
        <div>
          <h3>{t.importExport.incomplete}</h3>
          <ul className={classes.reasons}>
            {missingFields.map(([field, n]) => (
              <li key={field}>
                <span className="num">{formatCount(n)}</span> {t.importExport.without({ field: labelOf(field) })}
              </li>
            ))}
          </ul>
        </div>
      )}
      {unmappedFields.length > 0 && (
        <div>
          <h3>{t.importExport.unsupportedValues}</h3>
          <ul className={classes.reasons}>
            {unmappedFields.map(({ kind, field, n }) => (
              <li key={`${kind}/${field}`}>
                <span className="num">{formatCount(n)}</span> {kindName(kind)}: {labelOf(field)}
              </li>
            ))}
          </ul>
        </div>
      )}
      {kept.length > 0 && (
        <div>
          <h3>{t.importExport.kept}</h3>
          <ul className={classes.reasons}>
            {kept.map(([field, n]) => (
              <li key={field}>
                <span className="num">{formatCount(n)}</span> {labelOf(field)}
              </li>
            ))}
          </ul>
        </div>
      )}
      <PlanDifferences plan={plan} />
      {matches.length > 0 && (
        <details open={matches.length <= 8}>
          <summary>{t.importExport.matches({ count: matches.length })}</summary>
          <ul className={classes.reasons}>
            {matches.map((match) => (
              <li key={`${match.kind}/${match.name}`}>
                {t.importExport.match({ name: match.name, title: match.title, kind: kindName(match.kind) })}
              </li>
            ))}
          </ul>
        </details>
      )}
      {samples.length > 0 && (
        <div>
          <h3>{t.importExport.samples}</h3>
          {plan.preview === undefined ? (
            <ul className={classes.samples}>
              {samples.slice(0, 5).map((sample, i) => (
                <li key={i}>{sample}</li>
              ))}
            </ul>
          ) : (
            <PlanRecords values={plan.preview} />
          )}
        </div>
      )}
    </section>
  );
}

/** Counts the lines that an import rejects, and lists up to `maxErrorsShown` with their reasons. Renders nothing if there are none. */
function LineErrors({ errors, failed }: Pick<ImportPlan, 'errors' | 'failed'>) {
  const t = useText();
  const count = Math.max(failed, errors.length); // The plan lists only the first.
  const unlisted = count - Math.min(errors.length, maxErrorsShown);
  if (errors.length === 0) return null;
  return (
    <details className={classes.errors} open={errors.length <= 8}>
      <summary>{t.importExport.errors({ count })}</summary>
      <p className="muted">{t.importExport.errorsHint}</p>
      <div className={classes.errorRows}>
        <Table
          label={t.importExport.errors({ count })}
          variant="plain"
          columns={[{ label: t.importExport.line, className: 'num' }, { label: t.importExport.reason }]}
          rows={errors
            .slice(0, maxErrorsShown)
            .map((error, i) => ({ key: String(i), cells: [error.line, error.reason] }))}
        />
        {unlisted > 0 && <p className="muted">{t.importExport.moreErrors({ count: unlisted })}</p>}
      </div>
    </details>
  );
}

/** Saves all the rows that an import rejects as a CSV file, which can be corrected and imported. */
function RejectedRowsButton({ id }: { id: string }) {
  const t = useText();
  const save = async () => {
    const dialog = { title: t.importExport.downloadRejected, name: 'rejected.csv', kind: 'CSV', extensions: ['csv'] };
    toastDownload(t, await saveDownloads(dialog, [api.rejectedRowsUrl(id)]));
  };
  return (
    <div>
      <Button
        variant="default"
        leftSection={<IconDownload size={16} stroke={1.5} aria-hidden />}
        onClick={() => void save().catch(toastError)}
      >
        {t.importExport.downloadRejected}
      </Button>
    </div>
  );
}
