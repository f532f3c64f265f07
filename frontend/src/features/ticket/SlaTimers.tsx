import {
  IconAlertTriangle,
  IconCircleCheck,
  IconCircleOff,
  IconClock,
  IconPlayerPause,
  type Icon,
} from '@tabler/icons-react';
import { useState } from 'react';
import type { Clock as SlaClock } from '@/bridge/api.gen';
import { parseInstant } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useText } from '@/state/language';
import { Ago } from '@/ui/RelativeTime';
import type { Tone } from '@/ui/tokens';
import classes from './ticket.module.css';

const looks: Record<SlaClock['state'], [Tone, Icon]> = {
  running: ['busy', IconClock],
  paused: ['idle', IconPlayerPause],
  met: ['good', IconCircleCheck],
  breached: ['bad', IconAlertTriangle],
  cancelled: ['idle', IconCircleOff],
};

const riskMs = 4 * 3_600_000;

/** How much of the time from start to due has gone, 0 to 1. */
export function spentShare(start: string, due: string | null, now: Date): number {
  const [from, to] = [parseInstant(start), parseInstant(due)];
  if (from === null || to === null || to <= from) return 1;
  return Math.min(1, Math.max(0, (now.getTime() - from.getTime()) / (to.getTime() - from.getTime())));
}

/** The service-level clocks as thin bars, each with its due time and the words that explain it. */
export function Clocks({ clocks, start }: { clocks: readonly SlaClock[]; start: string }) {
  const t = useText();
  if (clocks.length === 0) return <span className="faint">{t.ticket.noClocks}</span>;
  return (
    <>
      {[...new Set(clocks.map((clock) => clock.name))].map((name) => (
        <Promised key={name} clocks={clocks.filter((clock) => clock.name === name)} start={start} />
      ))}
    </>
  );
}

/** One promise: the clock that counts now, and those before it folded, because an update is due again after each answer. */
function Promised({ clocks, start }: { clocks: readonly SlaClock[]; start: string }) {
  const t = useText();
  const now = clocks.findLast(({ state }) => state === 'running' || state === 'paused') ?? clocks.at(-1);
  if (now === undefined) return null;
  const earlier = clocks.filter((clock) => clock !== now);
  const missed = earlier.filter(({ state }) => state === 'breached').length;
  return (
    <>
      <Clock clock={now} start={start} />
      {earlier.length > 0 && (
        <details className={classes.earlier}>
          <summary>{t.ticket.earlierClocks(earlier.length, missed)}</summary>
          {earlier.map((clock, i) => (
            <Clock key={`${clock.due ?? ''}-${String(i)}`} clock={clock} start={start} />
          ))}
        </details>
      )}
    </>
  );
}

function Clock({ clock, start }: { clock: SlaClock; start: string }) {
  const t = useText();
  const now = useNow();
  const [open, setOpen] = useState(false);
  const due = parseInstant(clock.due);
  const near = clock.state === 'running' && due !== null && due.getTime() - now.getTime() < riskMs;
  const [calm, Picture] = looks[clock.state];
  const tone = near ? 'risk' : calm;
  const ended = clock.state === 'met' || clock.state === 'cancelled';
  const share = ended || clock.state === 'breached' ? 1 : spentShare(start, clock.due, now);
  return (
    <div className={classes.clock} style={{ ['--tone' as string]: `var(--hf-${tone})` }}>
      <div className={classes.clockHead}>
        <Picture size={14} stroke={1.5} color={`var(--hf-${tone})`} aria-hidden />
        <span>{t.common.word(clock.label)}</span>
        <span className="muted">{t.ticket.clockState[clock.state]}</span>
        <span className={classes.clockWhen}>{due !== null && !ended && <Ago at={clock.due} />}</span>
      </div>
      <div className={classes.bar} aria-hidden>
        <div className={classes.fill} style={{ width: `${String(Math.round(share * 100))}%` }} />
      </div>
      {clock.explain !== '' && (
        <button
          type="button"
          className={classes.why}
          aria-expanded={open}
          onClick={() => {
            setOpen(!open);
          }}
        >
          {t.ticket.why}
        </button>
      )}
      {open && <div className={classes.explained}>{t.errors.said('', clock.explain)}</div>}
    </div>
  );
}
