import { Button, Group } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { reportQueries } from '@/bridge/reports';
import { firstParam, allParams } from '@/lib/search';
import { useText } from '@/state/language';
import { AreaPage } from '@/ui/area';
import type { ScreenProps } from '@/records/feature';
import { Empty, Loaded } from '@/ui/states';
import { Select } from '@/ui/inputs/Select';
import { useSiteFocus } from '@/state/siteFocus';
import { useHiddenModules } from '@/state/modules';
import { DashboardEditor } from './DashboardEditor';
import { scopes } from './scopes';
import { PeriodSelector, ScopeSelector, TableSwitch } from './Selectors';
import { ServiceReportButton } from './ServiceReport';
import classes from './dashboards.module.css';
import { DashboardTile } from './DashboardTile';
import { Wallboard } from './Wallboard';
import { ReportsNav } from './ReportsNav';

const figuresByModule: Readonly<Record<string, readonly string[]>> = { finance: ['cost'], changes: ['change_success'] };

/**
 * Shows the selected dashboard's tiles for the period and filters in the URL. It can switch to the editor or the wallboard, and exports the
 * service report.
 */
export function DashboardsScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  const query = useQuery(reportQueries.dashboards());
  const [table, setTable] = useState(false);
  const [editing, { open: startEditing, close: stopEditing }] = useDisclosure();
  const all = query.data?.dashboards ?? [];
  const dashboard =
    all.find(({ key }) => key === search['board']) ?? all.find(({ key }) => key === query.data?.default) ?? all[0];
  const hiddenFigures = useHiddenModules().keys.flatMap((key) => figuresByModule[key] ?? []);
  const time = {
    period: firstParam(search['period']) || (dashboard?.period ?? ''),
    from: firstParam(search['from']),
    to: firstParam(search['to']),
  };
  const where = allParams(search['where']);
  const focus = useSiteFocus();
  const narrowed =
    focus === '' || where.some((filter) => /^site[=:]/.test(filter)) ? where : [...where, `site=${focus}`];
  const set = (change: object) => {
    setSearch({ ...search, ...change });
  };
  const actions = !editing && (
    <>
      <TableSwitch value={table} onChange={setTable} />
      <ServiceReportButton {...time} period={firstParam(search['period']) || 'last_month'} where={narrowed} />
      <Button
        variant="default"
        onClick={() => {
          set({ wall: 'on' });
        }}
      >
        {t.reports.wall}
      </Button>
      <Button variant="default" onClick={startEditing}>
        {t.reports.arrange}
      </Button>
    </>
  );
  return (
    <AreaPage title={t.reports.title} nav={<ReportsNav />} actions={actions}>
      <Loaded query={query}>
        {() =>
          dashboard === undefined ? (
            <Empty title={t.reports.noDashboard} />
          ) : editing ? (
            <DashboardEditor
              dashboard={dashboard}
              onDone={(board) => {
                stopEditing();
                setSearch({ board, where });
              }}
            />
          ) : search['wall'] === 'on' ? (
            <Wallboard
              all={[
                time.from + time.to === '' ? { ...dashboard, period: time.period } : dashboard,
                ...all.filter((other) => other !== dashboard && other.key !== 'my-day'),
              ]}
              where={narrowed}
              onClose={() => {
                set({ wall: '' });
              }}
            />
          ) : (
            <>
              <Group align="end" gap="sm">
                <Select
                  label={t.reports.dashboard}
                  value={dashboard.key}
                  data={all.map(({ key, label }) => ({ value: key, label: t.term(label) }))}
                  onChange={(next) => {
                    set({ board: next });
                  }}
                  fit
                />
                <PeriodSelector value={time} onChange={set} />
                {scopes.map((kind) => (
                  <ScopeSelector
                    key={kind}
                    kind={kind}
                    value={where}
                    onChange={(next) => {
                      set({ where: next });
                    }}
                  />
                ))}
              </Group>
              {dashboard.tiles?.length === 0 && <Empty title={t.charts.noTiles} />}
              <div key={dashboard.key} className={classes.grid}>
                {dashboard.tiles
                  ?.filter(({ figure }) => !hiddenFigures.includes(figure))
                  .map((tile, i) => (
                    <div key={i} data-width={tile.width ?? 1}>
                      <DashboardTile tile={tile} time={time} filters={narrowed} table={table} />
                    </div>
                  ))}
              </div>
            </>
          )
        }
      </Loaded>
    </AreaPage>
  );
}
