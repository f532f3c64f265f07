import { useState } from 'react';
import type { Setup } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { describeError } from '@/state/toasts';
import classes from './setup.module.css';

export interface Problem {
  sentence: string;
  code: string;
}

/** Runs a step of the first run: busy while it lasts, with what went wrong in words. */
export function useStep(onReady: (setup: Setup) => void): {
  busy: boolean;
  problem: Problem | null;
  run: (step: () => Promise<Setup>) => void;
  /** what was wrong is about to be put right */
  forget: () => void;
} {
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<Problem | null>(null);
  const forget = () => {
    setProblem(null);
  };
  const run = (step: () => Promise<Setup>) => {
    if (busy) return;
    setBusy(true);
    forget();
    step()
      .then(onReady, (error: unknown) => {
        setProblem(describeError(error));
      })
      .finally(() => {
        setBusy(false);
      });
  };
  return { busy, problem, run, forget };
}

/** What went wrong; `instead` says it where the program speaks to people at a command line. */
export function StepProblem({
  problem,
  instead = {},
}: {
  problem: Problem | null;
  instead?: Readonly<Record<string, string>>;
}) {
  const t = useText();
  if (problem === null) return null;
  const fallback = problem.code === 'unreachable' ? t.errors.unreachable : t.errors.unknown;
  const said = problem.sentence === '' ? fallback : t.errors.said(problem.code, problem.sentence);
  return (
    <div role="alert" className={classes.problem}>
      {instead[problem.code] ?? said} <span className={classes.code}>{t.errors.code(problem.code)}</span>
    </div>
  );
}
