import type { ReactNode } from 'react';
import type { CourseStep } from '@/bridge/api.gen';
import { minutesText } from '@/lib/time';
import { useText } from '@/state/language';
import classes from './plan.module.css';

interface ChartProps {
  course: { steps: readonly CourseStep[]; rto: number };
  /** minutes since the start, while it runs */
  now?: number | undefined;
  marks?: (step: CourseStep) => ReactNode;
  below: (step: CourseStep) => ReactNode;
  onChoose: (step: CourseStep) => void;
}

/** An objective that lies further away than so many times the plan would squeeze its bars. */
const objectiveReach = 2;

/** The steps as bars along the time. All that the bars show stands in words beside them. */
export function Chart({ course: { steps, rto }, now, marks, below, onChoose }: ChartProps) {
  const t = useText();
  const end = Math.max(1, ...steps.map((step) => step.end));
  const span = rto <= end * objectiveReach ? Math.max(end, rto) : end;
  const share = (minutes: number) => `${String((100 * Math.min(Math.max(minutes, 0), span)) / span)}%`;
  const facts = (step: CourseStep) => [
    step.people.map((one) => one.title).join(', ') || step.role?.role.title,
    minutesText(step.standing === 'done' ? step.end - step.begin : step.minutes),
    step.after.length > 0 && t.plans.after(step.after.join(', ')),
    step.answers.length > 0 && [t.plans.decision, step.given.join(' / ')].filter(Boolean).join(': '),
    step.onlyIf.length > 0 && t.plans.onlyIf(step.onlyIf.join(', ')),
    step.from,
    isOpen(step) && (step.slack === 0 ? t.plans.critical : t.plans.slack(minutesText(step.slack))),
  ];
  if (steps.length === 0) return null;
  return (
    <>
      <div className={classes.axis} aria-hidden>
        <span className={classes.facts}>
          <span>0</span>
          <span>{minutesText(span)}</span>
        </span>
      </div>
      <ol className={classes.chart}>
        {steps.map((step) => (
          <li key={step.key}>
            <button
              type="button"
              className={classes.row}
              onClick={() => {
                onChoose(step);
              }}
            >
              <span className="num muted">{step.number}</span>
              <span className={classes.words}>
                {step.title}
                <span className={classes.facts}>
                  {marks?.(step)}
                  {facts(step).filter(Boolean).join(' · ')}
                </span>
              </span>
              <span className={classes.track} title={`${minutesText(step.begin)} – ${minutesText(step.end)}`}>
                <span
                  className={classes.bar}
                  data-critical={step.slack === 0}
                  data-standing={step.standing}
                  style={{ left: share(step.begin), width: share(step.end - step.begin) }}
                />
                {rto > 0 && rto <= span && <span className={classes.objective} style={{ left: share(rto) }} />}
                {now !== undefined && <span className={classes.now} style={{ left: share(now) }} />}
              </span>
            </button>
            {below(step)}
          </li>
        ))}
      </ol>
      <div className={classes.facts}>{t.plans.legend}</div>
    </>
  );
}

export const isOpen = ({ standing }: CourseStep): boolean => standing !== 'done' && standing !== 'left_out';
