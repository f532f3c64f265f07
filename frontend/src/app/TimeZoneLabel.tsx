import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { queries } from '@/bridge/queries';
import { siteZone } from '@/lib/zone';
import { useText } from '@/state/language';
import classes from './frame.module.css';

/** Names the time zone of all days and times on the screen. If the site has none, it links to where one is set. */
export function TimeZoneLabel() {
  const t = useText();
  const { data } = useQuery(queries.setup());
  const name = t.frame.zone({ zone: siteZone().replaceAll('_', ' ') });
  if (data?.site && data.site.zone === undefined)
    return (
      <Link className={classes.zone ?? ''} to="/people" search={{ kind: 'site' }} title={t.frame.zoneMissing}>
        {name}
      </Link>
    );
  return (
    <span className={classes.zone} title={t.frame.zoneHint}>
      {name}
    </span>
  );
}
