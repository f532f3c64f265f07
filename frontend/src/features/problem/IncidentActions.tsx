import { Button, Checkbox, Group, Tooltip } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconSpeakerphone } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { recentlyOpened } from '@/state/recent';
import { useShortcuts } from '@/state/shortcuts';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { Dialog } from '@/ui/Dialog';
import type { SectionProps } from '@/records/feature';
import { useRecordPath } from '@/records/kinds';
import { numberOf } from '@/records/links';
import { MarkdownEditor } from '@/records/fields/MarkdownEditor';
import classes from './problem.module.css';

/**
 * Offers to send a problem's workaround to the requesters of its open incidents, or says that no incident is linked. It also registers the
 * shortcut p, which opens the most recently viewed of the linked incidents, or else the first.
 */
export function IncidentActions({ record }: SectionProps) {
  const t = useText();
  const navigate = useNavigate();
  const pathOf = useRecordPath();
  const { data } = useQuery(queries.links(record.id));
  const recent = useStore(recentlyOpened);
  const incidents = (data?.links ?? []).filter((link) => link.as === 'causes').map((link) => link.record);
  const open = incidents.filter((incident) => incident.statusPhase === 'open' || incident.statusPhase === 'paused');
  const workaround = record.fields.find((field) => field.name === 'workaround')?.value;
  const workaroundText = typeof workaround === 'string' ? workaround : '';
  // The shortcut leads back to the most recently opened of these incidents.
  const from = recent.find((opened) => incidents.some((incident) => incident.id === opened.id));
  const first = incidents.find((incident) => incident.id === from?.id) ?? incidents[0];
  useShortcuts(
    first === undefined
      ? []
      : [
          {
            keys: 'p',
            label: t.problems.toIncident({ title: first.title }),
            group: 'ticket',
            run: () => void navigate({ to: pathOf(first) }),
          },
        ],
  );
  if (data === undefined) return null;
  if (incidents.length === 0) return <p className="faint">{t.problems.noIncidents}</p>;
  if (open.length === 0) return null;
  return <SendWorkaround problem={record.id} text={workaroundText} />;
}

/**
 * A button that sends a problem's workaround to the requesters of its open incidents, after a dialog in which the user can edit the text
 * and deselect recipients. If nobody is left to inform, it shows only how many were informed.
 */
function SendWorkaround({ problem, text }: { problem: string; text: string }) {
  const t = useText();
  const client = useQueryClient();
  const [previewing, { open: openPreview, close: stopPreviewing }] = useDisclosure();
  const [typed, setTyped] = useState<string | null>(null);
  const [excluded, setExcluded] = useState<readonly string[]>([]);
  const { data } = useQuery(queries.workaround(problem, text));
  const recipients = data?.to ?? [];
  const count = recipients.length;
  useShortcuts(
    text === '' || count === 0 ? [] : [{ keys: '', label: t.problems.send, group: 'ticket', run: openPreview }],
  );
  const message = typed ?? text;
  const selectedIncidents = recipients
    .filter(({ incident }) => !excluded.includes(incident.id))
    .map(({ incident }) => incident.id);
  const send = useAction(async () => {
    const { told } = await api.sendWorkaround(problem, { text: message, incidents: selectedIncidents });
    stopPreviewing();
    setTyped(null);
    toast({ tone: 'good', message: t.problems.sent({ count: told }) });
    void client.invalidateQueries({ queryKey: keys.tickets });
    for (const { incident } of recipients) void client.invalidateQueries({ queryKey: keys.record(incident.id) });
  });
  if (data === undefined) return null;
  if (count === 0) return <p className="faint">{t.problems.alreadySent({ count: data.told })}</p>;
  return (
    <div className={classes.send}>
      <Tooltip label={t.problems.noWorkaround} disabled={text !== ''}>
        <Button
          size="compact-sm"
          variant="default"
          leftSection={<IconSpeakerphone size={15} stroke={1.5} />}
          disabled={text === ''}
          onClick={openPreview}
        >
          {t.problems.send}
        </Button>
      </Tooltip>
      <span className="muted">{t.problems.sendHint({ count })}</span>
      <Dialog opened={previewing} onClose={stopPreviewing} title={t.problems.sendTitle} size="lg">
        <MarkdownEditor label={t.problems.message} showLabel value={message} onChange={setTyped} minRows={3} />
        <ul className={classes.callers}>
          {data.to.map(({ incident, caller }) => (
            <li key={incident.id}>
              <Checkbox
                size="xs"
                label={`${caller} · ${numberOf(incident)} ${incident.title}`}
                checked={!excluded.includes(incident.id)}
                onChange={({ currentTarget }) => {
                  const others = excluded.filter((id) => id !== incident.id);
                  setExcluded(currentTarget.checked ? others : [...others, incident.id]);
                }}
              />
            </li>
          ))}
        </ul>
        {data.told > 0 && <p className="faint">{t.problems.alreadySent({ count: data.told })}</p>}
        <Group justify="flex-end" mt="md">
          <Button
            data-autofocus
            loading={send.isPending}
            disabled={selectedIncidents.length === 0 || message.trim() === ''}
            onClick={send.run}
          >
            {t.problems.sendTo({ count: selectedIncidents.length })}
          </Button>
        </Group>
      </Dialog>
    </div>
  );
}
