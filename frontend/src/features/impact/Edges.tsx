import { lookUp } from '@/lib/i18n';
import { useText } from '@/state/language';
import type { CondensedGraph } from './nodeGroups';
import type { GraphLayout } from './layout';

const edgeColour = (isCycle: boolean) => (isCycle ? 'var(--hf-risk)' : 'var(--hf-lineStrong)');
const arrowheadId = (isCycle: boolean) => (isCycle ? 'impact-circle' : 'impact-arrow');

/**
 * Draws the edges of the dependency map as labelled arrows, dashed for loose links and highlighted if they form a cycle. Each label reads
 * in the direction of its arrow: "server hosts machine".
 */
export function Edges({ lines, plan }: { lines: CondensedGraph['lines']; plan: GraphLayout }) {
  const t = useText();
  return (
    <>
      <defs>
        {[false, true].map((isCycle) => (
          <marker
            key={arrowheadId(isCycle)}
            id={arrowheadId(isCycle)}
            markerUnits="userSpaceOnUse"
            markerWidth={8}
            markerHeight={8}
            refX={8}
            refY={4}
          >
            <path d="M 0 0 L 8 4 L 0 8 Z" fill={edgeColour(isCycle)} />
          </marker>
        ))}
      </defs>
      {lines.map((line, i) => (
        <path
          key={`${line.from}>${line.to}`}
          d={plan.paths[i]}
          fill="none"
          stroke={edgeColour(line.circle)}
          strokeWidth={1.25}
          markerEnd={`url(#${arrowheadId(line.circle)})`}
          {...(line.loose ? { strokeDasharray: '4 4' } : {})}
        />
      ))}
      <g
        fontSize={10.5}
        textAnchor="middle"
        stroke="var(--hf-canvas)"
        strokeWidth={4}
        strokeLinejoin="round"
        paintOrder="stroke"
      >
        {lines.map((line, i) => (
          <text
            key={`${line.from}>${line.to}`}
            {...plan.labels[i]}
            dy={-6}
            fill={line.circle ? 'var(--hf-risk)' : 'var(--hf-muted)'}
          >
            {lookUp(t.links.meanings, line.as) ?? t.term(line.label)}
            {line.circle && ` (${t.impact.circle})`}
          </text>
        ))}
      </g>
    </>
  );
}
