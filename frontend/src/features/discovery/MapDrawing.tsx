import { VisuallyHidden } from '@mantine/core';
import { useElementSize } from '@mantine/hooks';
import { useEffect, useMemo } from 'react';
import type { NetworkDevice, NetworkMap } from '@/bridge/api.gen';
import { RecordLink } from '@/records/links';
import { RecordIcon } from '@/records/RecordIcon';
import { useText } from '@/state/language';
import { Section } from '@/ui/page';
import classes from './discovery.module.css';
import { layOutMap, sizes } from './mapLayout';
import { topologyOf } from './topology';

/** Draws switches and routers as a tree, each beside its end devices. `hits` holds the ids of the devices to highlight. */
export function MapDrawing({ map, hits }: { map: NetworkMap; hits: ReadonlySet<string> }) {
  const messages = useText().discovery.map;
  const { ref, width: availableWidth } = useElementSize<HTMLDivElement>();
  const { roots, unconnected } = useMemo(() => topologyOf(map), [map]);
  const { boxes, lines, width, height } = useMemo(() => layOutMap(roots, availableWidth), [roots, availableWidth]);
  const [firstHit] = hits;
  useEffect(() => {
    if (firstHit !== undefined) document.getElementById(`map-${firstHit}`)?.scrollIntoView({ block: 'center' });
  }, [firstHit]);
  const link = ({ record, address, model }: NetworkDevice) => (
    <div
      id={`map-${record.id}`}
      className={classes.device}
      data-hit={hits.has(record.id)}
      title={[record.title, address, model].filter(Boolean).join('\n')}
    >
      <RecordIcon name={record.icon} kind={record.kind} size={14} />
      <RecordLink record={record} className="ellipsis" />
    </div>
  );
  const items = (devices: readonly NetworkDevice[]) =>
    devices.map((device) => <li key={device.record.id}>{link(device)}</li>);
  return (
    <div ref={ref}>
      {lines.some(({ redundant }) => redundant) && <p className="muted">{messages.legend}</p>}
      <div role="group" aria-label={messages.title} className={classes.map} style={{ width, height }}>
        <svg width={width} height={height} aria-hidden>
          {lines.map(({ path, redundant }) => (
            <path key={path} d={path} data-redundant={redundant} />
          ))}
        </svg>
        {boxes.map(({ branch: { device, ends, children, redundant }, x, y, columns }) => {
          const names = [...children, ...redundant].map((other) => other.device.record.title).join(', ');
          return (
            <div key={device.record.id} className={classes.branch} style={{ left: x, top: y, gap: sizes.gap }}>
              <div className={classes.hub} style={{ width: sizes.boxWidth, height: sizes.boxHeight }}>
                {link(device)}
                <div className="muted ellipsis">{device.address ?? device.model}</div>
                {names !== '' && <VisuallyHidden>{messages.connectedTo({ names })}</VisuallyHidden>}
              </div>
              {columns > 0 && (
                <ul
                  aria-label={messages.connectedTo({ names: device.record.title })}
                  className={classes.ends}
                  style={{
                    gridTemplateColumns: `repeat(${String(columns)}, ${String(sizes.endWidth)}px)`,
                    gridAutoRows: sizes.endHeight,
                    minHeight: sizes.boxHeight,
                    padding: sizes.padding,
                  }}
                >
                  {items(ends)}
                </ul>
              )}
            </div>
          );
        })}
      </div>
      {unconnected.length > 0 && (
        <Section title={messages.unconnected}>
          <ul className={classes.ends}>{items(unconnected)}</ul>
        </Section>
      )}
    </div>
  );
}
