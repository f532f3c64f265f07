import { IconSitemap } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ImpactNode, ImpactView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { RecordLink } from '../links';
import { Section } from '@/ui/page';
import { RecordIcon } from '../RecordIcon';
import classes from './dependencies.module.css';
import { OpenWorkBadge } from './OpenWorkBadge';

const shownMax = 8;

/** Shows a record's nearest dependencies, dependents and affected users, with a link to the dependency map. */
export function DependencySummary({ id, kind }: { id: string; kind?: string }) {
  const t = useText();
  const needs = useQuery(queries.impact(id, { direction: 'needs', depth: 20, limit: shownMax * 4 })).data;
  const breaks = useQuery(queries.impact(id, { direction: 'breaks', depth: 20, limit: 200 })).data;
  if (needs === undefined || breaks === undefined) return null;
  // An asset without dependants affects only its user, whom its page names already.
  if (needs.total === 0 && breaks.total === 0 && (breaks.peopleCount === 0 || kind === 'asset')) return null;
  const { dependents, connections } = splitConnections(breaks, id);
  return (
    <Section
      title={t.impact.dependencies}
      action={
        <Link to="/impact/$id" params={{ id }} className={classes.whole}>
          <IconSitemap size={15} stroke={1.5} aria-hidden /> {t.impact.map}
        </Link>
      }
    >
      <div className={classes.sides}>
        <DependencyList title={t.impact.needs} graph={needs} none={t.impact.noDependencies} />
        <DependencyList title={t.impact.breaks} graph={dependents} none={t.impact.noDependents} />
        {connections.total > 0 && <DependencyList title={t.impact.connected} graph={connections} />}
        {breaks.peopleCount > 0 && (
          <div role="group" aria-label={t.impact.people}>
            <h3>
              {t.impact.people} <span className="muted num">({breaks.peopleCount})</span>
            </h3>
            <ul>
              {breaks.people.slice(0, shownMax).map((person) => (
                <li key={person.id}>
                  <RecordLink record={person} className="ellipsis" />
                </li>
              ))}
              {breaks.peopleCount > shownMax && (
                <li className="faint">{t.impact.more({ count: breaks.peopleCount - shownMax })}</li>
              )}
            </ul>
          </div>
        )}
      </div>
    </Section>
  );
}

/** Separates the records that are merely connected to a record from those that require it. */
function splitConnections(graph: ImpactView, id: string) {
  const neighbours = new Set(
    graph.edges.filter((edge) => edge.from === id && edge.as === 'connected_to').map((edge) => edge.to),
  );
  const nodes = graph.nodes.filter((node) => node.loose && neighbours.has(node.record.id));
  return {
    connections: { ...graph, nodes, total: nodes.length },
    dependents: {
      ...graph,
      nodes: graph.nodes.filter((node) => !nodes.includes(node)),
      total: graph.total - nodes.length,
    },
  };
}

/** Sorts services first, because users notice them, and then by distance. */
const compareByVisibility = (a: ImpactNode, b: ImpactNode) =>
  Number(b.record.kind === 'service') - Number(a.record.kind === 'service') || a.steps - b.steps;

/** Lists the first eight records of a dependency graph and counts the rest. Among dependents, services come first. */
function DependencyList({ title, graph, none }: { title: string; graph: ImpactView; none?: string }) {
  const t = useText();
  const reached = graph.nodes.filter((node) => node.steps > 0);
  const shown = (graph.direction === 'breaks' ? reached.sort(compareByVisibility) : reached).slice(0, shownMax);
  return (
    <div role="group" aria-label={title}>
      <h3>
        {title} {graph.total > 0 && <span className="muted num">({graph.total})</span>}
      </h3>
      {shown.length === 0 ? (
        <p className="faint">{none}</p>
      ) : (
        <ul>
          {shown.map((node) => (
            <DependencyRow key={node.record.id} node={node} />
          ))}
          {graph.total > shown.length && (
            <li className="faint">{t.impact.more({ count: graph.total - shown.length })}</li>
          )}
        </ul>
      )}
    </div>
  );
}

/** Links to one record of a dependency graph, with a badge for its open work. */
function DependencyRow({ node }: { node: ImpactNode }) {
  const { record, workCount } = node;
  return (
    <li>
      <RecordIcon name={record.icon} kind={record.kind} size={15} />
      <RecordLink record={record} className="ellipsis" />
      {workCount > 0 && <OpenWorkBadge node={node} />}
    </li>
  );
}
