// These rules repeat those of plan.Forecast in Go for display, because a completed step must release the next one offline.
import type { PhoneEvent, PhoneStep, RecoveryStep, RoleContact, TimelineLine } from '@/bridge/api.gen';

export interface StepProgress extends PhoneStep, Pick<RecoveryStep, 'number' | 'standing' | 'given' | 'toDeputy'> {
  /** The entries that reopening the step would undo. */
  entries: TimelineLine[];
  /** An unassigned step is everybody's. */
  mine: boolean;
}

interface Viewpoint {
  person: string;
  roles: readonly RoleContact[];
  now: number;
}

export const isOpen = ({ standing }: StepProgress): boolean => standing !== 'done' && standing !== 'left_out';

const statusAfter = { done: 'done', skipped: 'left_out', begun: 'begun' } as const;

/** Returns the status of each step of an event. Done takes precedence over skipped, and skipped over begun. */
export function progressOf(event: PhoneEvent, { person, roles, now }: Viewpoint): StepProgress[] {
  const steps = new Map<string, StepProgress>();
  /** When each step stopped holding up its successors, or Infinity while it does. */
  const releasedAt = new Map<string, number>();
  for (const [index, step] of event.steps.entries()) {
    const entries = event.progress.filter((line) => line.step === index + 1);
    const action = (['done', 'skipped', 'begun'] as const).find((what) => entries.some((line) => line.what === what));
    const actedAt = Date.parse(entries.find(({ what }) => what === action)?.at ?? event.declared);
    const readyAt = Math.max(Date.parse(event.declared), ...(step.after ?? []).map((key) => releasedAt.get(key) ?? 0));
    const isRuledOut = (step.onlyIf ?? []).some(({ decision, answer }) => {
      const decided = steps.get(decision);
      return decided !== undefined && !isOpen(decided) && !decided.given.includes(answer);
    });
    let standing: StepProgress['standing'] = readyAt === Infinity ? 'waiting' : 'ready';
    if (action !== undefined) standing = statusAfter[action];
    else if (isRuledOut) standing = 'left_out';
    // The successors of a step that is left out still wait for its predecessors.
    if (standing === 'left_out') releasedAt.set(step.key, Math.max(actedAt, readyAt));
    else releasedAt.set(step.key, standing === 'done' ? actedAt : Infinity);

    const { holder, deputy } = roles.find(({ role }) => role.id === step.role) ?? {};
    const toDeputy = standing === 'ready' && deputy !== undefined && now - readyAt >= event.deputyMinutes * 60_000;
    const assigned = (toDeputy ? [holder, deputy] : [holder ?? deputy]).flatMap((contact) => contact?.person ?? []);
    const people = entries.length > 0 ? entries.flatMap(({ by }) => by ?? []) : assigned;
    const mine = people.length === 0 || people.some(({ id }) => id === person);
    const given = [...new Set(entries.map(({ answer }) => answer).filter(Boolean))];
    steps.set(step.key, { ...step, number: index + 1, standing, entries, given, toDeputy, mine });
  }
  return [...steps.values()];
}

/** Returns the steps to act on: decisions with conflicting answers, and the person's own steps that are ready or begun. */
export const currentSteps = (steps: readonly StepProgress[]): StepProgress[] =>
  steps.filter(
    ({ given, mine, standing }) => given.length > 1 || (mine && (standing === 'ready' || standing === 'begun')),
  );
