import { Button } from '@mantine/core';
import { IconRefresh } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { TermsView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { type Catalogue, type Language } from '@/lib/i18n';
import { amountText } from '@/lib/money';
import { namedDay } from '@/lib/time';
import { siteZone } from '@/lib/zone';
import { dayOf } from '@/lib/days';
import { updateCachedRecord } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import { rawText } from '@/state/mutations';
import { toastError } from '@/state/toasts';
import type { SectionProps } from '@/records/feature';
import { type Figure, Figures } from '@/entities/reports/MetricSummary';
import { usePathOf } from '@/records/kinds';
import { numberOf, RecordLink } from '@/records/links';
import { StatusMark } from '@/ui/badges';
import { Section } from '@/ui/page';
import classes from './contract.module.css';

/** So close to the last day for notice, it is marked. */
const urgentDays = 30;
const over = ['expired', 'terminated'];

/** Until when a contract runs, by when somebody has to decide, and what came before and after it. */
export function Terms({ record, edits }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = usePathOf();
  const may = useMay('contract.create');
  const [busy, setBusy] = useState(false);
  const { data: terms } = useQuery(queries.contractTerms(record.id));
  if (terms === undefined) return null;
  const status = rawText(record.fields.find((field) => field.name === 'status')?.value);
  const ended = over.includes(status);
  const renew = async () => {
    setBusy(true);
    try {
      const next = await api.renewContract(record.id, siteZone());
      updateCachedRecord(client, next);
      await navigate({ to: pathOf(next) });
    } catch (error) {
      toastError(error);
    }
    setBusy(false);
  };
  const giveNotice = () => {
    const seen = record.fields.find((field) => field.name === 'notice_given_on')?.seen ?? [];
    void edits.save('edit', [{ op: 'set', field: 'notice_given_on', value: dayOf(new Date()), seen }]);
  };
  return (
    <Section title={t.contracts.terms}>
      {terms.end === '' ? (
        <p className="muted">{t.contracts.noEnd}</p>
      ) : (
        <Figures figures={figuresOf(t, language, terms, ended)} />
      )}
      {may && (
        <div className={classes.actions}>
          {terms.mayRenew && status !== 'draft' && (
            <Button
              size="compact-sm"
              variant="default"
              loading={busy}
              leftSection={<IconRefresh size={15} stroke={1.5} aria-hidden />}
              onClick={() => void renew()}
            >
              {t.contracts.renew}
            </Button>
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
          {terms.chain.map((one) => (
            <li key={one.id} className={one.id === record.id ? classes.here : undefined}>
              <span className="num muted">{numberOf(one)}</span>
              {one.id === record.id ? <span>{one.title}</span> : <RecordLink record={one} className="ellipsis" />}
              <StatusMark status={one.status ?? ''} label={one.statusLabel ?? ''} phase={one.statusPhase ?? ''} />
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}

function figuresOf(t: Catalogue, language: Language, terms: TermsView, ended: boolean): Figure[] {
  const figures: Figure[] = [];
  if (terms.noticeGiven !== undefined)
    figures.push({ label: t.contracts.noticeGiven, value: namedDay(terms.noticeGiven, language) });
  else if (!ended)
    figures.push({
      label: t.contracts.noticeUntil,
      value: `${namedDay(terms.noticeUntil, language)}, ${t.contracts.daysLeft(terms.daysLeft)}`,
      hint: terms.sendBy === terms.noticeUntil ? '' : t.contracts.sendBy(namedDay(terms.sendBy, language)),
      bad: terms.daysLeft <= urgentDays,
    });
  figures.push({ label: t.contracts.endsOn, value: namedDay(terms.end, language) });
  if (!ended && terms.noticeGiven === undefined)
    figures.push({
      label: terms.goesOnUntil === undefined ? t.contracts.withoutNotice : t.contracts.goesOnUntil,
      value: terms.goesOnUntil === undefined ? t.contracts.ends : namedDay(terms.goesOnUntil, language),
    });
  if (terms.yearly > 0)
    figures.push({ label: t.contracts.yearly, value: amountText(terms.yearly, language, terms.currency) });
  return figures;
}
