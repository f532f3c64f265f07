import { Checkbox } from '@mantine/core';
import { useDisclosure, useViewportSize } from '@mantine/hooks';
import { IconChevronLeft, IconChevronRight, IconX } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { Dashboard } from '@/bridge/api.gen';
import { reportQueries } from '@/bridge/reports';
import { useLanguage, useText } from '@/state/language';
import { Dialog } from '@/ui/Dialog';
import { IconButton } from '@/ui/buttons';
import classes from './dashboards.module.css';
import { DashboardTile } from './DashboardTile';
import { wallFontSize, wallPages } from './wallLayout';

const rotationMs = 30_000;

/** Asks for the whole screen while the component is mounted. A browser may refuse, and the wallboard then fills the window. */
function useFullScreen() {
  useEffect(() => {
    if (document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => undefined);
    return () => {
      if (document.fullscreenElement) void document.exitFullscreen();
    };
  }, []);
}

/** Fills the screen with the tiles of one dashboard after another. A dashboard with many tiles takes several pages. */
export function Wallboard({
  all,
  where,
  onClose,
}: {
  all: readonly Dashboard[];
  where: readonly string[];
  onClose: () => void;
}) {
  const t = useText();
  const language = useLanguage();
  const [turn, setTurn] = useState(0);
  const [paused, { toggle: togglePaused }] = useDisclosure();
  const viewport = useViewportSize();
  const [width, height] = [viewport.width || innerWidth, viewport.height || innerHeight];
  const periods = useQuery(reportQueries.all(language)).data?.periods;
  useFullScreen();
  useEffect(() => {
    const timer = paused
      ? undefined
      : setTimeout(() => {
          setTurn(turn + 1);
        }, rotationMs);
    return () => {
      clearTimeout(timer);
    };
  }, [paused, turn]);
  const pages = all.flatMap((dashboard) =>
    wallPages(dashboard.tiles ?? [], width, height).map((rows, i, { length }) => ({
      dashboard,
      rows,
      number: i + 1,
      length,
    })),
  );
  const page = pages.at(turn % pages.length);
  const title =
    page &&
    [t.term(page.dashboard.label), periods?.find(({ key }) => key === page.dashboard.period)?.label]
      .filter(Boolean)
      .join(' · ');
  const buttons = [
    {
      label: t.charts.previousPage,
      Icon: IconChevronLeft,
      run: () => {
        setTurn(turn - 1);
      },
    },
    {
      label: t.charts.nextPage,
      Icon: IconChevronRight,
      run: () => {
        setTurn(turn + 1);
      },
    },
    { label: t.common.close, Icon: IconX, run: onClose },
  ];
  return (
    <Dialog
      opened
      fullScreen
      onClose={onClose}
      withCloseButton={false}
      padding={0}
      attributes={{ content: { 'aria-label': t.reports.wall } }}
    >
      <div className={classes.wall} style={{ fontSize: wallFontSize(width, height) }}>
        <div className={classes.wallHeader}>
          <h1>{title ?? t.charts.noTiles}</h1>
          {page && page.length > 1 && (
            <span className="muted">{t.charts.page({ number: page.number, total: page.length })}</span>
          )}
          <Checkbox label={t.reports.pauseRotation} checked={paused} onChange={togglePaused} />
          {buttons.map(({ label, Icon, run }) => (
            <IconButton key={label} aria-label={label} onClick={run}>
              <Icon aria-hidden />
            </IconButton>
          ))}
        </div>
        {page?.rows.map((row, y) => (
          <div key={[page.dashboard.key, page.number, y].join()} className={classes.wallRow}>
            {row.map((tile, x) => (
              <DashboardTile key={x} tile={tile} time={{ period: page.dashboard.period }} filters={where} wall />
            ))}
          </div>
        ))}
      </div>
    </Dialog>
  );
}
