import { Button } from '@mantine/core';
import { IconZoomQuestion } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { Candidate } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { Ago } from '@/ui/RelativeTime';
import { usePathOf } from '@/records/kinds';
import { numberOf, RecordLink } from '@/records/links';
import { StatusMark } from '@/ui/badges';
import { Page } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import classes from './problem.module.css';

const knownErrors = { view: 'all', filter: ['known_error:yes'] };

/** The ways from the list of problems to the known errors, ended or not, and to what may become a problem, where there is something. */
export function BesideProblems() {
  const t = useText();
  const { data = [] } = useQuery(queries.problemCandidates());
  return (
    <>
      {data.length > 0 && (
        <Link to="/problems/similar" className="muted">
          {t.problems.candidatesCount(data.length)}
        </Link>
      )}
      <Link to="/problems" search={knownErrors} className="muted">
        {t.problems.known}
      </Link>
    </>
  );
}

/** Groups of similar incidents behind which a problem is likely. */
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
                <Group key={group.incidents[0]?.id} group={group} />
              ))}
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

function Group({ group }: { group: Candidate }) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = usePathOf();
  const [busy, setBusy] = useState(false);
  const title = t.problems.group(group.incidents.length, group.service?.title ?? '', group.words.join(' '));
  const make = async () => {
    setBusy(true);
    try {
      const made = await api.createProblem(group.incidents.map((incident) => incident.id));
      updateCachedRecord(client, made);
      toast({ tone: 'good', sentence: t.problems.made(made.title) });
      await navigate({ to: pathOf(made) });
    } catch (error) {
      toastError(error);
      setBusy(false);
    }
  };
  return (
    <section className={classes.group} aria-label={title}>
      <div className={classes.head}>
        <h2>{title}</h2>
        <span className="faint">
          <Ago at={group.to} />
        </span>
        <Button size="compact-sm" loading={busy} onClick={() => void make()}>
          {t.problems.make}
        </Button>
      </div>
      <ul className={classes.lines}>
        {group.incidents.map((incident) => (
          <li key={incident.id}>
            <span className="num muted">{numberOf(incident)}</span>
            <RecordLink record={incident} className="ellipsis" />
            {incident.status !== undefined && (
              <StatusMark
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
