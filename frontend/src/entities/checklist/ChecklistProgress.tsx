import { Progress } from '@mantine/core';
import { useText } from '@/state/language';
import type { Choices } from './choices';
import { type SiteFacts, statusOf, steps } from './steps';

/** Shows how many steps of the setup checklist are done, and which one is next. */
export function ChecklistProgress({ facts, choices }: { facts: SiteFacts; choices: Choices }) {
  const t = useText();
  const done = steps.filter((step) => statusOf(step, facts, choices) === 'done').length;
  const open = steps.filter((step) => statusOf(step, facts, choices) === 'open');
  const counts = { done, total: steps.length };
  return (
    <div>
      <div className="muted">
        {open[0] === undefined
          ? t.checklist.finished(counts)
          : t.checklist.progress({ ...counts, next: t.checklist.steps[open[0]].title })}
      </div>
      <Progress mt={6} size="sm" value={(100 * done) / steps.length} aria-label={t.checklist.title} />
    </div>
  );
}
