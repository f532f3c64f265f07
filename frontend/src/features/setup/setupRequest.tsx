import { useState } from 'react';
import type { Setup } from '@/bridge/api.gen';
import { errorMessage } from '@/lib/i18n';
import { useText } from '@/state/language';
import { describeError } from '@/state/toasts';
import classes from './setup.module.css';

export interface Problem {
  message: string;
  code: string;
}

/**
 * Returns `run`, which sends one setup request at a time, such as creating or joining a site, and passes the resulting setup state to
 * `onReady`. It also returns whether a request is in progress and the last error.
 */
export function useSetupRequest(onReady: (setup: Setup) => void): {
  busy: boolean;
  problem: Problem | null;
  run: (step: () => Promise<Setup>) => void;
  /** Clears the error, for when the user starts to correct the input. */
  clearError: () => void;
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
  return { busy, problem, run, clearError: forget };
}

/** Shows a setup error. `messageOverrides` replaces, by error code, backend messages that are written for the command line. */
export function SetupError({
  problem,
  messageOverrides = {},
}: {
  problem: Problem | null;
  messageOverrides?: Readonly<Record<string, string>>;
}) {
  const t = useText();
  if (problem === null) return null;
  const fallback = problem.code === 'unreachable' ? t.errors.unreachable : t.errors.unknown;
  const message = problem.message === '' ? fallback : errorMessage(t, problem.code, problem.message);
  const isTypingMistake = problem.code === 'passphrase_wrong';
  return (
    <div role="alert" className={classes.problem}>
      {messageOverrides[problem.code] ?? message}{' '}
      {!isTypingMistake && <span className={classes.code}>{t.errors.code({ code: problem.code })}</span>}
    </div>
  );
}
