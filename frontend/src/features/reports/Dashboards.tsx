import { Button, Checkbox, Group, NativeSelect } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { Dashboard } from '@/bridge/api.gen';
import { reportQueries, reportFileUrl } from '@/bridge/reports';
import { wordOf, wordsOf } from '@/lib/search';
import { useLanguage, useText } from '@/state/language';
import { AreaPage } from '@/ui/area';
import { Dialog } from '@/ui/Dialog';
import type { ScreenProps } from '@/records/feature';
import { savePaper } from '@/records/pdf/savePdf';
import { Empty, Loaded } from '@/ui/states';
import { Arranging } from './DashboardEditor';
import { PeriodChooser, ScopeChooser, scopes, TableSwitch } from './Selectors';
import classes from './reports.module.css';
import { withSupportedOptions } from './options';
import { Tile } from './Tile';
import { Ways } from './ReportsNav';

export function DashboardsScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  const language = useLanguage();
  const query = useQuery(reportQueries.dashboards());
  const [table, setTable] = useState(false);
  const [arranging, setArranging] = useState(false);
  const all = query.data?.dashboards ?? [];
  const shown = all.find(({ key }) => key === search['board']) ?? all[0];
  const time = {
    period: wordOf(search['period']) || (shown?.period ?? ''),
    from: wordOf(search['from']),
    to: wordOf(search['to']),
  };
  const where = wordsOf(search['where']);
  const set = (change: object) => {
    setSearch({ ...search, ...change });
  };
  const title = t.figures.serviceReport;
  const actions = !arranging && (
    <>
      <TableSwitch value={table} onChange={setTable} />
      <Button
        variant="default"
        onClick={() =>
          void savePaper(
            t,
            title,
            reportFileUrl(withSupportedOptions({ figure: 'service', ...time, where }), {
              language,
              format: 'pdf',
              title,
            }),
          )
        }
      >
        {title}
      </Button>
      <Button
        variant="default"
        onClick={() => {
          set({ wall: 'on' });
        }}
      >
        {t.figures.wall}
      </Button>
      <Button
        variant="default"
        onClick={() => {
          setArranging(true);
        }}
      >
        {t.figures.arrange}
      </Button>
    </>
  );
  return (
    <AreaPage title={t.figures.title} ways={<Ways />} actions={actions}>
      <Loaded query={query}>
        {() =>
          shown === undefined ? (
            <Empty title={t.figures.noDashboard} />
          ) : arranging ? (
            <Arranging
              of={{ ...shown, period: time.period }}
              onDone={(board) => {
                setArranging(false);
                set({ board });
              }}
            />
          ) : search['wall'] === 'on' ? (
            <Wall
              all={[shown, ...all.filter((one) => one !== shown && one.key !== 'my-day')]}
              where={where}
              onClose={() => {
                set({ wall: '' });
              }}
            />
          ) : (
            <>
              <Group align="end" gap="sm">
                <NativeSelect
                  label={t.figures.dashboard}
                  value={shown.key}
                  data={all.map(({ key, label }) => ({ value: key, label: t.common.word(label) }))}
                  onChange={(event) => {
                    set({ board: event.currentTarget.value });
                  }}
                />
                <PeriodChooser value={time} onChange={set} />
                {scopes.map((kind) => (
                  <ScopeChooser
                    key={kind}
                    kind={kind}
                    value={where}
                    onChange={(next) => {
                      set({ where: next });
                    }}
                  />
                ))}
              </Group>
              <div key={shown.key} className={classes.tiles}>
                {shown.tiles?.map((tile, i) => (
                  <Tile key={i} question={{ ...tile, ...time }} around={where} table={table} />
                ))}
              </div>
            </>
          )
        }
      </Loaded>
    </AreaPage>
  );
}

const turnMs = 30_000;

/** Fills the window with one dashboard after the other. */
function Wall({ all, where, onClose }: { all: readonly Dashboard[]; where: readonly string[]; onClose: () => void }) {
  const t = useText();
  const language = useLanguage();
  const [turn, setTurn] = useState(0);
  const [held, setHeld] = useState(false);
  const periods = useQuery(reportQueries.all(language)).data?.periods;
  useEffect(() => {
    const timer = held
      ? undefined
      : setInterval(() => {
          setTurn((before) => before + 1);
        }, turnMs);
    return () => {
      clearInterval(timer);
    };
  }, [held]);
  const shown = all[turn % all.length];
  if (shown === undefined) return null;
  return (
    <Dialog
      opened
      fullScreen
      onClose={onClose}
      title={`${t.common.word(shown.label)} · ${periods?.find(({ key }) => key === shown.period)?.label ?? ''}`}
    >
      <Checkbox
        label={t.figures.hold}
        checked={held}
        onChange={() => {
          setHeld(!held);
        }}
      />
      <div key={shown.key} className={`${classes.tiles ?? ''} ${classes.wall ?? ''}`}>
        {shown.tiles?.map((tile, i) => (
          <Tile key={i} question={{ ...tile, period: shown.period }} around={where} />
        ))}
      </div>
    </Dialog>
  );
}
