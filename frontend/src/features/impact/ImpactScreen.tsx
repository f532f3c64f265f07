import { Button } from '@mantine/core';
import { IconDownload, IconPrinter, IconSitemap } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useRef, useState } from 'react';
import type { ImpactView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { printPage, saveText } from '@/bridge/window';
import { firstParam } from '@/lib/search';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import type { ScreenProps } from '@/records/feature';
import { RecordLink } from '@/records/links';
import { Page } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { Select } from '@/ui/inputs/Select';
import { ImpactList } from './ImpactList';
import { ImpactGraph } from './ImpactGraph';
import classes from './impact.module.css';
import { toStandaloneSvg } from './svgExport';

const depths = ['1', '2', '3', '5', '20'] as const;
const defaultDepth = '5';

/**
 * Shows what depends on a record, or what it depends on, to a chosen depth, as a summary with a graph or a list. The page can be printed
 * and the graph saved as SVG.
 */
export function ImpactScreen({ params, search, setSearch }: ScreenProps) {
  const t = useText();
  const id = params['id'] ?? '';
  const direction = firstParam(search['show']) === 'needs' ? 'needs' : 'breaks';
  const requestedDepth = firstParam(search['depth']);
  const depth = depths.find((option) => option === requestedDepth) ?? defaultDepth;
  const asList = firstParam(search['as']) === 'list';
  const query = useQuery(queries.impact(id, { direction, depth: Number(depth) }));
  const [opened, setOpened] = useState<ReadonlySet<string>>(new Set());
  const drawing = useRef<SVGSVGElement>(null);
  const choose = (chosen: Partial<Record<'show' | 'depth' | 'as', string>>) => {
    setSearch({ show: direction, depth, as: asList ? 'list' : '', ...chosen });
  };
  const name = query.data?.record.title ?? '';
  const label = `${t.impact.title({ name })}: ${t.impact[direction]}`;
  const save = async () => {
    if (drawing.current === null) return;
    try {
      const saveOptions = {
        title: t.impact.save,
        name: `${name.replace(/[^\p{L}\p{N}]+/gu, '-')}.svg`,
        kind: t.impact.pictureFile,
        extensions: ['svg'],
      };
      const savedPath = await saveText(saveOptions, toStandaloneSvg(drawing.current), 'image/svg+xml');
      if (savedPath !== null) toast({ tone: 'good', message: t.importExport.exported({ path: savedPath }) });
    } catch (error) {
      toastError(error);
    }
  };
  return (
    <Page
      title={t.impact.title({ name })}
      actions={
        <>
          {!asList && (
            <Button variant="default" leftSection={<IconDownload size={15} stroke={1.5} />} onClick={() => void save()}>
              {t.impact.save}
            </Button>
          )}
          <Button variant="default" leftSection={<IconPrinter size={15} stroke={1.5} />} onClick={printPage}>
            {t.impact.print}
          </Button>
        </>
      }
    >
      <div className={classes.tools}>
        <SegmentedControl
          size="xs"
          aria-label={t.impact.direction}
          value={direction}
          onChange={(show) => {
            choose({ show });
          }}
          data={[
            { value: 'breaks', label: t.impact.breaks },
            { value: 'needs', label: t.impact.needs },
          ]}
        />
        <SegmentedControl
          size="xs"
          aria-label={t.impact.as}
          value={asList ? 'list' : 'picture'}
          onChange={(as) => {
            choose({ as: as === 'list' ? as : '' });
          }}
          data={[
            { value: 'picture', label: t.impact.picture },
            { value: 'list', label: t.impact.list },
          ]}
        />
        <label className={classes.depth}>
          <span className="muted">{t.impact.depth}</span>
          <Select
            w={72}
            value={depth}
            data={depths.map((option) => ({ value: option, label: option === '20' ? t.impact.all : option }))}
            onChange={(next) => {
              choose({ depth: next });
            }}
          />
        </label>
      </div>
      <Loaded query={query}>
        {(graph) =>
          graph.nodes.length === 0 ? (
            <Empty icon={IconSitemap} title={t.impact.nothingLinked} hint={t.impact.nothingLinkedHint} />
          ) : (
            <>
              <Summary graph={graph} />
              {asList ? (
                <ImpactList graph={graph} label={label} />
              ) : (
                // No tab stop is needed: moving the focus through the links inside scrolls the graph.
                <div className={classes.canvas}>
                  <ImpactGraph
                    graph={graph}
                    label={label}
                    svgRef={drawing}
                    opened={opened}
                    open={(groupId) => {
                      setOpened(new Set([...opened, groupId]));
                    }}
                  />
                </div>
              )}
              {graph.total === 0 && <p className="muted">{t.impact.nothingHint}</p>}
              {!asList && graph.nodes.some((node) => node.workCount > 0) && <p className="faint">{t.impact.colours}</p>}
              {!asList && graph.edges.some((edge) => edge.loose) && <p className="faint">{t.impact.looseLine}</p>}
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

/** Counts the records in the graph by kind, and the affected users. */
function Summary({ graph }: { graph: ImpactView }) {
  const t = useText();
  const shownCount = graph.nodes.filter((node) => node.steps > 0).length;
  if (graph.total === 0) return <p>{graph.direction === 'needs' ? t.impact.noDependencies : t.impact.noDependents}</p>;
  return (
    <p className={classes.summary}>
      {graph.kinds.map((kind) => (
        <span key={kind.key}>
          {t.term(kind.label)}: <b className="num">{kind.count}</b>
        </span>
      ))}
      {graph.direction === 'breaks' && graph.peopleCount > 0 && (
        <span>
          {t.impact.people}: <b className="num">{graph.peopleCount}</b> <AffectedUsers graph={graph} />
        </span>
      )}
      {graph.further && <span className="muted">{t.impact.further}</span>}
      {shownCount < graph.total && (
        <span className="muted">{t.impact.drawn({ count: shownCount, total: graph.total })}</span>
      )}
    </p>
  );
}

/** Links to the affected users, in parentheses, and counts those who are not listed. */
function AffectedUsers({ graph: { people, peopleCount } }: { graph: ImpactView }) {
  const t = useText();
  return (
    <span className="muted">
      (
      {people.map((person, i) => (
        <span key={person.id}>
          {i > 0 && ', '}
          <RecordLink record={person} />
        </span>
      ))}
      {peopleCount > people.length && ` ${t.impact.morePeople({ count: peopleCount - people.length })}`})
    </span>
  );
}
