import { Button } from '@mantine/core';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useId, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { ConfigFile, ConfigProblem, ConfigStatus } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { useDraft, useDraftWarning } from '@/state/drafts';
import { useText } from '@/state/language';
import { toast, toastError } from '@/state/toasts';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { MarkdownPreview } from '@/records/fields/MarkdownEditor';
import { Loaded } from '@/ui/states';
import { CodeField } from './CodeField';
import classes from './config.module.css';
import { FileForm, type FileFormHandle, hasForm } from './FileForm';
import levels from './sla.module.css';

/** Unsaved text, with the version of the file on which it is based. */
interface UnsavedText {
  text: string;
  /** The commit at which editing began; `from` is the file's text at that time. */
  base: string;
  from: string;
}

/** Reports whether a stored value is the unsaved text of a configuration file with its base version, or null for none. */
function isUnsavedText(value: unknown): value is UnsavedText | null {
  if (value === null) return true;
  return (
    typeof value === 'object' &&
    value !== undefined &&
    ['text', 'base', 'from'].every((name) => typeof (value as Record<string, unknown>)[name] === 'string')
  );
}

export const draftKeyPrefix = 'config/file/';
/** Returns the key under which the unsaved text of a configuration file is stored on this device. */
export const draftKey = (path: string): string => draftKeyPrefix + path;

interface FileEditorProps {
  path: string;
  /** Whether the file exists in the draft. If not, the editor starts a new file. */
  exists: boolean;
  problems: readonly ConfigProblem[];
  jump: { line: number; count: number } | null;
  onUnsaved: (path: string, dirty: boolean) => void;
  onRemoved: () => void;
  open: (path: string) => void;
}

/** Edits one file of the draft. Typed text stays on this device until it is saved. */
export function FileEditor(props: FileEditorProps) {
  const query = useQuery({ ...queries.configFile(props.path), enabled: props.exists });
  const outline = useQuery(queries.configOutline(props.path));
  if (props.exists) return <Loaded query={query}>{(file) => <Editor {...props} file={file} initialText="" />}</Loaded>;
  return (
    <Loaded query={outline}>
      {({ begin }) => <Editor {...props} file={{ path: props.path, text: '', commit: '' }} initialText={begin} />}
    </Loaded>
  );
}

/**
 * Returns a mutation that saves a file to the configuration draft and updates the cached text and problems. Empty text deletes the file.
 */
function useSaveFile(path: string, onSaved: (text: string, commit: string) => void) {
  const t = useText();
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: { text: string; base: string }) => api.saveConfigFile(path, body),
    onSuccess: ({ problems, notices, commit }, { text }) => {
      if (text === '') client.removeQueries({ queryKey: keys.configFile(path, '') });
      else
        client.setQueryData(keys.configFile(path, ''), (old: ConfigFile | undefined) => ({
          path,
          ...old,
          text,
          commit,
        }));
      client.setQueryData(keys.config, (old: ConfigStatus | undefined) =>
        old === undefined ? old : { ...old, problems: problems ?? [], notices: notices ?? [] },
      );
      void client.invalidateQueries({ queryKey: keys.configAll });
      onSaved(text, commit);
      if (text === '') toast({ tone: 'good', message: t.config.removed });
      else if ((problems ?? []).length === 0) toast({ tone: 'good', message: t.config.saved });
    },
    onError: toastError,
  });
}

/** Describes the schema of a file, which need not exist yet. */
function FileSchema({ path }: { path: string }) {
  const t = useText();
  const { data } = useQuery(queries.configOutline(path));
  if (data === undefined || data.means === '') return null;
  return (
    <details className={classes.schema}>
      <summary>{t.config.schema}</summary>
      <p>{data.means}</p>
      {data.outline !== '' && <pre className="mono">{data.outline}</pre>}
      <dl className={classes.keys}>
        {data.keys?.map((key) => (
          <div key={key.path}>
            <dt className="mono">{key.path}</dt>
            <dd>
              {key.meaning}
              {key.values?.map((value) => (
                <div key={value.name}>
                  <code>{value.name}</code>: {value.meaning}
                </div>
              ))}
            </dd>
          </div>
        ))}
      </dl>
    </details>
  );
}

interface EditorProps extends FileEditorProps {
  file: ConfigFile;
  /** The initial text of a new file. */
  initialText: string;
}

/**
 * Edits a file as text, beside its form if it has one, and can save or delete it. A file that does not exist yet
 * starts as `initialText`. Unsaved text is kept as a local draft, with a warning if the file has changed meanwhile;
 * `onUnsaved` is told whether there is any. `jump` selects a line, and `open` opens another file.
 */
