import { Button } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { api } from '@/bridge/api';
import type { Candidate, KnownError, LinkList, TicketView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { toast, toastError } from '@/state/toasts';
import { KnownErrors } from '@/entities/problem/KnownErrors';
import { useKind, usePathOf } from '@/records/kinds';
import { numberOf, RecordLink } from '@/records/links';
import { useLinking } from '@/records/page/Links';
import classes from './ticket.module.css';

interface ProblemBehindProps {
  ticket: TicketView;
  /** begins a reply with a workaround */
  answer: (workaround: string) => void;
}

const causeIn = ({ links }: LinkList) => links.find((link) => link.as === 'caused_by')?.record;

/**
 * What is behind an incident: a known error that fits, or the way to make a problem of it and of those that are alike. Once it is linked with one, `p` leads
 * there.
 */
export function ProblemBehind({ ticket, answer }: ProblemBehindProps) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = usePathOf();
  const { data } = useQuery(queries.links(ticket.id));
  const cause = data === undefined ? undefined : causeIn(data);
  // The key may be pressed before the links are here.
  const follow = async () => {
    const found = causeIn(await client.ensureQueryData(queries.links(ticket.id)));
    if (found !== undefined) await navigate({ to: pathOf(found) });
  };
  useShortcuts(
    data !== undefined && cause === undefined
      ? []
      : [{ keys: 'p', label: t.problems.toProblem, group: 'ticket', run: () => void follow() }],
  );
  const atWork = ticket.status.phase === 'open' || ticket.status.phase === 'paused';
  if (ticket.kind !== 'incident' || data === undefined || cause !== undefined || !atWork) return null;
  return <NotKnownYet ticket={ticket} answer={answer} />;
}

function NotKnownYet({ ticket, answer }: ProblemBehindProps) {
  const t = useText();
  const may = useKind('problem').detail?.may.create === true;
  const link = useLinking(ticket.id);
  const groups = useQuery({ ...queries.problemCandidates(), enabled: may }).data ?? [];
  const alike = groups.find((group) => group.incidents.some((one) => one.id === ticket.id));
  const make = useMaking(alike?.incidents.map((one) => one.id) ?? [ticket.id]);
  const label = alike === undefined ? t.problems.makeOfOne : t.problems.make;
  useShortcuts(may ? [{ keys: '', label, group: 'ticket', run: () => void make() }] : []);
  const service = ticket.fields.find((field) => field.name === 'service')?.value;
  const isIt = ({ problem }: KnownError) => void link({ as: 'caused_by', to: problem.id });
  return (
    <>
      <KnownErrors
        text={ticket.title}
        service={typeof service === 'string' ? service : ''}
        // Whoever is told the workaround is told of the fix too.
        onUse={(known) => {
          answer(known.text);
          isIt(known);
        }}
        onChoose={isIt}
      />
      {alike !== undefined && <Alike group={alike} id={ticket.id} />}
      {may && (
        <div>
          <Button size="compact-xs" variant={alike === undefined ? 'subtle' : 'default'} onClick={() => void make()}>
            {label}
          </Button>
        </div>
      )}
    </>
  );
}

/** Makes a problem of incidents and goes there. */
function useMaking(incidents: string[]) {
  const t = useText();
  const client = useQueryClient();
  const navigate = useNavigate();
  const pathOf = usePathOf();
  return async () => {
    try {
      const made = await api.createProblem(incidents);
      updateCachedRecord(client, made);
      toast({ tone: 'good', sentence: t.problems.made(made.title) });
      await navigate({ to: pathOf(made) });
    } catch (error) {
      toastError(error);
    }
  };
}

const shownMax = 5;

/** The other incidents that say the same within a day. */
function Alike({ group, id }: { group: Candidate; id: string }) {
  const t = useText();
  const others = group.incidents.filter((one) => one.id !== id);
  return (
    <section aria-label={t.problems.candidates} className={classes.articles}>
      <span className="muted">{t.problems.alike(others.length, group.words.join(' '))}</span>
      <ul>
        {others.slice(0, shownMax).map((one) => (
          <li key={one.id}>
            <span className="num muted">{numberOf(one)}</span>
            <RecordLink record={one} className="ellipsis" />
          </li>
        ))}
      </ul>
    </section>
  );
}
