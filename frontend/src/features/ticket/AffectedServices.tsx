import { Button, Kbd } from '@mantine/core';
import { IconSitemap } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { LinkedView, TicketView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { toast } from '@/state/toasts';
import { useAllKinds } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { useLinking } from '@/records/page/Links';
import classes from './ticket.module.css';

const affects = 'affects';
const servicesMax = 50;
const shownMax = 6;
const key = 'i';

interface AffectedServicesProps {
  ticket: TicketView;
  /** this person may change links */
  may: boolean;
}

/** The services that hang on the devices which a ticket is about, and that it does not name yet. One key adds them. */
export function AffectedServices({ ticket, may }: AffectedServicesProps) {
  const t = useText();
  const kinds = useAllKinds();
  const link = useLinking(ticket.id);
  const links = useQuery(queries.links(ticket.id)).data?.links ?? [];
  const related = new Set(kinds.filter((kind) => kind.detail?.traits.includes('related')).map((kind) => kind.kind));
  const isAbout = links.some(
    ({ as, record }) => as !== affects && related.has(record.kind) && record.kind !== 'service',
  );
  const request = { direction: 'breaks', depth: 20, kind: ['service'], limit: servicesMax } as const;
  const { data } = useQuery({ ...queries.impact(ticket.id, request), enabled: isAbout });
  const named = new Set(links.map((link) => link.record.id));
  const service = ticket.fields.find((field) => field.name === 'service')?.value;
  const offered = isAbout
    ? (data?.nodes ?? [])
        .filter((node) => !node.loose && node.record.id !== service && !named.has(node.record.id))
        .map((node) => node.record)
    : [];
  const canAdd = may && offered.length > 0;
  const add = async () => {
    const added: LinkedView[] = [];
    for (const one of offered) {
      if (!(await link({ as: affects, to: one.id }))) break;
      added.push(one);
    }
    if (added.length === 0) return;
    toast({
      tone: 'good',
      sentence: t.impact.affectedAdded(added.length),
      action: {
        label: t.common.undo,
        run: () => {
          for (const one of added) void link({ as: affects, to: one.id }, true);
        },
      },
    });
  };
  useShortcuts(
    canAdd ? [{ keys: key, label: t.impact.addAffected(offered.length), group: 'ticket', run: () => void add() }] : [],
  );
  if (!isAbout || offered.length === 0) return null;
  return (
    <section className={classes.group} aria-label={t.impact.affected}>
      <div className={classes.groupTitle}>{t.impact.affected}</div>
      <ul className={classes.services}>
        {offered.slice(0, shownMax).map((one) => (
          <li key={one.id}>
            <RecordLink record={one} className="ellipsis" />
          </li>
        ))}
        {offered.length > shownMax && <li className="faint">{t.impact.more(offered.length - shownMax)}</li>}
      </ul>
      <div className={classes.inRow}>
        {canAdd && (
          <Button
            variant="default"
            size="compact-sm"
            onClick={() => void add()}
            rightSection={<Kbd size="xs">{key}</Kbd>}
          >
            {t.impact.addAffected(offered.length)}
          </Button>
        )}
        <Link to="/impact/$id" params={{ id: ticket.id }} title={t.impact.open} aria-label={t.impact.open}>
          <IconSitemap size={16} stroke={1.5} aria-hidden />
        </Link>
      </div>
    </section>
  );
}
