import { IconLink, IconLinkOff } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import type { TicketView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { useKind } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { useLinking } from '@/records/page/Links';
import { rawText } from '@/state/mutations';
import { ButtonTooltip } from '@/ui/ButtonTooltip';
import { IconButton } from '@/ui/buttons';
import classes from './ticket.module.css';

const maxShown = 6;

/** Returns the query for the assets that a person uses. */
export const devicesOf = (person: string) =>
  queries.recordPage(
    ['asset'],
    { view: 'open', sort: 'title', filter: [`user:${person}`], fields: ['class', 'asset_tag'] },
    0,
    maxShown,
  );
const relatesTo = 'relates_to';

/**
 * Lists the first six of the requester's assets by title, from the "open" view of the asset list. With `mayEdit`, each
 * has a button that links it to the ticket or unlinks it.
 */
export function RequesterDevices({
  ticket,
  mayEdit,
}: {
  ticket: TicketView;
  /** Whether the user may edit links. */ mayEdit: boolean;
}) {
  const t = useText();
  const { detail } = useKind('asset');
  const requester = ticket.fields.find((field) => field.name === 'caller')?.value;
  const hasRequester = detail !== undefined && typeof requester === 'string' && requester !== '';
  const { data } = useQuery({ ...devicesOf(rawText(requester)), enabled: hasRequester });
  const links = useQuery(queries.links(ticket.id)).data?.links ?? [];
  const link = useLinking(ticket.id);
  if (!hasRequester || data === undefined || data.rows.length === 0) return null;
  return (
    <section className={classes.group} aria-label={t.assets.requesterDevices}>
      <div className={classes.groupTitle}>{t.assets.requesterDevices}</div>
      <ul className={classes.devices}>
        {data.rows.map((device) => {
          const existingLink = links.find((candidate) => candidate.record.id === device.id);
          const label =
            existingLink === undefined
              ? t.assets.linkDevice({ name: device.title })
              : t.links.remove({ record: device.title });
          return (
            <li key={device.id}>
              <RecordLink record={device} className="ellipsis" />
              <span className="faint ellipsis">
                {[t.term(device.words['class'] ?? ''), device.words['asset_tag']].filter(Boolean).join(' · ')}
              </span>
              {mayEdit && (
                <ButtonTooltip label={label}>
                  <IconButton
                    size={22}
                    aria-label={label}
                    onClick={() =>
                      void link({ as: existingLink?.as ?? relatesTo, to: device.id }, existingLink !== undefined)
                    }
                  >
                    {existingLink === undefined ? (
                      <IconLink size={14} stroke={1.5} />
                    ) : (
                      <IconLinkOff size={14} stroke={1.5} />
                    )}
                  </IconButton>
                </ButtonTooltip>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
