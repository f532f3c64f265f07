import { Button, UnstyledButton } from '@mantine/core';
import { IconCalendarDown } from '@tabler/icons-react';
import { useState } from 'react';
import type { DispatchBoard, DispatchRow, DispatchSite } from '@/bridge/api.gen';
import { urlOf } from '@/bridge/http';
import { formatCalendarDay, mondayOf, plusDays } from '@/lib/days';
import { siteZone } from '@/lib/zone';
import { RecordLink } from '@/records/links';
import { savePdf } from '@/records/pdf/savePdf';
import { useLanguage, useText } from '@/state/language';
import { useSiteLabel } from '@/state/siteFocus';
import { IconButton } from '@/ui/buttons';
import { Dialog } from '@/ui/Dialog';
import classes from './dispatch.module.css';
import { jobHandle, type Planner } from './drag';
import { daySlot, formatSlot, hourMs, isFinished, nextFreeStart, overlaps, slotOf } from './slots';
import { TripForm } from './TripForm';
import { JobCard } from './UnplannedJobs';
import type { SavePlan } from './usePlanning';
import week from './week.module.css';

interface WeekProps {
  board: DispatchBoard;
  /** a day of the week */
  day: string;
  planner: Planner;
  savePlan: SavePlan;
  openDay: (day: string) => void;
}

/** Shows a week's visits by technician and day, beside each site's unplanned work. */
export function WeekBoard({ board, day, planner, savePlan, openDay }: WeekProps) {
  const t = useText();
  const language = useLanguage();
  const days = Array.from({ length: 7 }, (_, offset) => plusDays(mondayOf(day), offset));
  const [trip, setTrip] = useState<DispatchSite | null>(null);
  const saveCalendar = ({ id, title }: DispatchRow['technician']) =>
    void savePdf(t, title, urlOf('/visits.ics', { query: { technician: id, language } }), 'ics');
  return (
    <div className={classes.board}>
      <div className={classes.plan}>
        <div className={classes.caption}>
          <h2>{t.dispatch.weekOf({ date: formatCalendarDay(mondayOf(day), language, { dateStyle: 'long' }) })}</h2>
          <span className="muted">{t.dispatch.zone({ zone: siteZone() })}</span>
        </div>
        <div className={week.scroller}>
          <table className={week.grid}>
            <thead>
              <tr>
                <th scope="col">{t.dispatch.technician}</th>
                {days.map((one) => (
                  <th key={one} scope="col">
                    <UnstyledButton className={week.day ?? ''} onClick={() => openDay(one)}>
                      {formatCalendarDay(one, language, { weekday: 'short', day: 'numeric' })}
                    </UnstyledButton>
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {board.rows.map((row) => (
                <tr key={row.technician.id}>
                  <th scope="row">
                    <span className={week.person}>
                      {row.technician.title}
                      <IconButton
                        aria-label={t.dispatch.saveCalendar({ technician: row.technician.title })}
                        onClick={() => saveCalendar(row.technician)}
                      >
                        <IconCalendarDown size={16} stroke={1.5} aria-hidden />
                      </IconButton>
                    </span>
                  </th>
                  {days.map((one) => (
                    <DayCell key={one} row={row} day={one} planner={planner} savePlan={savePlan} />
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      </div>
      <UnplannedSites sites={board.sites ?? []} planner={planner} planTrip={setTrip} />
      {trip !== null && (
        <Dialog opened onClose={() => setTrip(null)} title={t.dispatch.tripTitle({ site: trip.name })}>
          <TripForm site={trip} day={day} rows={board.rows} savePlan={savePlan} close={() => setTrip(null)} />
        </Dialog>
      )}
    </div>
  );
}

/** One technician's day. A job that is dropped on it follows their other visits. */
function DayCell({
  row,
  day,
  planner,
  savePlan,
}: { row: DispatchRow } & Pick<WeekProps, 'day' | 'planner' | 'savePlan'>) {
  const t = useText();
  const language = useLanguage();
  const siteLabel = useSiteLabel();
  const { drag } = planner;
  const visits = row.jobs.flatMap((job) => {
    const slot = slotOf(job);
    return slot !== null && overlaps(slot, daySlot(day)) ? [{ job, slot }] : [];
  });
  return (
    <td
      onDragOver={(event) => drag !== null && event.preventDefault()}
      onDrop={(event) => {
        if (drag === null) return;
        event.preventDefault();
        planner.setDrag(null);
        const others = row.jobs.filter(({ id }) => id !== drag.job.id);
        const start = nextFreeStart(others, day, new Date());
        void savePlan(drag.job, (current) => ({
          technician: row.technician.id,
          start,
          end: start + (current === null ? hourMs : current.end - current.start),
        }));
      }}
    >
      {row.absentDays?.includes(day) && <span className="muted">{t.dispatch.absentDay}</span>}
      {visits.map(({ job, slot }) => (
        <UnstyledButton
          key={job.id}
          className={week.visit ?? ''}
          title={job.title}
          data-finished={isFinished(job)}
          {...jobHandle(job, planner, () => 0)}
        >
          <span className="num">{formatSlot(slot, language)}</span>
          <b>{siteLabel(job.site)}</b>
          <span dir="auto">{job.title}</span>
        </UnstyledButton>
      ))}
    </td>
  );
}

interface UnplannedSitesProps {
  sites: readonly DispatchSite[];
  planner: Planner;
  planTrip: (site: DispatchSite) => void;
}

function UnplannedSites({ sites, planner, planTrip }: UnplannedSitesProps) {
  const t = useText();
  return (
    <section className={classes.unplanned} aria-label={t.dispatch.unplanned}>
      <div className={classes.caption}>
        <h2>{t.dispatch.unplanned}</h2>
      </div>
      <ul className={classes.cards}>
        {sites.length === 0 && <li className="muted">{t.dispatch.allPlanned}</li>}
        {sites.map((site) => (
          <li key={site.code} className={week.site}>
            <details open={sites.length === 1}>
              <summary>
                <b>{site.name}</b>
                <div className="muted">
                  {t.dispatch.siteWork({ jobs: site.jobsTotal, inspections: site.inspectionsTotal })}
                </div>
              </summary>
              {site.jobs.map((job) => (
                <JobCard key={job.id} job={job} planner={planner} />
              ))}
              {site.jobsTotal > site.jobs.length && (
                <p className="muted">{t.dispatch.firstJobs({ count: site.jobs.length })}</p>
              )}
              {site.inspections.map((inspection) => (
                <RecordLink key={inspection.id} record={inspection} />
              ))}
            </details>
            {planner.mayPlan && (
              <Button
                variant="default"
                size="compact-xs"
                aria-label={t.dispatch.tripTitle({ site: site.name })}
                onClick={() => planTrip(site)}
              >
                {t.dispatch.planTrip}
              </Button>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
