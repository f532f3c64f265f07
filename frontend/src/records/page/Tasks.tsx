import { ActionIcon, Button, Checkbox, TextInput } from '@mantine/core';
import { IconArrowDown, IconArrowUp, IconPlus, IconClock } from '@tabler/icons-react';
import { type QueryClient, useQuery, useQueryClient } from '@tanstack/react-query';
import { Fragment, type KeyboardEvent, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { RecordView, TaskView } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { newId } from '@/lib/ids';
import { dateOrTime, parseInstant } from '@/lib/time';
import { useNow } from '@/state/clock';
import { useDraft } from '@/state/drafts';
import { saveEdit, useRecordEdits } from '@/state/edits';
import { useLanguage, useText } from '@/state/language';
import { useShortcuts } from '@/state/shortcuts';
import { toastError } from '@/state/toasts';
import { Ago } from '@/ui/RelativeTime';
import { Property } from '../fields/Property';
import { useKind } from '../kinds';
import { RecordLink } from '../links';
import { Section } from '@/ui/page';
import { PendingDot } from '@/ui/PendingDot';
import classes from './Tasks.module.css';

const task = 'task';
const failed = 'failed';

export const isOver = ({ statusPhase }: TaskView): boolean => statusPhase === 'closed' || statusPhase === 'resolved';

/** Ticks a task off, or takes that back. It is read first, so that undoing knows how it was. */
export async function tick(client: QueryClient, one: Pick<TaskView, 'id' | 'status'>): Promise<void> {
  try {
    await client.fetchQuery(queries.detail(one.id));
    const from = one.status ?? '';
    const to = from === 'open' || from === failed ? 'done' : 'open';
    await saveEdit(client, one.id, 'transition', [{ op: 'transition', to, from, with: {} }]);
  } catch (error) {
    toastError(error);
  }
}

interface TasksProps {
  record: RecordView;
  /** this person may change them */
  may: boolean;
  /** the ids of the tickets that were merged into it, whose tasks come and go with them */
  merged?: readonly string[];
  /** they are being worked through, and each can fail */
  checklist?: boolean;
}

/** What has to be done for a record, in order: typed and ticked off in place. */
export function Tasks({ record, may, merged = [], checklist = false }: TasksProps) {
  const t = useText();
  const client = useQueryClient();
  const { detail } = useKind(task);
  const { data } = useQuery(queries.tasks(record.id, merged));
  const changeable = may && !record.archived && detail?.may.create === true;
  const tasks = data?.tasks ?? [];
  if (data === undefined || (tasks.length === 0 && !changeable)) return null;
  // Only tasks of the same ticket have an order among themselves.
  const sibling = (of: TaskView, at: number) => (tasks[at]?.on?.id === of.on?.id ? tasks[at]?.id : undefined);
  const move = async (moved: string, before: string | undefined) => {
    try {
      await api.moveTask(moved, before);
      await client.invalidateQueries({ queryKey: keys.listOf(task) });
    } catch (error) {
      toastError(error);
    }
  };
  return (
    <Section
      title={t.tasks.title}
      hint={tasks.length === 0 ? undefined : t.tasks.progress(tasks.filter(isOver).length, tasks.length)}
    >
      {tasks.length > 0 && (
        <ul className={classes.lines} aria-label={t.tasks.title}>
          {tasks.map((one, i) => (
            <Fragment key={one.id}>
              {one.part !== '' && one.part !== tasks[i - 1]?.part && <li className={classes.part}>{one.part}</li>}
              <Line
                task={one}
                may={changeable}
                checklist={checklist}
                up={sibling(one, i - 1) === undefined ? undefined : () => void move(one.id, sibling(one, i - 1))}
                down={sibling(one, i + 1) === undefined ? undefined : () => void move(one.id, sibling(one, i + 2))}
              />
            </Fragment>
          ))}
        </ul>
      )}
      {changeable && <NewTask record={record} />}
    </Section>
  );
}

interface LineProps {
  task: TaskView;
  may: boolean;
  checklist: boolean;
  up: (() => void) | undefined;
  down: (() => void) | undefined;
}

function Line({ task: one, may, checklist, up, down }: LineProps) {
  const t = useText();
  const now = useNow();
  const language = useLanguage();
  const client = useQueryClient();
  const [open, setOpen] = useState(false);
  const due = parseInstant(one.dueOn);
  const over = isOver(one);
  const who = [one.assignee?.title, one.team?.title].filter(Boolean).join(' · ');
  return (
    <li className={over ? classes.over : one.status === 'waiting' ? classes.waiting : undefined}>
      <div className={classes.line}>
        <Checkbox
          size="xs"
          checked={over}
          disabled={!may || one.status === 'waiting'}
          aria-label={t.tasks.done(one.title)}
          onChange={() => void tick(client, one)}
        />
        <RecordLink record={one} className={classes.title ?? ''} />
        {one.on !== undefined && <span className="muted">{one.on.number ?? one.on.title}</span>}
        {one.pending && <PendingDot />}
        {one.status === failed && <span className={classes.late}>{t.tasks.failedMark}</span>}
        {one.compulsory && !over && (
          <span className={classes.compulsory} title={t.tasks.compulsoryHint}>
            {t.tasks.compulsory}
          </span>
        )}
        {!over && one.after.length > 0 && <span className={classes.after}>{t.tasks.after(one.after)}</span>}
        {who !== '' && !over && <span className="muted">{who}</span>}
        {over && one.steppedAt !== null && (
          <span className="muted">{t.tasks.by(dateOrTime(new Date(one.steppedAt), language), one.steppedBy)}</span>
        )}
        {due !== null && !over && (
          <span className={due < now ? classes.late : 'muted'}>
            <Ago at={one.dueOn} />
          </span>
        )}
        {may && (
          <>
            {checklist && one.status === 'open' && <Fail id={one.id} />}
            <ActionIcon
              size={22}
              aria-label={t.tasks.details(one.title)}
              aria-expanded={open}
              onClick={() => {
                setOpen(!open);
              }}
            >
              <IconClock size={14} stroke={1.5} />
            </ActionIcon>
            <ActionIcon size={22} aria-label={t.tasks.earlier(one.title)} disabled={up === undefined} onClick={up}>
              <IconArrowUp size={14} stroke={1.5} />
            </ActionIcon>
            <ActionIcon size={22} aria-label={t.tasks.later(one.title)} disabled={down === undefined} onClick={down}>
              <IconArrowDown size={14} stroke={1.5} />
            </ActionIcon>
          </>
        )}
      </div>
      {open && <Details id={one.id} />}
    </li>
  );
}

const asked = ['assignee', 'team', 'due_on', 'task_part', 'task_compulsory'];

/** Who does a task and until when, and that it went wrong. */
function Details({ id }: { id: string }) {
  const { data } = useQuery(queries.detail(id));
  const edits = useRecordEdits(id);
  if (data === undefined) return null;
  return (
    <div className={classes.fields}>
      {asked.flatMap((name) =>
        data.fields
          .filter((field) => field.name === name)
          .map((field) => <Property key={name} recordId={id} kind={data.kind} field={field} edits={edits} />),
      )}
      {data.next.some((step) => step.to === failed) && <Fail id={id} />}
    </div>
  );
}

function Fail({ id }: { id: string }) {
  const t = useText();
  const edits = useRecordEdits(id);
  return (
    <Button
      size="compact-xs"
      variant="default"
      flex="none"
      onClick={() => void edits.save('transition', [{ op: 'transition', to: failed, from: 'open', with: {} }])}
    >
      {t.tasks.failed}
    </Button>
  );
}

const noLine = { id: '', title: '' };

const isLine = (value: unknown): value is { id: string; title: string } =>
  typeof value === 'object' && value !== null && 'id' in value && 'title' in value && typeof value.title === 'string';

/** The line in which a task is typed. Its id is made with the first letter, so that sending it again after an error makes one task. */
function NewTask({ record }: { record: RecordView }) {
  const t = useText();
  const client = useQueryClient();
  const box = useRef<HTMLInputElement>(null);
  const [line, setLine] = useDraft(`${record.id}/task`, noLine, isLine);
  const busy = useRef(false);
  useShortcuts([
    {
      keys: 'w',
      label: t.tasks.focus,
      group: 'ticket',
      run: () => box.current?.focus(),
    },
  ]);
  const add = async () => {
    if (line.title.trim() === '' || busy.current) return;
    busy.current = true;
    try {
      const site = record.site === undefined || record.site === '' ? {} : { site: record.site };
      await api.create(task, { id: line.id, ...site, fields: { title: line.title.trim(), task_for: record.id } });
      setLine(noLine);
      await client.invalidateQueries({ queryKey: keys.listOf(task) });
    } catch (error) {
      toastError(error);
    }
    busy.current = false;
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key === 'Enter' && !event.nativeEvent.isComposing) {
      event.preventDefault();
      void add();
    } else if (event.key === 'Escape') {
      event.preventDefault();
      event.stopPropagation();
      event.currentTarget.blur();
    }
  };
  return (
    <TextInput
      ref={box}
      mt={6}
      size="xs"
      variant="unstyled"
      leftSection={<IconPlus size={14} stroke={1.5} aria-hidden />}
      aria-label={t.tasks.focus}
      placeholder={t.tasks.add}
      value={line.title}
      onKeyDown={onKeyDown}
      onChange={(event) => {
        const title = event.currentTarget.value;
        setLine(title === '' ? noLine : { id: line.id === '' ? newId() : line.id, title });
      }}
    />
  );
}
