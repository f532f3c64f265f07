import { Stack, Switch } from '@mantine/core';
import { IconMessages, IconStar, IconStarFilled } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import type { RatedTicket } from '@/bridge/api.gen';
import { loaderOf } from '@/bridge/http';
import { keys } from '@/bridge/keys';
import type { ScreenProps } from '@/records/feature';
import { RecordLink } from '@/records/links';
import { useText } from '@/state/language';
import { useSiteFocus } from '@/state/siteFocus';
import { AreaPage } from '@/ui/area';
import { RelativeTime } from '@/ui/RelativeTime';
import { Empty, Loaded } from '@/ui/states';
import { ReportsNav } from './ReportsNav';

/** The best mark that still needs a follow-up. */
const poorMark = 2;
const bestMark = 5;

/** Lists the latest satisfaction ratings with their comments. */
export function RatingsScreen({ search, setSearch }: ScreenProps) {
  const t = useText();
  const onlyPoor = search['only'] === 'poor';
  const filter = { maxMark: onlyPoor ? poorMark : bestMark, site: useSiteFocus() };
  const query = useQuery({
    queryKey: [...keys.tickets, 'ratings', filter],
    queryFn: loaderOf('/ratings', { query: filter }),
  });
  return (
    <AreaPage
      title={t.reports.title}
      nav={<ReportsNav />}
      actions={
        <Switch
          label={t.ratings.onlyPoor}
          checked={onlyPoor}
          onChange={() => {
            setSearch(onlyPoor ? {} : { only: 'poor' });
          }}
        />
      }
    >
      <Loaded query={query}>
        {({ ratings }) =>
          ratings.length === 0 ? (
            <Empty icon={IconMessages} title={t.ratings.none} hint={t.ratings.noneHint} />
          ) : (
            <Stack maw={760} gap="lg">
              {ratings.map((entry) => (
                <RatingEntry key={entry.ticket.id} entry={entry} />
              ))}
            </Stack>
          )
        }
      </Loaded>
    </AreaPage>
  );
}

function RatingEntry({ entry: { ticket, rating, at, requester, assignee } }: { entry: RatedTicket }) {
  const t = useText();
  return (
    <article>
      <div className="wrappingRow">
        <span
          role="img"
          aria-label={t.reports.rated({ rating: rating.mark })}
          style={{ color: `var(--hf-${rating.mark > poorMark ? 'accent' : 'bad'})`, display: 'inline-flex' }}
        >
          {Array.from({ length: bestMark }, (_, i) => {
            const Star = i < rating.mark ? IconStarFilled : IconStar;
            return <Star key={i} size={15} stroke={1.5} aria-hidden />;
          })}
        </span>
        <b>{requester?.title}</b>
        <span className="muted">
          <RelativeTime at={at} />
        </span>
      </div>
      {rating.text !== undefined && <p dir="auto">{rating.text}</p>}
      <p className="muted">
        <RecordLink record={ticket}>{ticket.title}</RecordLink>
        {assignee && ` · ${assignee.title}`}
      </p>
    </article>
  );
}
