import { Button } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { api } from '@/bridge/api';
import type { TermsView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { type Catalogue, type Language } from '@/lib/i18n';
import { formatAmount } from '@/lib/money';
import { formatIsoDay } from '@/lib/time';
import { siteZone } from '@/lib/zone';
import { dayOf } from '@/lib/days';
import { updateCachedRecord } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import type { SectionProps } from '@/records/feature';
import { type MetricSummaryItem, MetricSummary } from '@/entities/reports/MetricSummary';
import { useRecordPath } from '@/records/kinds';
import { numberOf, RecordLink } from '@/records/links';
import { useAction } from '@/state/useAction';
import { StatusBadge } from '@/ui/badges';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { Section } from '@/ui/page';
import classes from './contract.module.css';
import { timeToDecide } from './timeToDecide';

/** The notice deadline is highlighted when it is at most this many days away. */
const urgentDays = 30;
const endedStatuses = ['expired', 'terminated'];

/**
 * Shows a contract's end date, notice deadline, yearly cost and chain of renewals. Users who may create contracts get a
 * button that renews a renewable contract and opens the new one, and, for an active contract with an end date and no
 * notice yet, a button that records that notice was given today.
 */
export function ContractTerms({ record, edits }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const canCreate = useMay('contract.create');
  const { data: terms } = useQuery(queries.contractTerms(record.id));
  const renew = useAction(async () => {
    const next = await api.renewContract(record.id, siteZone());
    updateCachedRecord(client, next);
    await navigate({ to: pathOf(next) });
  });
  if (terms === undefined) return null;
  const status = rawText(record.fields.find((field) => field.name === 'status')?.value);
  const ended = endedStatuses.includes(status);
  const giveNotice = () => {
    const seen = record.fields.find((field) => field.name === 'notice_given_on')?.seen ?? [];
    void edits.save('edit', [{ op: 'set', field: 'notice_given_on', value: dayOf(new Date()), seen }]);
  };
  return (
    <Section title={t.contracts.terms}>
      {terms.end === '' ? (
        <p className="muted">{t.contracts.noEnd}</p>
      ) : (
        <MetricSummary metrics={termMetrics(t, language, terms, ended)} />
      )}
      {canCreate && (
        <div className={classes.actions}>
          {terms.mayRenew && status !== 'draft' && (
            <ConfirmButton
              size="compact-sm"
              label={t.contracts.renew}
              message={t.contracts.renewQuestion}
              disabled={renew.isPending}
              onConfirm={renew.run}
            />
          )}
          {status === 'active' && terms.noticeGiven === undefined && terms.end !== '' && (
            <Button size="compact-sm" variant="default" onClick={giveNotice}>
              {t.contracts.giveNotice}
            </Button>
          )}
        </div>
      )}
      {terms.chain.length > 1 && (
        <ul className={classes.lines} aria-label={t.contracts.chain}>
          {terms.chain.map((contract) => (
            <li key={contract.id} className={contract.id === record.id ? classes.here : undefined}>
              <span className="num muted">{numberOf(contract)}</span>
              {contract.id === record.id ? (
                <span>{contract.title}</span>
              ) : (
                <RecordLink record={contract} className="ellipsis" />
              )}
              <StatusBadge
                status={contract.status ?? ''}
                label={contract.statusLabel ?? ''}
                phase={contract.statusPhase ?? ''}
              />
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}

/**
 * Returns a contract's summary metrics: the notice date or deadline, the end date, what happens without notice, and
 * the yearly cost. An `ended` (expired or terminated) contract gets no deadline and nothing about renewal.
 */
function termMetrics(t: Catalogue, language: Language, terms: TermsView, ended: boolean): MetricSummaryItem[] {
  const metrics: MetricSummaryItem[] = [];
  if (terms.noticeGiven !== undefined)
    metrics.push({ label: t.contracts.noticeGiven, value: formatIsoDay(terms.noticeGiven, language) });
  else if (!ended)
    metrics.push({
      label: t.contracts.noticeDeadline,
      value: `${formatIsoDay(terms.noticeUntil, language)}, ${timeToDecide(t, terms)}`,
      hint:
        terms.sendBy === terms.noticeUntil || terms.decision !== 'open'
          ? ''
          : t.contracts.sendBy({ date: formatIsoDay(terms.sendBy, language) }),
      bad: terms.decision !== 'decided' && terms.daysLeft <= urgentDays,
    });
  metrics.push({ label: t.contracts.endsOn, value: formatIsoDay(terms.end, language) });
  if (!ended && terms.noticeGiven === undefined)
    metrics.push({
      label: terms.goesOnUntil === undefined ? t.contracts.withoutNotice : t.contracts.renewsUntil,
      value: terms.goesOnUntil === undefined ? t.contracts.ends : formatIsoDay(terms.goesOnUntil, language),
    });
  if (terms.yearly > 0)
    metrics.push({ label: t.contracts.yearly, value: formatAmount(terms.yearly, language, terms.currency) });
  return metrics;
}
