import { IconAlertTriangle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { formatLocale } from '@/lib/i18n';
import { formatIsoDay } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { useMissingSitesWarning } from '@/state/missingSites';
import type { SectionProps } from '@/records/feature';
import { MetricSummary } from '@/entities/reports/MetricSummary';
import { RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import classes from './contract.module.css';

/**
 * Compares the licences owned for a product with those in use, and lists the devices and people that use it, flagging any without a seat.
 * If several licences contribute, it also lists each with its seats and validity.
 */
export function LicencePosition({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const { data } = useQuery(queries.licencePosition(record.id));
  const missingSites = useMissingSitesWarning(data?.missingSites);
  if (data === undefined) return null;
  const formatCount = (n: number) => n.toLocaleString(formatLocale(language));
  return (
    <Section title={t.contracts.position} hint={data.program}>
      {missingSites !== undefined && <p className="muted">{missingSites}</p>}
      <MetricSummary
        metrics={[
          { label: t.contracts.owned, value: formatCount(data.owned) },
          { label: t.contracts.used, value: formatCount(data.used) },
          data.short > 0
            ? { label: t.contracts.shortfall, value: formatCount(data.short), bad: true }
            : { label: t.contracts.spare, value: formatCount(data.spare) },
        ]}
      />
      {data.uses.length === 0 ? (
        <p className="muted">{t.contracts.notUsed}</p>
      ) : (
        <ul className={classes.lines} aria-label={t.contracts.usedBy}>
          {data.uses.map((use) => (
            <li key={`${use.device?.id ?? ''}${use.person?.id ?? ''}`}>
              <span className="ellipsis">
                {use.device === null ? <span className="faint">–</span> : <RecordLink record={use.device} />}
              </span>
              <span className="ellipsis">
                {use.person?.title ?? <span className="faint">{t.contracts.nobody}</span>}
              </span>
              <span className="muted num">{[use.version, use.edition].filter(Boolean).join(' ')}</span>
              {use.lacking > 0 ? (
                <ToneBadge tone="bad" icon={IconAlertTriangle} label={t.contracts.noSeat({ count: use.lacking })} />
              ) : (
                <span className="muted">{data.metric === 'core' ? t.contracts.seats({ count: use.seats }) : ''}</span>
              )}
            </li>
          ))}
        </ul>
      )}
      {data.parts.length > 1 && (
        <>
          <h3 className={classes.sub}>{t.contracts.pooled}</h3>
          <ul className={classes.lines} aria-label={t.contracts.pooled}>
            {data.parts.map((part) => (
              <li key={part.licence.id}>
                <span className="num muted">{part.licence.number ?? ''}</span>
                <RecordLink record={part.licence} className="ellipsis" />
                <span className="muted">
                  {part.counts
                    ? part.validUntil !== undefined &&
                      t.contracts.until({ date: formatIsoDay(part.validUntil, language) })
                    : t.contracts.notValid}
                </span>
                <span className="num">{t.contracts.seats({ count: part.seats })}</span>
              </li>
            ))}
          </ul>
        </>
      )}
    </Section>
  );
}
