import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ComponentType, useEffect, useRef } from 'react';
import { api } from '@/bridge/api';
import type { ConfigForm } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { AutomationForm } from './AutomationForm';
import { CalendarForm } from './CalendarForm';
import { CategoriesForm } from './CategoriesForm';
import { Effects } from './DraftImpact';
import { FieldsForm } from './FieldsForm';
import type { ChangeValue } from './formValue';
import classes from './sla.module.css';
import { LifecycleForm } from './WorkflowForm';
import { MacroForm } from './MacroForm';
import { MannerForm } from './SlaOptionsForm';
import { PeriodForm } from './PeriodForm';
import { PolicyForm } from './PolicyForm';
import { PrioritiesForm } from './PrioritiesForm';
import { RecurringForm } from './RecurringForm';
import { Rehearsal } from './DryRun';
import { ReplyForm } from './CannedResponseForm';

interface FormProps {
  path: string;
  form: ConfigForm;
  change: ChangeValue;
  open: (path: string) => void;
}

interface KnownForm {
  fits: RegExp;
  show: ComponentType<FormProps>;
  /** whether it may change when tickets are due */
  due?: true;
}

/** The files that people change often, each with the form that stands beside its text. */
const forms: readonly KnownForm[] = [
  {
    fits: /^calendars\/[^/]+\.yaml$/,
    show: ({ form, change }) => <CalendarForm value={form.value} opens={form.opens ?? []} change={change} />,
    due: true,
  },
  {
    fits: /^sla\/[^/]+\.yaml$/,
    show: ({ path, form, change, open }) => (
      <PolicyForm value={form.value} change={change} more={path.replace(/^sla\//, 'levels/')} open={open} />
    ),
    due: true,
  },
  {
    fits: /^levels\/[^/]+\.yaml$/,
    show: ({ form, change }) => <MannerForm value={form.value} change={change} />,
    due: true,
  },
  { fits: /^categories\.yaml$/, show: ({ form, change }) => <CategoriesForm value={form.value} change={change} /> },
  { fits: /^fields\/[^/]+\.yaml$/, show: ({ form, change }) => <FieldsForm value={form.value} change={change} /> },
  { fits: /^priorities\.yaml$/, show: ({ form, change }) => <PrioritiesForm value={form.value} change={change} /> },
  { fits: /^replies\/[^/]+\.yaml$/, show: ({ form, change }) => <ReplyForm value={form.value} change={change} /> },
  { fits: /^macros\/[^/]+\.yaml$/, show: ({ form, change }) => <MacroForm value={form.value} change={change} /> },
  {
    fits: /^workflows\/(kinds\/)?[^/]+\.yaml$/,
    show: ({ path, form, change }) => (
      <LifecycleForm kind={path.replace(/^.*\/|\.yaml$/g, '')} value={form.value} change={change} />
    ),
  },
  {
    fits: /^automation\/[^/]+\.yaml$/,
    show: ({ path, form, change }) => (
      <>
        <AutomationForm value={form.value} change={change} />
        <Rehearsal path={path} text={form.text} wrong={(form.problems ?? []).length > 0} />
      </>
    ),
  },
  {
    fits: /^changes\/periods\/[^/]+\.yaml$/,
    show: ({ form, change }) => <PeriodForm value={form.value} next={form.opens ?? []} change={change} />,
  },
  {
    fits: /^recurring\/[^/]+\.yaml$/,
    show: ({ form, change }) => (
      <RecurringForm value={form.value} next={form.opens ?? []} zone={form.zone} change={change} />
    ),
  },
];

const formOf = (path: string): KnownForm | undefined => forms.find((form) => form.fits.test(path));

/** Whether a file has a form beside its text. */
export const hasForm = (path: string): boolean => formOf(path) !== undefined;

interface FileFormProps {
  path: string;
  text: string;
  write: (text: string) => void;
  open: (path: string) => void;
}

/** A file as a form. The text beside it is what counts: each change is written into it, and comments stay. */
export function FileForm({ path, text, write, open }: FileFormProps) {
  const t = useText();
  const client = useQueryClient();
  const query = useQuery({ ...queries.configForm(path, text), placeholderData: keepPreviousData, gcTime: 60_000 });
  const latest = useRef(text);
  const waiting = useRef(Promise.resolve());
  useEffect(() => {
    latest.current = text;
  }, [text]);
  const change: ChangeValue = (next) => {
    const step = async () => {
      const now = await client.fetchQuery({ ...queries.configForm(path, latest.current), staleTime: Infinity });
      const form = await api.configForm({ path, text: latest.current, value: { ...next(now.value) } });
      latest.current = form.text;
      client.setQueryData(keys.configForm(path, form.text), form);
      write(form.text);
    };
    waiting.current = waiting.current.then(step).catch(toastError);
  };
  const form = query.data;
  const known = formOf(path);
  if (form === undefined || known === undefined) return <div className={classes.form} />;
  const readable = Object.keys(form.value).length > 0 || text.trim() === '';
  const problems = form.problems ?? [];
  return (
    <div className={classes.form} role="group" aria-label={t.levels.form}>
      {!readable && <p className={classes.hint}>{t.levels.unreadable}</p>}
      {readable && <known.show path={path} form={form} change={change} open={open} />}
      {readable && known.due === undefined && problems.length > 0 && text.trim() !== '' && (
        <ul className={classes.wrong} aria-label={t.editors.wrong}>
          {problems.map((problem) => (
            <li key={`${String(problem.line)} ${problem.what}`}>{t.config.found(problem.what)}</li>
          ))}
        </ul>
      )}
      {known.due === true && (
        <Effects
          path={path}
          text={text}
          wrong={problems.length > 0}
          lacks={
            text.trim() === ''
              ? t.levels.begin[
                  path.split('/')[0] === 'calendars' ? 'calendar' : path.split('/')[0] === 'sla' ? 'promises' : 'manner'
                ]
              : ''
          }
          settled={!query.isPlaceholderData}
        />
      )}
    </div>
  );
}
