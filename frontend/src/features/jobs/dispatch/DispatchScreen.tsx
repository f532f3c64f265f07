import { Button } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { IconChevronLeft, IconChevronRight } from '@tabler/icons-react';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { DispatchJob } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { dayOf, formatCalendarDay, isFullDay, mondayOf, plusDays } from '@/lib/days';
import { siteZone } from '@/lib/zone';
import { useNow } from '@/state/clock';
import { useLanguage, useText } from '@/state/language';
import { useMay } from '@/state/metadata';
import type { ScreenProps } from '@/records/feature';
import { numberOf } from '@/records/links';
import { Dialog } from '@/ui/Dialog';
import { DateInput } from '@/ui/inputs/DateInput';
import { Page } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { IconButton } from '@/ui/buttons';
import { Select } from '@/ui/inputs/Select';
import { useSiteFocus } from '@/state/siteFocus';
import { SegmentedControl } from '@/ui/SegmentedControl';
import classes from './dispatch.module.css';
import type { Drag, Planner } from './drag';
import { PlanForm } from './PlanForm';
import { Timeline } from './Timeline';
import { UnplannedJobs } from './UnplannedJobs';
import { WeekBoard } from './WeekBoard';
import { boardQuery, usePlanning } from './usePlanning';

const typingMs = 150;
const maxTeams = 200;

/** The dispatch board: the visits of a day or a week in a row for each technician, beside the tickets and tasks that still need a visit. */
export function DispatchScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  const language = useLanguage();
  const today = dayOf(useNow());
  const day = typeof search['day'] === 'string' && isFullDay(search['day']) ? search['day'] : today;
  const team = typeof search['team'] === 'string' ? search['team'] : '';
  const [text, setText] = useState('');
  const [q] = useDebouncedValue(text.trim(), typingMs);
  const span = search['span'] === 'week' ? 'week' : 'day';
  const site = useSiteFocus();
  const period = span === 'week' ? { day: mondayOf(day), days: 7 } : { day };
  const query = useQuery({ ...boardQuery({ ...period, team, q, site }), placeholderData: keepPreviousData });
  const [drag, setDrag] = useState<Drag | null>(null);
  const [edited, setEdited] = useState<DispatchJob | null>(null);
  const planner: Planner = { mayPlan: useMay('ticket.edit'), drag, setDrag, openForm: setEdited };
  const savePlan = usePlanning();
  const show = (next: Partial<Shown>) => {
    const wanted = { day, team, span, ...next };
    setSearch({
      day: wanted.day === today ? undefined : wanted.day,
      team: wanted.team || undefined,
      span: wanted.span === 'day' ? undefined : wanted.span,
    });
  };
  const closeForm = () => {
    setEdited(null);
  };
  return (
    <Page title={t.dispatch.title} bare tools={<Toolbar span={span} day={day} today={today} team={team} show={show} />}>
      <Loaded query={query}>
        {(board) =>
          span === 'week' ? (
            <WeekBoard
              board={board}
              day={day}
              planner={planner}
              savePlan={savePlan}
              openDay={(next) => show({ day: next, span: 'day' })}
            />
          ) : (
            <div className={classes.board}>
              <div className={classes.plan}>
                <div className={classes.caption}>
                  <h2>{formatCalendarDay(day, language, { dateStyle: 'full' })}</h2>
                  <span className="muted">{t.dispatch.zone({ zone: siteZone() })}</span>
                </div>
                <Timeline rows={board.rows} day={day} planner={planner} savePlan={savePlan} />
                <p className={classes.hint} id="dispatch-hint">
                  {t.dispatch.hint}
                </p>
              </div>
              <UnplannedJobs board={board} text={text} setText={setText} planner={planner} savePlan={savePlan} />
            </div>
          )
        }
      </Loaded>
      {edited !== null && (
        <Dialog opened onClose={closeForm} title={t.dispatch.formTitle({ number: numberOf(edited) })}>
          <PlanForm
            job={edited}
            day={day}
            team={team}
            mayPlan={planner.mayPlan}
            savePlan={savePlan}
            close={closeForm}
          />
        </Dialog>
      )}
    </Page>
  );
}

interface Shown {
  day: string;
  team: string;
  span: 'day' | 'week';
}

interface ToolbarProps extends Shown {
  today: string;
  show: (next: Partial<Shown>) => void;
}

/** Chooses the board's day or week, and its team. */
function Toolbar({ span, day, today, team, show }: ToolbarProps) {
  const t = useText();
  const teams = useQuery(queries.list('team', { sort: 'title', limit: maxTeams })).data?.rows ?? [];
  const step = span === 'week' ? 7 : 1;
  const showDay = (next: string) => () => {
    show({ day: next });
  };
  return (
    <div className={classes.tools}>
      <SegmentedControl
        size="xs"
        aria-label={t.dispatch.span}
        value={span}
        onChange={(next) => show({ span: next })}
        data={[
          { value: 'day', label: t.dispatch.day },
          { value: 'week', label: t.dispatch.week },
        ]}
      />
      <IconButton
        aria-label={span === 'week' ? t.dispatch.previousWeek : t.dispatch.previousDay}
        onClick={showDay(plusDays(day, -step))}
      >
        <IconChevronLeft size={18} stroke={1.5} aria-hidden />
      </IconButton>
      <IconButton
        aria-label={span === 'week' ? t.dispatch.nextWeek : t.dispatch.nextDay}
        onClick={showDay(plusDays(day, step))}
      >
        <IconChevronRight size={18} stroke={1.5} aria-hidden />
      </IconButton>
      <Button variant="default" size="xs" onClick={showDay(today)}>
        {t.records.thisDay}
      </Button>
      <DateInput
        size="xs"
        aria-label={t.dispatch.date}
        value={day}
        onChange={(next) => {
          if (next !== '') show({ day: next });
        }}
      />
      <Select
        size="xs"
        w={200}
        aria-label={t.dispatch.team}
        value={team}
        data={[
          { value: '', label: t.dispatch.allTeams },
          ...teams.map(({ id, title }) => ({ value: id, label: title })),
        ]}
        onChange={(next) => {
          show({ team: next });
        }}
      />
    </div>
  );
}