function Editor({ file, initialText, exists, problems, jump, onUnsaved, onRemoved, open }: EditorProps) {
  const t = useText();
  const keysId = useId();
  const bar = useRef<HTMLDivElement>(null);
  const form = useRef<FileFormHandle>(null);
  const awaitsForm = useRef(false);
  const [isTypingInForm, setTypingInForm] = useState(false);
  const [typed, setTyped, discardUnsaved] = useDraft<UnsavedText | null>(draftKey(file.path), null, isUnsavedText);
  const draftWarning = useDraftWarning(draftKey(file.path));
  const text = typed?.text ?? (exists ? file.text : initialText);
  const dirty = text !== file.text;
  const changedElsewhere = dirty && typed !== null && typed.from !== file.text;
  const saving = useSaveFile(file.path, (saved, commit) => {
    // What was entered while the save was under way remains as unsaved text.
    if (typed === null || typed.text === saved || saved === '') discardUnsaved();
    else setTyped({ text: typed.text, base: commit, from: saved });
  });
  useEffect(() => {
    onUnsaved(file.path, dirty);
  }, [onUnsaved, file.path, dirty]);
  const write = (next: string) => {
    setTyped(
      next === (exists ? file.text : initialText)
        ? null
        : { text: next, base: typed?.base ?? file.commit, from: typed?.from ?? file.text },
    );
  };
  const saveText = (latest: string) => {
    if (latest === file.text) toast({ tone: 'idle', message: t.config.nothingToSave });
    else
      saving.mutate(
        { text: latest, base: typed?.base ?? file.commit },
        {
          onSuccess: () => {
            if (latest === '') onRemoved();
          },
        },
      );
  };
  const save = () => {
    if (saving.isPending || awaitsForm.current) return;
    if (form.current === null) {
      saveText(text);
      return;
    }
    // The click on the button is what takes the focus from a form input, so that input's edit is still on its way into the text.
    awaitsForm.current = true;
    void form.current.settledText().then((latest) => {
      awaitsForm.current = false;
      if (latest === null) return;
      // An input that was removed while it had the focus never reports that typing has ended.
      setTypingInForm(false);
      saveText(latest);
    });
  };
  const canSave = dirty || isTypingInForm;
  const errorsByLine = new Map<number, string>();
  for (const { line, what } of problems)
    errorsByLine.set(line, [errorsByLine.get(line), what].filter((message) => message !== undefined).join(' '));
  const code = (
    <CodeField
      label={t.config.editorLabel({ path: file.path })}
      describedBy={keysId}
      text={text}
      onChange={write}
      errors={errorsByLine}
      jump={jump}
      onSave={save}
      onLeave={() => {
        bar.current?.focus();
      }}
    />
  );
  return (
    <div className={classes.editor}>
      <div className={classes.editorBar} ref={bar} tabIndex={-1} role="group" aria-label={file.path}>
        <b className="mono">{file.path}</b>
        {dirty && (
          <span className={classes.unsaved} title={draftWarning ?? t.config.unsavedLong}>
            {t.config.unsaved}
          </span>
        )}
        <span className={classes.editorActions}>
          {exists && !dirty && (
            <ConfirmButton
              variant="subtle"
              label={t.config.removeFile}
              message={t.config.confirmRemove}
              danger
              onConfirm={() => {
                saving.mutate({ text: '', base: file.commit }, { onSuccess: onRemoved });
              }}
            />
          )}
          {dirty && typed !== null && (
            <Button variant="subtle" color="gray" onClick={discardUnsaved}>
              {t.config.revertText}
            </Button>
          )}
          <Button
            onClick={save}
            loading={saving.isPending}
            disabled={!canSave}
            variant={canSave ? 'filled' : 'default'}
          >
            {t.config.saveFile}
          </Button>
        </span>
      </div>
      {changedElsewhere && (
        <div className={classes.notice} role="alert">
          <span>{t.config.changedElsewhere}</span>
          <Button size="compact-sm" variant="default" onClick={discardUnsaved}>
            {t.config.useTheirs}
          </Button>
          <Button
            size="compact-sm"
            variant="default"
            onClick={() => {
              setTyped({ text, base: file.commit, from: file.text });
            }}
          >
            {t.config.keepMine}
          </Button>
          <details>
            <summary>{t.config.theirs}</summary>
            <pre>{file.text}</pre>
          </details>
        </div>
      )}
      {dirty && text === '' && exists && (
        <div className={classes.notice} role="status">
          {t.config.emptyRemoves}
        </div>
      )}
      {hasForm(file.path) ? (
        <div className={levels.beside}>
          <FileForm ref={form} onTyping={setTypingInForm} path={file.path} text={text} write={write} open={open} />
          {code}
        </div>
      ) : (
        code
      )}
      <div id={keysId} className={classes.keysHint}>
        {t.config.editorKeys}
      </div>
      {file.path.endsWith('.md') ? (
        <section className={classes.preview} aria-label={t.common.preview}>
          <MarkdownPreview text={text} />
        </section>
      ) : (
        <FileSchema path={file.path} />
      )}
    </div>
  );
}
