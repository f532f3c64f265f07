import { Button } from '@mantine/core';
import { IconZoomQuestion } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import { api } from '@/bridge/api';
import type { ProblemCandidate } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { RelativeTime } from '@/ui/RelativeTime';
import { useRecordPath } from '@/records/kinds';
import { numberOf, RecordLink } from '@/records/links';
import { StatusBadge } from '@/ui/badges';
import { Page } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import classes from './problem.module.css';

const knownErrors = { view: 'all', filter: ['known_error:yes'] };

/** The links beside the problem list: to all known errors, open or closed, and to the problem candidates if there are any. */
export function ProblemListLinks() {
  const t = useText();
  const { data = [] } = useQuery(queries.problemCandidates());
  return (
    <>
      {data.length > 0 && (
        <Link to="/problems/similar" className="muted">
          {t.problems.candidatesCount({ count: data.length })}
        </Link>
      )}
      <Link to="/problems" search={knownErrors} className="muted">
        {t.problems.known}
      </Link>
    </>
  );
}

/** Lists groups of similar incidents that probably have a common cause. */
export function CandidatesScreen() {
  const t = useText();
  const query = useQuery(queries.problemCandidates());
  return (
    <Page title={t.problems.candidates} narrow>
      <Loaded query={query}>
        {(groups) =>
          groups.length === 0 ? (
            <Empty icon={IconZoomQuestion} title={t.problems.noCandidates} hint={t.problems.noCandidatesHint} />
          ) : (
            <>
              <p className="muted">{t.problems.candidatesHint}</p>
              {groups.map((group) => (
                <CandidateGroup key={group.incidents[0]?.id} group={group} />
              ))}
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

/** Lists one group of similar incidents, with a button that creates a problem from them and opens it. */
function CandidateGroup({ group }: { group: ProblemCandidate }) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const title = [
    t.problems.incidentCount({ count: group.incidents.length }),
    group.service?.title ?? '',
    group.words.length === 0 ? '' : t.problems.keywords({ words: group.words.join(', ') }),
  ]
    .filter((part) => part !== '')
    .join(' · ');
  const createProblem = useAction(async () => {
    const problem = await api.createProblem(group.incidents.map((incident) => incident.id));
    updateCachedRecord(client, problem);
    toast({ tone: 'good', message: t.problems.created({ title: problem.title }) });
    await navigate({ to: pathOf(problem) });
  });
  return (
    <section className={classes.group} aria-label={title}>
      <div className={classes.head}>
        <h2>{title}</h2>
        <span className="faint">
          <RelativeTime at={group.to} />
        </span>
        <Button size="compact-sm" loading={createProblem.isPending} onClick={createProblem.run}>
          {t.problems.create}
        </Button>
      </div>
      <ul className={classes.lines}>
        {group.incidents.map((incident) => (
          <li key={incident.id}>
            <span className="num muted">{numberOf(incident)}</span>
            <RecordLink record={incident} className="ellipsis" />
            {incident.status !== undefined && (
              <StatusBadge
                status={incident.status}
                label={incident.statusLabel ?? incident.status}
                phase={incident.statusPhase ?? ''}
              />
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
