import type { ProposedValue } from '@/bridge/api.gen';
import { storedDateToInstant } from '@/lib/dateOnly';
import { fieldLabel, formatLocale } from '@/lib/i18n';
import { formatDate, formatDateTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import classes from './property.module.css';
import { SampleSourceList } from './SampleSourceList';
import { sampleSourcesField } from './sampleSources';

/** Every field that a parked edit would change, with its current and its proposed value. */
export function ProposedValues({ values }: { values: readonly ProposedValue[] }) {
  const t = useText();
  const language = useLanguage();
  const formatValue = (proposal: ProposedValue, value: string) => {
    if (proposal.type === 'instant')
      return proposal.day === true
        ? formatDate(storedDateToInstant(new Date(value)), language)
        : formatDateTime(new Date(value), language);
    if (proposal.type === 'money')
      return Number(value).toLocaleString(formatLocale(language), { minimumFractionDigits: 2 });
    if (proposal.type === 'flag' || proposal.field === 'votes')
      return value === 'true' ? t.common.yes : value === 'false' ? t.common.no : value;
    return proposal.type === 'choice' ? t.term(value) : value;
  };
  const formatValues = (proposal: ProposedValue, words: string[]) =>
    proposal.field === sampleSourcesField ? (
      <SampleSourceList sources={words} />
    ) : (
      words.map((value) => formatValue(proposal, value)).join(', ')
    );
  const line = (proposal: ProposedValue, caption: string, words: string[] | null) => (
    <div className={classes.parkedText}>
      {proposal.effect !== 'add' && <span className={classes.heldMeta}>{caption}: </span>}
      <span>{words?.length ? formatValues(proposal, words) : t.pendingEdits.noValue}</span>
    </div>
  );
  return values.map((proposal, i) => (
    <div
      key={i}
      className={classes.held}
      data-long={proposal.type === 'markdown' || proposal.type === 'entry' || undefined}
    >
      <div className={classes.heldMeta}>
        {proposal.record !== undefined && `${proposal.record.number ?? proposal.record.title} · `}
        {fieldLabel(t, proposal.label)}
      </div>
      {proposal.effect !== 'add' && line(proposal, t.pendingEdits.currentValue, proposal.current)}
      {proposal.effect === 'erase' ? (
        <strong>{t.pendingEdits.erasesValue}</strong>
      ) : (
        line(proposal, t.pendingEdits.proposedValue, proposal.proposed)
      )}
    </div>
  ));
}
