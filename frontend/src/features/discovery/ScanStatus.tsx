import { Alert, Button, Group, Progress } from '@mantine/core';
import { IconAlertTriangle, IconCheck, IconClock, IconRadar2, IconX } from '@tabler/icons-react';
import type { DiscoveryScan } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { ToneBadge } from '@/ui/badges';
import { RelativeTime } from '@/ui/RelativeTime';

const badges = {
  queued: { tone: 'idle', icon: IconClock },
  running: { tone: 'busy', icon: IconRadar2 },
  completed: { tone: 'good', icon: IconCheck },
  cancelled: { tone: 'idle', icon: IconX },
  failed: { tone: 'bad', icon: IconAlertTriangle },
} as const;

export const isActive = ({ status }: DiscoveryScan) => status === 'queued' || status === 'running';

/** Shows a scan's progress or result, with its warnings. */
export function ScanStatus({ scan, mayCancel }: { scan: DiscoveryScan; mayCancel: boolean }) {
  const messages = useText().discovery.scan;
  const { id, status, done, total, found, withSnmp } = scan;
  const cancelling = useAction(() => post('/discovery/scans/{id}/cancel', { path: { id } }));
  const elapsedMinutes = (Date.parse(scan.updated) - Date.parse(scan.started ?? scan.updated)) / 60_000;
  return (
    <>
      <Group gap="sm">
        <span role="status">
          <ToneBadge {...badges[status]} label={messages.statuses[status]} />
        </span>
        {total > 0 && <span className="num">{messages.counts({ done, total, found, withSnmp })}</span>}
        <span className="muted">
          {scan.scanner}
          {' · '}
          {status === 'running' && done > 0 ? (
            messages.remaining({ minutes: Math.round((elapsedMinutes * (total - done)) / done) })
          ) : (
            <RelativeTime at={scan.updated} />
          )}
        </span>
        {mayCancel && isActive(scan) && (
          <Button size="compact-sm" variant="default" onClick={cancelling.run}>
            {messages.cancel}
          </Button>
        )}
      </Group>
      {status === 'running' && <Progress aria-label={messages.progress} value={(100 * done) / total} />}
      {scan.warnings.map((warning) => (
        <Alert key={warning} color={status === 'failed' ? 'red' : 'yellow'}>
          {warning}
        </Alert>
      ))}
    </>
  );
}
