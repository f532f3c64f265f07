import { Button } from '@mantine/core';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { queries } from '@/bridge/queries';
import { formatLocale } from '@/lib/i18n';
import { formatDateTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { Table } from '@/ui/Table';
import classes from './sla.module.css';

interface DraftImpactProps {
  path?: string;
  text?: string;
  /** Whether the file has validation errors. */
  invalid: boolean;
  /** A hint about what to enter, shown for a new file that is still empty. */
  emptyHint?: string;
  /** Whether the validation result belongs to the current text. */
  settled?: boolean;
}

/**
 * Previews how the draft would change the due dates of open tickets, with examples, and the SLA compliance of past
 * tickets. If only some were checked, a button checks them all. With `path`, `text` replaces that file. An invalid
 * draft gets no preview, and none is requested until `settled` says that `invalid` refers to the current text.
 */
export function DraftImpact({ path = '', text = '', invalid, emptyHint = '', settled = true }: DraftImpactProps) {
  const t = useText();
  const state = useQuery(queries.config());
  const broken = invalid || (state.data?.problems ?? []).some((problem) => problem.file !== path);
  // Checking all tickets is slow, so the request applies only to the text for which it was made.
  const [fullScanText, setFullScanText] = useState<string | null>(null);
  const query = useQuery({
    ...queries.configEffects(state.data?.commit ?? '', path, text, fullScanText === text),
    enabled: settled && !broken && state.data !== undefined,
    placeholderData: keepPreviousData,
    gcTime: 60_000,
    retry: false,
  });
  const effects = query.data;
  const past = effects?.past;
  const language = useLanguage();
  const examples = effects?.examples ?? [];
  return (
    <section className={classes.section} aria-label={t.sla.effects}>
      <h3 className={classes.title}>{t.sla.effects}</h3>
      {emptyHint !== '' && <p className={classes.hint}>{emptyHint}</p>}
      {emptyHint === '' && (broken || query.isError) && <p className={classes.hint}>{t.sla.effectsUnavailable}</p>}
      {effects !== undefined && !broken && (
        <p role="status">
          {effects.earlier + effects.later === 0
            ? t.sla.effectsNone({ count: effects.tickets })
            : t.sla.effectsSome({ earlier: effects.earlier, later: effects.later })}{' '}
          {effects.overdue > 0 && <b className={classes.overdue}>{t.sla.effectsOverdue({ count: effects.overdue })}</b>}{' '}
          {effects.left > 0 && t.sla.effectsUnchecked({ count: effects.left })}
        </p>
      )}
      {past?.kept !== undefined && past.would !== undefined && !broken && (
        <p>
          {t.reports.past({
            count: past.tickets,
            currentPercent: past.kept.toLocaleString(formatLocale(language)),
            draftPercent: past.would.toLocaleString(formatLocale(language)),
          })}
        </p>
      )}
      {effects !== undefined && effects.left + (past?.left ?? 0) > 0 && !broken && (
        <div className={classes.actions}>
          <Button
            size="compact-xs"
            variant="default"
            loading={query.isFetching}
            onClick={() => {
              setFullScanText(text);
            }}
          >
            {t.sla.checkAll({ count: effects.tickets + effects.left + (past?.tickets ?? 0) + (past?.left ?? 0) })}
          </Button>
        </div>
      )}
      {examples.length > 0 && !broken && (
        <Table
          variant="plain"
          columns={[
            { label: t.tickets.titleColumn },
            { label: t.sla.movedTarget },
            { label: t.sla.currentDue },
            { label: t.sla.newDue },
          ]}
          rows={examples.map((example) => ({
            key: `${example.id} ${example.target}`,
            cells: [
              <>
                <span className="faint">{example.number}</span> {example.title}
              </>,
              example.target,
              ...[example.before, example.after].map((at) =>
                at === null ? t.sla.never : formatDateTime(new Date(at), language),
              ),
            ],
          }))}
        />
      )}
    </section>
  );
}
