import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ComponentType, type Ref, useEffect, useImperativeHandle, useRef } from 'react';
import { api } from '@/bridge/api';
import type { ConfigForm, ConfigProblem } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { waitForPickers } from '@/ui/unresolvedFields';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { AutomationForm } from './AutomationForm';
import { RequestFormBuilder } from './builder/RequestFormBuilder';
import { ChatPosts } from './ChatPosts';
import { CalendarForm } from './CalendarForm';
import { CategoriesForm } from './CategoriesForm';
import { ChoicesForm } from './ChoicesForm';
import { AssetClassForm } from './AssetClassForm';
import { DraftImpact } from './DraftImpact';
import { ExportsForm } from './ExportsForm';
import { FieldsForm } from './FieldsForm';
import type { UpdateValue } from './formValue';
import { LinkButtonsForm } from './LinkButtonsForm';
import { ModulesForm } from './ModulesForm';
import { withKeyLabels } from './keyLabels';
import classes from './sla.module.css';
import { WorkflowForm } from './WorkflowForm';
import { LetterheadForm } from './LetterheadForm';
import { MacroForm } from './MacroForm';
import { BrandingForm } from './mail/BrandingForm';
import { MailTemplatesForm } from './mail/MailTemplatesForm';
import { SignInForm } from './SignInForm';
import { SlaOptionsForm } from './SlaOptionsForm';
import { PeriodForm } from './PeriodForm';
import { PolicyForm } from './PolicyForm';
import { PrecedenceForm } from './PrecedenceForm';
import { PrioritiesForm } from './PrioritiesForm';
import { RecurringForm } from './RecurringForm';
import { RestrictionsForm } from './RestrictionsForm';
import { TemplateForm } from './TemplateForm';
import { folderOf, slaOptionsPath } from './topicList';
import { DryRun } from './DryRun';
import { CannedResponseForm } from './CannedResponseForm';

interface FormProps {
  path: string;
  form: ConfigForm;
  change: UpdateValue;
  open: (path: string) => void;
}

interface FormDefinition {
  pathPattern: RegExp;
  show: ComponentType<FormProps>;
  /** Set if the file can affect the due dates of tickets. */
  due?: true;
}

/** The files that have a form. */
const forms: readonly FormDefinition[] = [
  {
    pathPattern: /^forms\/[^/]+\.yaml$/,
    show: ({ form, change }) => <RequestFormBuilder value={form.value} change={change} />,
  },
  {
    pathPattern: /^templates\/(kinds\/)?[^/]+\.yaml$/,
    show: ({ path, form, change }) => (
      <TemplateForm value={form.value} change={change} ticketsOnly={folderOf(path) === 'templates/'} />
    ),
  },
  {
    pathPattern: /^calendars\/[^/]+\.yaml$/,
    show: ({ form, change }) => <CalendarForm value={form.value} nextOpenings={form.opens ?? []} change={change} />,
    due: true,
  },
  {
    pathPattern: /^sla\/[^/]+\.yaml$/,
    show: ({ path, form, change, open }) => (
      <PolicyForm value={form.value} change={change} optionsPath={slaOptionsPath(path)} open={open} />
    ),
    due: true,
  },
  {
    pathPattern: /^levels\/[^/]+\.yaml$/,
    show: ({ form, change }) => <SlaOptionsForm value={form.value} change={change} />,
    due: true,
  },
  {
    pathPattern: /^computers\/sign-in\.yaml$/,
    show: ({ form, change }) => <SignInForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^branding\/branding\.yaml$/,
    show: ({ form, change }) => <BrandingForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^paper\/letterhead\.yaml$/,
    show: ({ form, change }) => <LetterheadForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^mail\/wording\.yaml$/,
    show: ({ form, change }) => <MailTemplatesForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^interface\/modules\.yaml$/,
    show: ({ form, change }) => <ModulesForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^interface\/link-buttons\.yaml$/,
    show: ({ form, change }) => <LinkButtonsForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^categories\.yaml$/,
    show: ({ form, change }) => <CategoriesForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^choices\.yaml$/,
    show: ({ form, change }) => <ChoicesForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^classes\/[^/]+\.yaml$/,
    show: ({ path, form, change }) => <AssetClassForm path={path} value={form.value} change={change} />,
  },
  {
    pathPattern: /^access\/exports\.yaml$/,
    show: ({ form, change }) => <ExportsForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^restrictions\/defaults\.yaml$/,
    show: ({ form, change }) => <RestrictionsForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^inventory\/precedence\.yaml$/,
    show: ({ form, change }) => <PrecedenceForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^fields\/[^/]+\.yaml$/,
    show: ({ form, change }) => <FieldsForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^priorities\.yaml$/,
    show: ({ form, change }) => <PrioritiesForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^replies\/[^/]+\.yaml$/,
    show: ({ form, change }) => <CannedResponseForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^macros\/[^/]+\.yaml$/,
    show: ({ form, change }) => <MacroForm value={form.value} change={change} />,
  },
  {
    pathPattern: /^workflows\/(kinds\/)?[^/]+\.yaml$/,
    show: ({ path, form, change }) => (
      <WorkflowForm kind={path.replace(/^.*\/|\.yaml$/g, '')} value={form.value} change={change} />
    ),
  },
  {
    pathPattern: /^automation\/[^/]+\.yaml$/,
    show: ({ path, form, change }) => (
      <>
        <AutomationForm value={form.value} change={change} />
        <ChatPosts value={form.value} change={change} />
        <DryRun path={path} text={form.text} invalid={(form.problems ?? []).length > 0} />
      </>
    ),
  },
  {
    pathPattern: /^changes\/periods\/[^/]+\.yaml$/,
    show: ({ form, change }) => <PeriodForm value={form.value} next={form.opens ?? []} change={change} />,
  },
  {
    pathPattern: /^recurring\/[^/]+\.yaml$/,
    show: ({ form, change }) => (
      <RecurringForm value={form.value} next={form.opens ?? []} zone={form.zone} change={change} />
    ),
  },
];

