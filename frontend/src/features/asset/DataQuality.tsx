import { Button } from '@mantine/core';
import { IconCircleCheck } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { DataQualityIssue, ImpossibleValue } from '@/bridge/api.gen';
import type { Mutation } from '@/bridge/types';
import { queries } from '@/bridge/queries';
import { usePrerenderQuery } from '@/state/expectedScreen';
import { formatDate } from '@/lib/time';
import { storedDateToInstant } from '@/lib/dateOnly';
import { bulkEdit, toastRefusals } from '@/state/bulk';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { HandoverButton } from '@/entities/handover/HandoverButton';
import { RecordLink } from '@/records/links';
import { Page, Section } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import { useToastWithUndo } from '@/records/useUndo';
import { MergeRecordButton } from '@/records/merge/MergeRecordButton';
import classes from './asset.module.css';

/** Links from the asset list to the data quality screen. Renders nothing if no asset has an issue. */
export function DataQualityLink() {
  const t = useText();
  usePrerenderQuery(queries.assetIssues());
  const { data } = useQuery(queries.assetIssues());
  if (data === undefined || data.total === 0) return null;
  return (
    <Link to="/assets/tidy" className="muted">
      {t.stock.dataIssueCount({ count: data.total })}
    </Link>
  );
}

const issueTypes = ['duplicate', 'retired', 'left', 'warranty'] as const;

/** Lists the data quality issues of assets by type, each with a button that fixes it. */
export function DataQualityScreen() {
  const t = useText();
  const query = useQuery(queries.assetIssues());
  return (
    <Page title={t.stock.dataQuality} count={query.data?.total} narrow>
      <Loaded query={query}>
        {({ found, impossible }) =>
          found.length + impossible.length === 0 ? (
            <Empty icon={IconCircleCheck} title={t.stock.noDataIssues} />
          ) : (
            <>
              {issueTypes.map((kind) => {
                const issues = found.filter((issue) => issue.what === kind);
                return issues.length === 0 ? null : (
                  <Section key={kind} title={t.stock.dataIssues[kind]} hint={issues.length}>
                    <ul className={classes.untidy} aria-label={t.stock.dataIssues[kind]}>
                      {issues.map((issue) => (
                        <li key={issue.asset.id}>
                          <span className={classes.what}>
                            <RecordLink record={issue.asset} /> <span className="muted num">{issue.asset.tag}</span>
                          </span>
                          {issue.other !== null && <RecordLink record={issue.other} className="muted" />}
                          <InconsistentDates issue={issue} />
                          <FixButton issue={issue} />
                        </li>
                      ))}
                    </ul>
                  </Section>
                );
              })}
              <ImpossibleValues values={impossible} />
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

/** Lists the stored values of any kind of record that break their fields' bounds. Renders nothing if there are none. */
function ImpossibleValues({ values }: { values: readonly ImpossibleValue[] }) {
  const t = useText();
  if (values.length === 0) return null;
  return (
    <Section title={t.record.impossibleValues} hint={values.length}>
      <ul className={classes.untidy} aria-label={t.record.impossibleValues}>
        {values.map(({ record, field, problem }) => (
          <li key={`${record.id} ${field}`}>
            <span className={classes.what}>
              <RecordLink record={record} />
            </span>
            <span className="muted">{problem}</span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

/** Shows an issue's purchase and warranty dates, or nothing if it lacks either. */
function InconsistentDates({ issue: { bought, warranty } }: { issue: DataQualityIssue }) {
  const t = useText();
  const language = useLanguage();
  if (bought === undefined || warranty === undefined) return null;
  const day = (at: string) => formatDate(storedDateToInstant(new Date(at)), language);
  return <span className="muted">{t.stock.misdated({ purchaseDate: day(bought), warrantyEnd: day(warranty) })}</span>;
}

const fixes: Record<'retired' | 'warranty', Mutation[]> = {
  retired: [{ op: 'transition', to: 'in_stock', from: '', with: {} }],
  warranty: [{ op: 'set', field: 'warranty_until', value: null, seen: [] }],
};

/**
 * The button that fixes an issue: it merges a duplicate, checks in a leaver's device, returns a retired asset to stock, or clears the
 * warranty date.
 */
function FixButton({ issue: { what, asset, other } }: { issue: DataQualityIssue }) {
  const t = useText();
  const client = useQueryClient();
  const toastWithUndo = useToastWithUndo();
  if (what === 'duplicate')
    return other === null ? null : <MergeRecordButton kind="asset" id={asset.id} into={other} />;
  if (what === 'left') return <HandoverButton direction="back" devices={[asset]} person={other} />;
  const fix = async () => {
    try {
      const result = await bulkEdit(client, { records: [asset.id] }, { action: 'edit', changes: fixes[what] });
      toastRefusals(result);
      if (result.reasons.length === 0) toastWithUndo(`${t.stock.corrected}: ${asset.title}`, result);
    } catch (error) {
      toastError(error);
    }
  };
  return (
    <Button variant="default" size="compact-sm" onClick={() => void fix()}>
      {what === 'retired' ? t.stock.backInStock : t.stock.removeWarranty}
    </Button>
  );
}
