import { IconAlertTriangle, IconCircleCheck, IconCircleMinus, IconHelpCircle } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import type { HealthCheck, HealthReport } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';
import { Section } from '@/ui/page';
import { RelativeTime } from '@/ui/RelativeTime';
import { Loaded } from '@/ui/states';
import classes from './clusterHealth.module.css';
import { HealthProblems } from './HealthProblems';
import { nodeHealthQuery } from './healthReport';
import { MetricsToken } from './MetricsToken';

/** Shows the health of the cluster and of each node as this device last heard of it, and manages the metrics token. */
export function NodeHealth() {
  const t = useText();
  const query = useQuery(nodeHealthQuery);
  return (
    <Loaded query={query}>
      {(report) => (
        <>
          <HealthProblems report={report} />
          <Section title={t.nodeHealth.nodes} hint={t.nodeHealth.hint}>
            <NodeTable report={report} />
          </Section>
          <Section title={t.nodeHealth.cluster}>
            <dl className={classes.facts}>
              {report.checks.map((check) => (
                <div key={check.name} className={classes.fact}>
                  <dt>{check.label}</dt>
                  <dd>
                    <Result check={check} />
                  </dd>
                </div>
              ))}
            </dl>
          </Section>
          <MetricsToken exists={report.hasToken} />
        </>
      )}
    </Loaded>
  );
}

/** Compares the nodes, with a column for each node and a row for each check. */
function NodeTable({ report: { nodes } }: { report: HealthReport }) {
  const t = useText();
  return (
    <table className={`${classes.table ?? ''} ${classes.comparison ?? ''}`} aria-label={t.nodeHealth.nodes}>
      <thead>
        <tr>
          <th scope="col">{t.nodeHealth.check}</th>
          {nodes.map(({ id, name, leader }) => (
            <th key={id} scope="col">
              {leader ? t.nodeHealth.leader({ name }) : name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {nodes[0]?.checks.map(({ name, label }, row) => (
          <tr key={name}>
            <th scope="row">{label}</th>
            {nodes.map(({ id, checks }) => (
              <td key={id}>{checks[row] !== undefined && <Result check={checks[row]} />}</td>
            ))}
          </tr>
        ))}
        <tr>
          <th scope="row">{t.nodeHealth.version}</th>
          {nodes.map(({ id, version }) => (
            <td key={id}>{version}</td>
          ))}
        </tr>
        <tr>
          <th scope="row">{t.nodeHealth.lastReport}</th>
          {nodes.map(({ id, reportedAt }) => (
            <td key={id}>{reportedAt === undefined ? t.nodeHealth.never : <RelativeTime at={reportedAt} timed />}</td>
          ))}
        </tr>
      </tbody>
    </table>
  );
}

/** Shows what a check has measured. */
function Result({ check: { state, value, unused } }: { check: HealthCheck }) {
  const t = useText();
  if (state === 'failing')
    return <ToneBadge tone="bad" icon={IconAlertTriangle} label={t.nodeHealth.failing({ value })} wrap />;
  if (state === 'unknown') return <ToneBadge tone="idle" icon={IconHelpCircle} label={value} wrap />;
  if (unused === true) return <ToneBadge tone="idle" icon={IconCircleMinus} label={value} wrap />;
  return <ToneBadge tone="good" icon={IconCircleCheck} label={value} wrap />;
}
