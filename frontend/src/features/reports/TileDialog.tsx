import { Button, Group, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Tile } from '@/bridge/api.gen';
import { reportQueries } from '@/bridge/reports';
import { useLanguage, useText } from '@/state/language';
import { Dialog } from '@/ui/Dialog';
import { Select } from '@/ui/inputs/Select';
import { chartTypesFor } from './chartTypes';
import classes from './dashboards.module.css';
import { DashboardTile } from './DashboardTile';
import { withSupportedOptions } from './options';
import { ReportQueryForm } from './ReportQueryForm';
import { hasOwnPeriod, queryOfTile, tileOfQuery } from './tileQuery';
import { TileSettings } from './TileSettings';

interface TileDialogProps {
  title: string;
  tile: Tile;
  /** The dashboard's period. */
  period: string;
  onApply: (tile: Tile) => void;
  onClose: () => void;
}

/** Edits a tile's report, chart type and settings, with a preview. */
export function TileDialog({ title, tile, period, onApply, onClose }: TileDialogProps) {
  const t = useText();
  const language = useLanguage();
  const [query, setQuery] = useState(queryOfTile(tile, { period }));
  const [settings, setSettings] = useState({
    title: tile.title ?? '',
    width: tile.width ?? 1,
    ownPeriod: hasOwnPeriod(tile),
  });
  const metric = useQuery(reportQueries.all(language)).data?.figures.find(({ name }) => name === query.figure);
  const edited = tileOfQuery(withSupportedOptions(query, metric), settings);
  const report = useQuery(reportQueries.report(queryOfTile(edited, { period }), language));
  const types = report.data ? chartTypesFor(report.data) : [query.chart ?? 'auto'];
  return (
    <Dialog opened size={960} title={title} onClose={onClose} closeOnClickOutside={false}>
      <div className={classes.tileForm}>
        <ReportQueryForm
          value={settings.ownPeriod ? query : { ...query, period, from: '', to: '' }}
          withPeriod={settings.ownPeriod}
          onChange={(next) => {
            setQuery(next);
            // Choosing a record type selects all time, so that a count of assets is not limited to the new ones.
            if (next.period === 'all' && period !== 'all') setSettings({ ...settings, ownPeriod: true });
          }}
        />
        <Stack gap="sm">
          <TileSettings value={settings} onChange={setSettings} defaultTitle={report.data?.title} />

          {/* Following a link of the preview would discard the edits. */}
          <div inert={!report.isError}>
            <DashboardTile tile={{ ...edited, width: 1 }} time={{ period }} />
          </div>
          <Group align="end" gap="sm">
            <Select
              mr="auto"
              label={t.charts.type}
              value={types.find((type) => type === query.chart) ?? 'auto'}
              data={types.map((value) => ({ value, label: t.charts.types[value] }))}
              onChange={(next) => {
                setQuery({ ...query, chart: next });
              }}
              fit
            />
            <Button variant="default" onClick={onClose}>
              {t.common.cancel}
            </Button>
            <Button
              disabled={report.isError}
              onClick={() => {
                onApply(edited);
              }}
            >
              {t.charts.apply}
            </Button>
          </Group>
        </Stack>
      </div>
    </Dialog>
  );
}
