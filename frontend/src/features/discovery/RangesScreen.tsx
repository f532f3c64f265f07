import { Alert, Button, Group, Stack } from '@mantine/core';
import { IconRadar2 } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { DiscoveryRange, DiscoveryRanges } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { liveQuery } from '@/bridge/liveQuery';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';
import { AreaPage } from '@/ui/area';
import { Section } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import { DiscoveryNav } from './DiscoveryNav';
import { isActive, ScanStatus } from './ScanStatus';

/** Lists the discovery ranges with their scans. */
export function RangesScreen() {
  const messages = useText().discovery;
  const query = useQuery(liveQuery('/discovery/ranges', {}));
  return (
    <AreaPage
      title={messages.title}
      nav={<DiscoveryNav />}
      actions={
        query.data?.mayManage === true && (
          <Button component={Link} to="/discovery/ranges/new">
            {messages.range.create}
          </Button>
        )
      }
    >
      <Loaded query={query}>
        {(list) =>
          list.ranges.length === 0 ? (
            <Empty icon={IconRadar2} title={messages.range.emptyTitle} hint={messages.range.emptyHint} />
          ) : (
            list.ranges.map((range) => <RangeSection key={range.id} range={range} list={list} />)
          )
        }
      </Loaded>
    </AreaPage>
  );
}

/** Summarises a range, shows its latest and its running scans, and offers to start one. */
function RangeSection({ range, list }: { range: DiscoveryRange; list: DiscoveryRanges }) {
  const messages = useText().discovery;
  const { id, settings, scans } = range;
  const starting = useAction((here: boolean) => post('/discovery/ranges/{id}/scans', { path: { id }, body: { here } }));
  const node = list.nodes.find(({ value }) => value === settings.node);
  const mayStart = list.mayScan && settings.enabled === true;
  const facts = [
    messages.size({ count: range.size }),
    range.credentials === undefined ? messages.noCredentials : `SNMP ${range.credentials}`,
    messages.rate({ count: settings.rate }),
    settings.enabled === true ? messages.schedule({ hours: settings.intervalHours ?? 0 }) : messages.turnedOff,
  ];
  return (
    <Section title={settings.name}>
      <Stack gap="xs">
        <div>
          <div>
            {settings.exclusions === undefined
              ? settings.addresses
              : messages.except({ addresses: settings.addresses, exclusions: settings.exclusions })}
          </div>
          <div className="muted">{facts.join(' · ')}</div>
        </div>
        {range.warning !== undefined && <Alert color="yellow">{range.warning}</Alert>}
        {scans
          .filter((scan, at) => at === 0 || isActive(scan))
          .map((scan) => (
            <ScanStatus key={scan.id} scan={scan} mayCancel={list.mayScan} />
          ))}
        <Group gap="xs">
          {mayStart && node !== undefined && (
            <Button
              variant="default"
              disabled={starting.isPending || scans.some((scan) => isActive(scan) && scan.scanner === node.label)}
              onClick={() => {
                starting.mutate(false);
              }}
            >
              {messages.scan.fromNode({ name: node.label })}
            </Button>
          )}
          {mayStart && range.onThisLaptop && (
            <Button
              variant="default"
              disabled={starting.isPending}
              onClick={() => {
                starting.mutate(true);
              }}
            >
              {messages.scan.fromHere}
            </Button>
          )}
          {list.mayScan && scans.some((scan) => scan.found > 0 && !isActive(scan)) && (
            <Button variant="default" component={Link} to="/discovery/findings">
              {messages.review.open}
            </Button>
          )}
          {list.mayManage && (
            <Button variant="subtle" component={Link} to={`/discovery/ranges/${id}`}>
              {messages.form.edit}
            </Button>
          )}
        </Group>
      </Stack>
    </Section>
  );
}
