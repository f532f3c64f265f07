import { Alert } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconArrowRight, IconBuildingCommunity } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { TicketView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { useMay } from '@/state/metadata';
import { ButtonTooltip } from '@/ui/ButtonTooltip';
import { Dialog } from '@/ui/Dialog';
import { numberOf, RecordLink } from '@/records/links';
import { IconButton } from '@/ui/buttons';
import { Form, useForm } from '@/ui/Form';
import { Select } from '@/ui/inputs/Select';

/**
 * A button that opens the dialog for transferring the ticket to another site. It is hidden if there is no other site, the ticket is
 * archived or already transferred, or the user may not both edit and create tickets.
 */
export function TransferButton({ ticket }: { ticket: TicketView }) {
  const t = useText();
  const [open, { open: show, close }] = useDisclosure();
  const hasPermission = [useMay('ticket.edit'), useMay('ticket.create')].every(Boolean);
  const places = (useQuery(queries.places()).data?.places ?? []).filter((place) => place.code !== ticket.site);
  const canTransfer = hasPermission && places.length > 0 && !ticket.archived && !isSet(ticket.movedTo);
  useShortcuts(
    canTransfer
      ? [
          {
            keys: '',
            label: t.siteTransfer.open,
            group: 'ticket',
            run: show,
          },
        ]
      : [],
  );
  if (!canTransfer) return null;
  return (
    <>
      <ButtonTooltip label={t.siteTransfer.open}>
        <IconButton aria-label={t.siteTransfer.open} onClick={show}>
          <IconBuildingCommunity size={18} stroke={1.5} />
        </IconButton>
      </ButtonTooltip>
      <Dialog opened={open} onClose={close} title={t.siteTransfer.title({ number: numberOf(ticket) })}>
        <TransferForm ticket={ticket} sites={places} close={close} />
      </Dialog>
    </>
  );
}

/** Asks for the target site, preselected if there is only one, and transfers the ticket there. */
function TransferForm({
  ticket,
  sites,
  close,
}: {
  ticket: TicketView;
  sites: { code: string; name: string }[];
  close: () => void;
}) {
  const t = useText();
  const client = useQueryClient();
  const [site, setSite] = useState<string | null>(sites.length === 1 ? (sites[0]?.code ?? null) : null);
  const form = useForm(async () => {
    if (site === null) return;
    const moved = await api.moveTicket(ticket.id, site);
    close();
    updateCachedRecord(client, moved);
  });
  return (
    <Form form={form} disabled={site === null} submitLabel={t.siteTransfer.act} onCancel={close}>
      <Select
        label={t.siteTransfer.site}
        placeholder={t.siteTransfer.choose}
        value={site}
        onChange={setSite}
        required
        data-autofocus
        data={sites.map((place) => ({
          value: place.code,
          label: place.name === place.code ? place.code : `${place.name} (${place.code})`,
        }))}
      />
      <div>
        <p className="muted">{t.siteTransfer.effect}</p>
        <p className="muted">{t.siteTransfer.late}</p>
      </div>
    </Form>
  );
}

/** Shows the site to which a ticket was transferred, or from which it came. */
export function TransferNotice({ ticket }: { ticket: TicketView }) {
  const t = useText();
  const { movedTo, movedFrom } = ticket;
  return (
    <>
      {isSet(movedTo) && (
        <Alert
          variant="light"
          icon={<IconArrowRight size={18} stroke={1.5} aria-hidden />}
          title={
            isNonEmpty(movedTo.number)
              ? t.siteTransfer.moved({ site: movedTo.name, number: movedTo.number })
              : t.siteTransfer.moving({ site: movedTo.name })
          }
        >
          {isNonEmpty(movedTo.number) ? t.siteTransfer.movedHint : t.siteTransfer.movingHint}
          {isSet(movedTo.ticket) && (
            <div>
              <RecordLink record={movedTo.ticket}>{movedTo.ticket.number ?? movedTo.ticket.title}</RecordLink>
            </div>
          )}
        </Alert>
      )}
      {isSet(movedFrom) && (
        <p className="muted">
          {t.siteTransfer.from({ site: movedFrom.name })}
          {isSet(movedFrom.ticket) && (
            <>
              {' '}
              · <RecordLink record={movedFrom.ticket}>{movedFrom.ticket.number ?? movedFrom.ticket.title}</RecordLink>
            </>
          )}
        </p>
      )}
    </>
  );
}

/** Reports whether a value is neither null nor undefined. */
function isSet<T>(value: T | null | undefined): value is T {
  return value !== null && value !== undefined;
}

function isNonEmpty(value: string | null | undefined): value is string {
  return isSet(value) && value !== '';
}
