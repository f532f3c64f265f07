import { errorMessage } from '@/lib/i18n';
import { useText } from '@/state/language';
import { type Failure } from '@/ui/Form';
import classes from './setup.module.css';

/** Shows a setup error. `messageOverrides` replaces, by error code, backend messages that are written for the command line. */
export function SetupError({
  problem,
  messageOverrides = {},
}: {
  problem: Failure | null;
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
