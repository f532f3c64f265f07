import { useQuery } from '@tanstack/react-query';
import type { ScoreView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import type { Catalogue, Language } from '@/lib/i18n';
import { amountText } from '@/lib/money';
import { spanText } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { type Figure, Figures } from '@/entities/reports/MetricSummary';
import { numberOf, RecordLink } from '@/records/links';
import { StatusMark } from '@/ui/badges';
import { Section } from '@/ui/page';
import classes from './contract.module.css';

const minute = 60;

/** How a supplier has kept to what was agreed, whom to ask there, and what was signed. */
export function Score({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const { data } = useQuery(queries.supplierScore(record.id));
  if (data === undefined) return null;
  return (
    <>
      {data.contacts.length > 0 && (
        <Section title={t.contracts.contacts}>
          <ul className={classes.lines} aria-label={t.contracts.contacts}>
            {data.contacts.map((one) => (
              <li key={one.person ?? one.name}>
                <span className="num">{one.phone}</span>
                <RecordLink record={{ kind: 'person', id: one.person ?? '', title: one.name }} />
                <span className="muted">{one.email}</span>
              </li>
            ))}
          </ul>
        </Section>
      )}
      <Section title={t.contracts.score}>
        <Figures figures={figuresOf(t, language, data)} />
        <h3 className={classes.sub}>{t.contracts.targets}</h3>
        {data.targets.length === 0 ? (
          <p className="faint">{t.contracts.noTargets}</p>
        ) : (
          <ul className={classes.lines} aria-label={t.contracts.targets}>
            {data.targets.map((one) => (
              <li key={`${one.level} ${one.within} ${one.calendar}`}>
                <span>{t.common.word(one.level)}</span>
                <span className="muted">{one.priorities.map((word) => t.common.word(word)).join(', ')}</span>
                <span className="muted">{t.common.word(one.calendar)}</span>
                <span>{t.common.word(one.within)}</span>
              </li>
            ))}
          </ul>
        )}
      </Section>
      <Section
        title={t.contracts.contractsWith}
        hint={
          data.yearly > 0 ? `${t.contracts.yearly}: ${amountText(data.yearly, language, data.currency)}` : undefined
        }
      >
        {data.contracts.length === 0 ? (
          <p className="faint">{t.contracts.noContracts}</p>
        ) : (
          <ul className={classes.lines} aria-label={t.contracts.contractsWith}>
            {data.contracts.map((one) => (
              <li key={one.id}>
                <span className="num muted">{numberOf(one)}</span>
                <RecordLink record={one} className="ellipsis" />
                <StatusMark status={one.status ?? ''} label={one.statusLabel ?? ''} phase={one.statusPhase ?? ''} />
              </li>
            ))}
          </ul>
        )}
      </Section>
    </>
  );
}

function figuresOf(t: Catalogue, language: Language, score: ScoreView): Figure[] {
  const count = (n: number) => n.toLocaleString(language);
  const figures: Figure[] = [{ label: t.contracts.tickets, value: count(score.tickets) }];
  const judged = score.kept + score.broken;
  if (judged > 0)
    figures.push({
      label: t.contracts.kept,
      value: t.contracts.keptOf(score.kept, judged),
      hint: score.minutes === null ? '' : `${t.contracts.minutes}: ${spanText(score.minutes * minute)}`,
      bad: score.broken > 0,
    });
  figures.push({
    label: t.contracts.deliveries,
    value: count(score.deliveries),
    hint: score.days === null ? '' : `${t.contracts.days}: ${t.contracts.dayCount(score.days)}`,
  });
  const expected = score.onTime + score.late;
  if (expected > 0)
    figures.push({
      label: t.contracts.onTime,
      value: t.contracts.keptOf(score.onTime, expected),
      bad: score.late > 0,
    });
  if (score.awaited > 0) figures.push({ label: t.contracts.awaited, value: count(score.awaited) });
  figures.push({ label: t.contracts.assets, value: count(score.assets) });
  return figures;
}