const findForm = (path: string): FormDefinition | undefined => forms.find((form) => form.pathPattern.test(path));

/** Reports whether a file can be edited with a form. */
export const hasForm = (path: string): boolean => findForm(path) !== undefined;

export interface FileFormHandle {
  /** Resolves to the file's text once the queued form edits are written into it, or to null if one of them fails. */
  settledText: () => Promise<string | null>;
  /** Resolves to the first input or row that is not in the file because it is unmatched, invalid or incomplete, or to null. */
  findUnfinishedInput: () => Promise<HTMLElement | null>;
}

interface FileFormProps {
  ref: Ref<FileFormHandle>;
  /** Reports whether an input may hold text that is not in the file yet. Inputs pass their text on when they lose the focus. */
  onTyping: (isTyping: boolean) => void;
  /** False while the code editor is shown instead. The hidden form keeps its state, but loads nothing. */
  isShown: boolean;
  path: string;
  text: string;
  write: (text: string) => void;
  open: (path: string) => void;
  /** The problems that the page lists already, which the form does not repeat. */
  listed: readonly ConfigProblem[];
}

/**
 * Edits a file through a form, followed by its validation problems or a preview of its effect on due dates. Each edit
 * is applied to `text`, preserving comments, and passed to `write`; nothing is saved. Unparsable text gets a notice
 * instead of the form. `onTyping` reports input that is not in the text yet, and `ref` can wait for pending edits.
 */
export function FileForm({ ref, onTyping, isShown, path, text, write, open, listed }: FileFormProps) {
  const t = useText();
  const client = useQueryClient();
  const query = useQuery({ ...queries.configForm(path, text), placeholderData: keepPreviousData, gcTime: 60_000 });
  const latest = useRef(text);
  const editQueue = useRef(Promise.resolve());
  const failures = useRef(0);
  const frame = useRef<HTMLDivElement>(null);
  const findLeftOpen = () => frame.current?.querySelector<HTMLElement>('[data-left-open]') ?? null;
  useEffect(() => {
    latest.current = text;
  }, [text]);
  useImperativeHandle(ref, () => ({
    settledText: async () => {
      const before = failures.current;
      await editQueue.current;
      return failures.current === before ? latest.current : null;
    },
    findUnfinishedInput: async () => {
      if (frame.current !== null && findLeftOpen() !== null) await waitForPickers(frame.current);
      return findLeftOpen();
    },
  }));
  const change: UpdateValue = (next) => {
    const applyEdit = async () => {
      const current = await client.fetchQuery({ ...queries.configForm(path, latest.current), staleTime: Infinity });
      const value = { ...next(current.value) };
      // A file without any value is empty, which removes it when it is saved.
      const isEmpty = Object.keys(value).length === 0;
      const form = await api.configForm(isEmpty ? { path, text: '' } : { path, text: latest.current, value });
      latest.current = form.text;
      client.setQueryData(keys.configForm(path, form.text), form);
      write(form.text);
    };
    editQueue.current = editQueue.current.then(applyEdit).catch((error: unknown) => {
      failures.current++;
      toastError(error);
    });
  };
  const form = query.data;
  const definition = findForm(path);
  if (form === undefined || definition === undefined)
    return <div className={classes.form} aria-busy={isShown && query.isFetching} />;
  const readable = Object.keys(form.value).length > 0 || text.trim() === '';
  const problems = form.problems ?? [];
  const unlisted = problems.filter(({ what }) => !listed.some((other) => other.file === path && other.what === what));
  return (
    // The group is not interactive itself: it only observes the events of its inputs.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <div
      ref={frame}
      className={classes.form}
      role="group"
      aria-label={t.sla.form}
      onInput={() => {
        onTyping(true);
      }}
      onBlur={() => {
        void editQueue.current.then(() => {
          onTyping(findLeftOpen() !== null);
        });
      }}
    >
      {!readable && <p className={classes.hint}>{t.sla.unreadable}</p>}
      {readable && <definition.show path={path} form={form} change={change} open={open} />}
      {readable && definition.due === undefined && unlisted.length > 0 && text.trim() !== '' && (
        <ul className={classes.wrong} aria-label={t.editors.errors}>
          {unlisted.map((problem) => (
            <li key={`${String(problem.line)} ${problem.what}`}>{withKeyLabels(t, path, problem.what)}</li>
          ))}
        </ul>
      )}
      {definition.due === true && (
        <DraftImpact
          path={path}
          text={text}
          invalid={problems.length > 0}
          emptyHint={
            text.trim() === ''
              ? t.sla.begin[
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
