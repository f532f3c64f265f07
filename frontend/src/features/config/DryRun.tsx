import { Button } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { api } from '@/bridge/api';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { Ago } from '@/ui/RelativeTime';
import { usePathOf } from '@/records/kinds';
import classes from './sla.module.css';

/** What a rule would have done to the records that are here. It is asked for, because it reads their histories. */
export function Rehearsal({ path, text, wrong }: { path: string; text: string; wrong: boolean }) {
  const t = useText();
  const pathOf = usePathOf();
  const run = useMutation({
    mutationFn: (all: boolean) => api.dryRunAutomation({ path, text, all }),
    onError: toastError,
  });
  const seen = run.data;
  return (
    <section className={classes.section} aria-label={t.automation.rehearsal}>
      <h3 className={classes.title}>{t.automation.rehearsal}</h3>
      <p className={classes.hint}>{wrong ? t.levels.effectsWrong : t.automation.rehearsalHint}</p>
      <div className={classes.actions}>
        <Button
          size="compact-xs"
          variant="default"
          disabled={wrong}
          loading={run.isPending}
          onClick={() => {
            run.mutate(false);
          }}
        >
          {t.automation.rehearse}
        </Button>
        {seen !== undefined && seen.left > 0 && (
          <Button
            size="compact-xs"
            variant="default"
            disabled={wrong}
            onClick={() => {
              run.mutate(true);
            }}
          >
            {t.levels.lookAtAll(seen.records + seen.left)}
          </Button>
        )}
      </div>
      {seen !== undefined && (
        <p role="status">
          {t.automation.met(seen.met, seen.records)} {seen.left > 0 && t.automation.left(seen.left)}
        </p>
      )}
      {seen !== undefined && seen.examples.length > 0 && (
        <table className={classes.table}>
          <tbody>
            {seen.examples.map((one) => (
              <tr key={one.id}>
                <td>
                  <Link to={pathOf(one)}>
                    <span className="faint">{one.number}</span> {one.title}
                  </Link>
                </td>
                <td>{one.times > 1 && t.automation.times(one.times)}</td>
                <td>
                  <Ago at={one.at} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </section>
  );
}
