import { Button } from '@mantine/core';
import { IconChecklist, IconPaperclip } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import type { TicketView } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { isTaskFinished } from '@/records/page/Tasks';
import { useText } from '@/state/language';

/** The element ids of the page's sections. */
const sectionIds = { tasks: 'record-tasks', attachments: 'record-attachments' };

/** Buttons that count a ticket's open tasks and its attachments, and scroll to them. A count of zero has no button. */
export function SectionLinks({ ticket }: { ticket: TicketView }) {
  const t = useText();
  const merged = (ticket.merged ?? []).map((source) => source.id);
  const tasks = useQuery(queries.tasks(ticket.id, merged)).data?.tasks ?? [];
  const files = useQuery(queries.attachments(ticket.id)).data?.attachments ?? [];
  const sections = [
    {
      id: sectionIds.tasks,
      icon: IconChecklist,
      count: tasks.filter((task) => !isTaskFinished(task)).length,
      label: t.ticket.openTaskCount,
    },
    { id: sectionIds.attachments, icon: IconPaperclip, count: files.length, label: t.ticket.attachmentCount },
  ];
  return sections
    .filter(({ count }) => count > 0)
    .map(({ id, icon: SectionIcon, count, label }) => (
      <Button
        key={id}
        size="compact-xs"
        variant="default"
        leftSection={<SectionIcon size={14} stroke={1.5} aria-hidden />}
        onClick={() => {
          document.getElementById(id)?.scrollIntoView();
        }}
      >
        {label({ count })}
      </Button>
    ));
}
