import { Checkbox } from '@mantine/core';
import { useText } from '@/state/language';
import { CommitInput } from './CommitInput';
import { type Mapping, type UpdateValue, withValue } from './formValue';
import classes from './sla.module.css';

/** Edits the sign-in policy of desktops: whether all need a PIN, the idle time, and the minimum length. */
export function SignInForm({ value, change }: { value: Mapping; change: UpdateValue }) {
  const t = useText();
  const set = (name: string, next: unknown) => {
    change((current) => withValue(current, name, next));
  };
  const numberInput = (name: string, label: string, fallback: number) => {
    const stored = value[name];
    return (
      <CommitInput
        label={label}
        visible
        value={typeof stored === 'number' ? String(stored) : ''}
        placeholder={String(fallback)}
        error={t.signIn.policy.notANumber}
        commit={(text) => {
          if (!/^\d{0,4}$/.test(text)) return false;
          set(name, text === '' ? '' : Number(text));
          return true;
        }}
      />
    );
  };
  return (
    <section className={classes.section} aria-label={t.configTopics.signIn}>
      <h3 className={classes.title}>{t.configTopics.signIn}</h3>
      <Checkbox
        size="xs"
        label={t.signIn.policy.required}
        description={t.signIn.policy.requiredHint}
        checked={value['required'] === true}
        onChange={(event) => {
          set('required', event.currentTarget.checked);
        }}
      />
      <div className={classes.pair}>
        {numberInput('idle_minutes', t.signIn.policy.idleMinutes, 10)}
        {numberInput('min_length', t.signIn.policy.minLength, 6)}
      </div>
    </section>
  );
}
