import { type Ref, useMemo } from 'react';
import type { ImpactNode, ImpactView } from '@/bridge/api.gen';
import { truncateToWidth } from '@/lib/textWidth';
import { useText } from '@/state/language';
import { openWorkTone } from '@/records/dependencies/OpenWorkBadge';
import { useKind } from '@/records/kinds';
import { numberOf, RecordLink } from '@/records/links';
import { RecordIcon } from '@/records/RecordIcon';
import { fontText } from '@/ui/tokens';
import { Edges } from './Edges';
import { condenseGraph, type GraphBox } from './nodeGroups';
import classes from './impact.module.css';
import { layOutGraph, backEdgeOffset } from './layout';

/** The number of boxes beyond which the graph is no longer readable. */
const maxBoxes = 60;
const sizes = { boxWidth: 208, gap: 104, rowGap: 12 };
const [boxHeight, lineHeight, edgeRoom] = [48, 18, 48];
/** The maximum text widths in a box, in pixels. They allow for bold text being wider than estimated. */
const [maxTitleWidth, maxSubtitleWidth, maxWorkWidth] = [176, 170, 184];
/** The smallest scale at which the graph is drawn to fit beside the sidebar. Below that it scrolls. */
const minScale = 0.85;

const heightOf = ({ nodes: [node], hidden }: GraphBox) =>
  boxHeight + (node.workCount > 0 ? lineHeight : 0) + (hidden > 0 ? lineHeight : 0);

interface ImpactGraphProps {
  graph: ImpactView;
  label: string;
  /** The ids of the groups of similar records that the user has expanded. */
  opened: ReadonlySet<string>;
  open: (crowd: string) => void;
  svgRef: Ref<SVGSVGElement>;
}

/**
 * Lays out and draws the dependency map as SVG, condensing a large graph into group boxes. `opened` holds the ids of
 * the expanded groups, and `open` is called to expand another. Colours are CSS variables, so that the export can
 * replace them with print colours.
 */
export function ImpactGraph({ graph, label, opened, open, svgRef }: ImpactGraphProps) {
  const { boxes, lines, plan } = useMemo(() => {
    const { boxes, lines } = condenseGraph(graph, maxBoxes, opened);
    const isFirmById = new Map(boxes.map((box) => [box.id, !box.nodes[0].loose]));
    const plan = layOutGraph(
      boxes.map((box) => ({ id: box.id, height: heightOf(box) })),
      lines.map((line) => ({
        from: line.from,
        to: line.to,
        unconstrained: line.circle || (line.loose && isFirmById.get(line.to) === true),
      })),
      sizes,
    );
    return { boxes, lines, plan };
  }, [graph, opened]);
  const width = plan.width + edgeRoom;
  return (
    <svg
      ref={svgRef}
      xmlns="http://www.w3.org/2000/svg"
      role="group"
      aria-label={label}
      className={classes.picture}
      width={width}
      style={{ minWidth: width * minScale }}
      viewBox={`${String(-backEdgeOffset - 2)} -2 ${String(width)} ${String(plan.height + 4)}`}
      fontFamily={fontText}
      fontSize={13}
    >
      <Edges lines={lines} plan={plan} />
      {boxes.map((box) => {
        const place = plan.positions.get(box.id);
        return (
          <g
            key={box.id}
            transform={`translate(${String(place?.x ?? 0)} ${String(place?.y ?? 0)})`}
            opacity={box.nodes[0].loose ? 0.85 : 1}
          >
            {box.nodes.length > 1 ? (
              <GroupBox
                box={box}
                open={() => {
                  open(box.id);
                }}
              />
            ) : (
              <RecordBox box={box} />
            )}
          </g>
        );
      })}
    </svg>
  );
}

/** The outline of a box: coloured for open work, filled for the starting record, and dashed for a loose dependency. */
function BoxFrame({ node, height }: { node: ImpactNode; height: number }) {
  const stroke =
    node.workCount > 0
      ? `var(--hf-${openWorkTone(node)})`
      : node.steps === 0
        ? 'var(--hf-accent)'
        : 'var(--hf-lineStrong)';
  return (
    <rect
      width={sizes.boxWidth}
      height={height}
      rx={6}
      fill={node.steps === 0 ? 'var(--hf-accentSoft)' : 'var(--hf-raised)'}
      stroke={stroke}
      strokeWidth={node.steps === 0 || node.workCount > 0 ? 1.75 : 1}
      {...(node.loose ? { strokeDasharray: '4 4' } : {})}
    />
  );
}

