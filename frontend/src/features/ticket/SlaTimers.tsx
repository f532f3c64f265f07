import { useDisclosure } from '@mantine/hooks';
import {
  IconAlertTriangle,
  IconCircleCheck,
  IconCircleOff,
  IconClock,
  IconPlayerPause,
  type Icon,
} from '@tabler/icons-react';
import type { SLAClock as SlaClock } from '@/bridge/api.gen';
import { parseInstant } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import type { Tone } from '@/ui/tokens';
import classes from './ticket.module.css';

const appearance: Record<SlaClock['state'], [Tone, Icon]> = {
  running: ['busy', IconClock],
  paused: ['idle', IconPlayerPause],
  met: ['good', IconCircleCheck],
  breached: ['bad', IconAlertTriangle],
  cancelled: ['idle', IconCircleOff],
};

const atRiskMs = 4 * 3_600_000;

/**
 * Returns the fraction of the time from start to due that has elapsed, from 0 to 1. Returns 1 if either time is missing
 * or invalid, or if due is not after start.
 */
export function elapsedFraction(start: string, due: string | null, now: Date): number {
  const [from, to] = [parseInstant(start), parseInstant(due)];
  if (from === null || to === null || to <= from) return 1;
  return Math.min(1, Math.max(0, (now.getTime() - from.getTime()) / (to.getTime() - from.getTime())));
}

/**
 * Shows a ticket's SLA timers as thin bars, each with its due time and an explanation. Every bar measures its progress
 * from `start`, the ticket's creation time.
 */
export function SlaTimers({ timers, start }: { timers: readonly SlaClock[]; start: string }) {
  const t = useText();
  if (timers.length === 0) return <span className="faint">{t.ticket.noSla}</span>;
  return (
    <>
      {[...new Set(timers.map((clock) => clock.name))].map((name) => (
        <SlaTarget key={name} timers={timers.filter((clock) => clock.name === name)} start={start} />
      ))}
    </>
  );
}

/**
 * Shows the current timer of one SLA target and collapses its earlier ones. An update target restarts after each
 * reply, but every progress bar is measured from `start`, the ticket's creation time.
 */
function SlaTarget({ timers, start }: { timers: readonly SlaClock[]; start: string }) {
  const t = useText();
  const current = timers.findLast(({ state }) => state === 'running' || state === 'paused') ?? timers.at(-1);
  if (current === undefined) return null;
  const earlier = timers.filter((clock) => clock !== current);
  const breachedCount = earlier.filter(({ state }) => state === 'breached').length;
  return (
    <>
      <SlaTimer timer={current} start={start} />
      {earlier.length > 0 && (
        <details className={classes.earlier}>
          <summary>{t.ticket.earlierSlas({ count: earlier.length, breached: breachedCount })}</summary>
          {earlier.map((clock, i) => (
            <SlaTimer key={`${clock.due ?? ''}-${String(i)}`} timer={clock} start={start} />
          ))}
        </details>
      )}
    </>
  );
}

/**
 * One SLA timer with its state, due time, progress bar and expandable explanation. The bar is measured from `start`,
 * the ticket's creation time. A running timer is at risk from four hours before it is due.
 */
function SlaTimer({ timer, start }: { timer: SlaClock; start: string }) {
  const t = useText();
  const now = useNow();
  const [open, { toggle }] = useDisclosure();
  const due = parseInstant(timer.due);
  const atRisk = timer.state === 'running' && due !== null && due.getTime() - now.getTime() < atRiskMs;
  const [baseTone, StateIcon] = appearance[timer.state];
  const tone = atRisk ? 'risk' : baseTone;
  const ended = timer.state === 'met' || timer.state === 'cancelled';
  const fraction = ended || timer.state === 'breached' ? 1 : elapsedFraction(start, timer.due, now);
  return (
    <div className={classes.clock} style={{ ['--tone' as string]: `var(--hf-${tone})` }}>
      <div className={classes.clockHead}>
        <StateIcon size={14} stroke={1.5} color={`var(--hf-${tone})`} aria-hidden />
        <span>{t.term(timer.label)}</span>
        <span className="muted">{t.ticket.clockState[timer.state]}</span>
        <span className={classes.clockWhen}>{due !== null && !ended && <RelativeTime at={timer.due} />}</span>
      </div>
      <div className={classes.bar} aria-hidden>
        <div className={classes.fill} style={{ width: `${String(Math.round(fraction * 100))}%` }} />
      </div>
      {timer.explain !== '' && (
        <button type="button" className={classes.why} aria-expanded={open} onClick={toggle}>
          {t.ticket.why}
        </button>
      )}
      {open && <div className={classes.explained}>{timer.explain}</div>}
    </div>
  );
}
