import { errorMessage } from '@/lib/i18n';
import { useText } from '@/state/language';
import { describeError } from '@/state/toasts';
import classes from './signIn.module.css';

/** Shows why a sign-in or a new PIN was refused. It shows nothing for null. */
export function SignInError({ error }: { error: Error | null }) {
  const t = useText();
  if (error === null) return null;
  const { code, message } = describeError(error);
  return (
    <div role="alert" className={classes.problem}>
      {errorMessage(t, code, message) || t.errors.unknown}
    </div>
  );
}