/** Returns a function that names a node's type: its asset class, or else its kind. */
export function useNodeTypeLabel(): (node: ImpactNode) => string {
  const t = useText();
  const assets = useKind('asset');
  const services = useKind('service');
  const labels = assets.detail?.fields.find((field) => field.name === 'class')?.choices ?? [];
  return ({ record, class: key }) => {
    const found = labels.find((choice) => choice.key === key);
    if (found !== undefined) return t.term(found.label);
    return (record.kind === 'service' ? services : assets).texts(t).singular;
  };
}

function NodeTypeIcon({ node }: { node: ImpactNode }) {
  const { icon, kind } = node.record;
  return <RecordIcon name={icon} kind={kind} x={10} y={26} size={14} color="var(--hf-muted)" stroke={1.75} />;
}

/** The box of one record in the dependency map. It links to the record and to its first open work item, and counts hidden dependants. */
function RecordBox({ box }: { box: GraphBox }) {
  const t = useText();
  const typeLabel = useNodeTypeLabel();
  const [node] = box.nodes;
  const [first] = node.work;
  const fullSubtitle = [typeLabel(node), numberOf(node.record)].filter((word) => word !== '').join(' · ');
  const subtitle =
    truncateToWidth(fullSubtitle, maxSubtitleWidth, 12) === fullSubtitle ? fullSubtitle : typeLabel(node);
  return (
    <>
      <RecordLink record={node.record} className={classes.box ?? ''}>
        <title>{[node.record.title, fullSubtitle, node.loose ? t.impact.loose : ''].filter(Boolean).join('\n')}</title>
        <BoxFrame node={node} height={heightOf(box)} />
        <text x={10} y={18} fill="var(--hf-text)" fontWeight={600}>
          {truncateToWidth(node.record.title, maxTitleWidth)}
        </text>
        <NodeTypeIcon node={node} />
        <text x={30} y={37} fill="var(--hf-muted)" fontSize={12}>
          {truncateToWidth(subtitle, maxSubtitleWidth, 12)}
        </text>
      </RecordLink>
      {first !== undefined && (
        <RecordLink record={first} className={classes.box ?? ''}>
          <title>{`${t.impact.openWork({ count: node.workCount })}\n${node.work.map((ticket) => `${numberOf(ticket)} ${ticket.title}`).join('\n')}`}</title>
          <rect
            x={4}
            y={boxHeight - 3}
            width={sizes.boxWidth - 8}
            height={lineHeight}
            rx={4}
            fill={`var(--hf-${openWorkTone(node)}Soft)`}
          />
          <text x={10} y={boxHeight + 10} fill={`var(--hf-${openWorkTone(node)})`} fontSize={12}>
            {truncateToWidth(
              node.workCount > 1 ? t.impact.openWork({ count: node.workCount }) : `${numberOf(first)} ${first.title}`,
              maxWorkWidth,
              12,
            )}
          </text>
        </RecordLink>
      )}
      {box.hidden > 0 && (
        <text x={10} y={heightOf(box) - 8} fill="var(--hf-muted)" fontSize={12}>
          {t.impact.more({ count: box.hidden })}
        </text>
      )}
    </>
  );
}

/** A box for several records of one type with the same dependencies. Activating it shows them individually. */
function GroupBox({ box, open }: { box: GraphBox; open: () => void }) {
  const t = useText();
  const typeLabel = useNodeTypeLabel();
  const [node] = box.nodes;
  const names = box.nodes.map((member) => member.record.title);
  const title = truncateToWidth(t.impact.group({ count: box.nodes.length, type: typeLabel(node) }), maxTitleWidth);
  const subtitle = truncateToWidth(names.join(', '), maxSubtitleWidth, 12);
  return (
    <g
      role="button"
      tabIndex={0}
      className={classes.box}
      aria-label={`${t.impact.expandGroup({ count: box.nodes.length })}: ${title} ${subtitle}`}
      onClick={open}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        open();
      }}
    >
      <title>{t.impact.expandGroup({ count: box.nodes.length })}</title>
      <BoxFrame node={node} height={heightOf(box)} />
      <text x={10} y={18} fill="var(--hf-text)" fontWeight={600}>
        {title}
      </text>
      <NodeTypeIcon node={node} />
      <text x={30} y={37} fill="var(--hf-muted)" fontSize={12}>
        {subtitle}
      </text>
    </g>
  );
}
