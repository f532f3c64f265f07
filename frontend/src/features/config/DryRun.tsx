import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { api } from '@/bridge/api';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { RelativeTime } from '@/ui/RelativeTime';
import { useRecordPath } from '@/records/kinds';
import { Table } from '@/ui/Table';
import classes from './sla.module.css';

/**
 * Shows how many local records an automation rule would have matched, with examples, and changes nothing. It runs only on request, because
 * it reads their histories. If the run skipped some records, a second button checks them all.
 */
export function DryRun({ path, text, invalid }: { path: string; text: string; invalid: boolean }) {
  const t = useText();
  const pathOf = useRecordPath();
  const run = useAction((all: boolean) => api.dryRunAutomation({ path, text, all }));
  const result = run.data;
  return (
    <section className={classes.section} aria-label={t.automation.dryRun}>
      <h3 className={classes.title}>{t.automation.dryRun}</h3>
      <p className={classes.hint}>{invalid ? t.sla.effectsUnavailable : t.automation.dryRunHint}</p>
      <div className={classes.actions}>
        <Button
          size="compact-xs"
          variant="default"
          disabled={invalid}
          loading={run.isPending}
          onClick={() => {
            run.mutate(false);
          }}
        >
          {t.automation.startDryRun}
        </Button>
        {result !== undefined && result.left > 0 && (
          <Button
            size="compact-xs"
            variant="default"
            disabled={invalid}
            onClick={() => {
              run.mutate(true);
            }}
          >
            {t.sla.checkAll({ count: result.records + result.left })}
          </Button>
        )}
      </div>
      {result !== undefined && (
        <p role="status">
          {t.automation.matches({ matched: result.met, total: result.records })}{' '}
          {result.left > 0 && t.automation.untested({ count: result.left })}
        </p>
      )}
      {result !== undefined && result.examples.length > 0 && (
        <Table
          variant="plain"
          columns={[]}
          rows={result.examples.map((example) => ({
            key: example.id,
            cells: [
              <Link to={pathOf(example)}>
                <span className="faint">{example.number}</span> {example.title}
              </Link>,
              example.times > 1 && t.automation.times({ count: example.times }),
              <RelativeTime at={example.at} />,
            ],
          }))}
        />
      )}
    </section>
  );
}
