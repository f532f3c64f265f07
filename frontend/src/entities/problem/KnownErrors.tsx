import { Button } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import type { KnownError } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { Html } from '@/records/Html';
import classes from './KnownErrors.module.css';
import { numberOf, RecordLink } from '@/records/links';

const lettersMin = 6;
const settleMs = 250;

interface KnownErrorsProps {
  /** what is being typed */
  text: string;
  service: string;
  /** the reply that they are offered for */
  written?: string;
  /** takes over a workaround, such as into a reply */
  onUse?: (known: KnownError) => void;
  /** says that this is what is behind it */
  onChoose: (known: KnownError) => void;
  /** the id of the problem that was chosen */
  chosen?: string;
}

/** Problems with a workaround that sound like what somebody writes down, so that the caller is helped at once. */
export function KnownErrors({ text, service, written, onUse, onChoose, chosen = '' }: KnownErrorsProps) {
  const t = useText();
  const [q] = useDebouncedValue(text.trim(), settleMs);
  const { data } = useQuery({ ...queries.knownErrors(q, service), enabled: q.length >= lettersMin });
  const offered = (data ?? []).filter((known) => written?.includes(known.text.trim()) !== true);
  if (q.length < lettersMin || offered.length === 0) return null;
  return (
    <section
      className={classes.known}
      aria-label={written === undefined ? t.problems.known : t.ticket.workaroundsForText}
    >
      <span className="muted">{t.problems.knownHint}</span>
      <ul>
        {offered.map((known) => (
          <li key={known.problem.id}>
            <div className={classes.head}>
              <span className="num muted">{numberOf(known.problem)}</span>
              <RecordLink record={known.problem} className="ellipsis" />
              {onUse !== undefined && (
                <Button
                  size="compact-xs"
                  variant="default"
                  onClick={() => {
                    onUse(known);
                  }}
                >
                  {t.problems.use}
                </Button>
              )}
              <Button
                size="compact-xs"
                variant={known.problem.id === chosen ? 'filled' : 'default'}
                aria-pressed={onUse === undefined ? known.problem.id === chosen : undefined}
                onClick={() => {
                  onChoose(known);
                }}
              >
                {t.problems.isIt}
              </Button>
            </div>
            <Html html={known.workaround} />
          </li>
        ))}
      </ul>
    </section>
  );
}
