import { Button } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Activity, useRef, useState } from 'react';
import { api } from '@/bridge/api';
import type { ConfigFile, ConfigFileInfo, ConfigProblem, ConfigStatus } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { useDraft, useDraftWarning } from '@/state/drafts';
import { useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { Loaded } from '@/ui/states';
import { SegmentedControl } from '@/ui/SegmentedControl';
import type { Jump } from '@/records/editor/CodeEditor';
import { useMay } from '@/state/metadata';
import { CodeView } from './CodeView';
import { ChangeList, useChangeWords } from './ChangeList';
import classes from './config.module.css';
import { DeleteButton } from './DeleteButton';
import { FileForm, type FileFormHandle, hasForm } from './FileForm';
import { NoticeList, ProblemList } from './ProblemList';
import { isDeletable } from './topicList';
import { draftKey, isUnsavedText, type UnsavedText } from './unsavedText';
import { usePublishFile } from './usePublishFile';

interface FileEditorProps {
  path: string;
  /** The name under which the page shows the file. */
  name: string;
  /** Whether the file exists in the draft. If not, the editor starts a new file. */
  exists: boolean;
  /** The problems and notices of the whole draft. */
  problems: readonly ConfigProblem[];
  notices: readonly ConfigProblem[];
  /** Whether the code editor is chosen instead of the form. A file without a form always shows it. */
  showsCode: boolean;
  showCode: (isShown: boolean) => void;
  /** The line to select in the code editor at first, or 0. */
  initialLine: number;
  onRemoved: () => void;
  open: (path: string, line?: number) => void;
}

/** Edits one file of the draft. Typed text stays on this device until it is saved. */
export function FileEditor(props: FileEditorProps) {
  const { path, exists } = props;
  const saved = useQuery({ ...queries.configFile(path), enabled: exists });
  const outline = useQuery(queries.configOutline(path));
  const blank = outline.data === undefined ? undefined : { path, text: '', commit: '' };
  // One element serves both cases, so that the form keeps its state when a new file is saved.
  return (
    <Loaded query={exists ? saved : { data: blank, error: outline.error, refetch: outline.refetch }}>
      {(file) => <Editor {...props} file={file} initialText={exists ? '' : (outline.data?.begin ?? '')} />}
    </Loaded>
  );
}

/** Adds or removes a file that was just saved, so that its editor does not treat it as new, or as existing, until the list is fetched. */
function withFile(files: ConfigFileInfo[], path: string, text: string): ConfigFileInfo[] {
  if (text === '') return files.filter((file) => file.path !== path);
  return files.some((file) => file.path === path)
    ? files
    : [...files, { path, kind: '', size: text.length, changed: true }];
}

/**
 * Returns a mutation that saves a file to the configuration draft and updates the cached text and problems. Empty text deletes the file.
 */
function useSaveFile(path: string, onSaved: (text: string, commit: string) => void) {
  const t = useText();
  const client = useQueryClient();
  return useAction(
    ({ text, base }: { text: string; base: string; publishes: boolean }) => api.saveConfigFile(path, { text, base }),
    {
      onSuccess: ({ problems, notices, commit }, { text, publishes }) => {
        if (text === '') client.removeQueries({ queryKey: keys.configFile(path, '') });
        else
          client.setQueryData(keys.configFile(path, ''), (old: ConfigFile | undefined) => ({
            path,
            ...old,
            text,
            commit,
          }));
        client.setQueryData(keys.config, (old: ConfigStatus | undefined) =>
          old === undefined
            ? old
            : { ...old, files: withFile(old.files, path, text), problems: problems ?? [], notices: notices ?? [] },
        );
        void client.invalidateQueries({ queryKey: keys.configAll });
        onSaved(text, commit);
        if (publishes) return;
        if (text === '') toast({ tone: 'good', message: t.config.removed });
        else if ((problems ?? []).length === 0) toast({ tone: 'good', message: t.config.saved });
      },
    },
  );
}

interface EditorProps extends FileEditorProps {
  file: ConfigFile;
  /** The initial text of a new file. */
  initialText: string;
}

/**
 * Edits a file in its form or as code, and can save or delete it. A file that does not exist yet starts as `initialText`. Unsaved text is
 * kept as a local draft, with a warning if the file has changed meanwhile.
 */
function Editor({
  file,
  initialText,
  name,
  exists,
  problems,
  notices,
  initialLine,
  onRemoved,
  open,
  ...view
}: EditorProps) {
  const t = useText();
  const showsCode = view.showsCode || !hasForm(file.path);
  const [jump, setJump] = useState<Jump | null>(initialLine > 0 ? { line: initialLine } : null);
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
  const write = (next: string) => {
    setTyped(
      next === (exists ? file.text : initialText)
        ? null
        : { text: next, base: typed?.base ?? file.commit, from: typed?.from ?? file.text },
    );
  };
  const publication = usePublishFile(file.path, name);
  const changes = useChangeWords(file.path, file.text, text, dirty && !showsCode);
  const saveText = (latest: string, publishes: boolean) => {
    const edit = { text: latest, base: typed?.base ?? file.commit, publishes };
    if (latest === file.text) toast({ tone: 'idle', message: t.config.nothingToSave });
    else if (publishes) publication.mutate({ before: file.text, after: latest, save: () => saving.mutateAsync(edit) });
    else
      saving.mutate(edit, {
        onSuccess: () => {
          if (latest === '') onRemoved();
        },
      });
  };
  /** Resolves to the form's text, or to null if it must not be saved, for example because typed text would be lost. */
  const finishForm = async (handle: FileFormHandle) => {
    if ((await handle.settledText()) === null) return null;
    const unfinished = await handle.findUnfinishedInput();
    if (unfinished === null) return handle.settledText(); // a picker may have matched its text meanwhile
    unfinished.scrollIntoView({ block: 'center' });
    unfinished.querySelector('input')?.focus(); // a new item that has not been added shows no error of its own
    toast({ tone: 'bad', message: t.config.unfinishedInput });
    return null;
  };
  const save = (publishes = false) => {
    if (saving.isPending || publication.isPending || awaitsForm.current) return;
    if (form.current === null) {
      saveText(text, publishes);
      return;
    }
    // The click on the button is what takes the focus from a form input, so that input's edit is still on its way into the text.
    awaitsForm.current = true;
    void finishForm(form.current).then((latest) => {
      awaitsForm.current = false;
      if (latest === null) return;
      // An input that was removed while it had the focus never reports that typing has ended.
      setTypingInForm(false);
      saveText(latest, publishes);
    });
  };
  const canSave = dirty || isTypingInForm;
  const offersPublishing = useMay('config.publish') && !showsCode;
  const chooseView = async (chosen: string) => {
    await form.current?.settledText();
    setJump(null);
    view.showCode(chosen === 'yaml');
  };
  const goTo = (path: string, line: number) => {
    if (path === file.path) {
      setJump({ line });
      view.showCode(true);
    } else open(path, line);
  };
  return (
    <div className={classes.editor}>
      <div className={classes.editorBar}>
        {hasForm(file.path) && (
          <SegmentedControl
            size="xs"
            aria-label={t.configPages.view}
            value={showsCode ? 'yaml' : 'form'}
            onChange={(chosen) => void chooseView(chosen)}
            data={[
              { value: 'form', label: t.sla.form },
              { value: 'yaml', label: t.configPages.yaml },
            ]}
          />
        )}
        {showsCode && hasForm(file.path) && <span className="muted mono">{file.path}</span>}
        {dirty && (
          <span className={classes.unsaved} title={draftWarning ?? t.config.unsavedLong}>
            {t.config.unsaved}
          </span>
        )}
        <span className={classes.editorActions}>
          {exists && !dirty && isDeletable(file.path) && (
            <DeleteButton path={file.path} name={name} onDeleted={onRemoved} />
          )}
          {dirty && typed !== null && (
            <Button variant="subtle" color="gray" onClick={discardUnsaved}>
              {t.config.revertText}
            </Button>
          )}
          <Button
            onClick={() => {
              save();
            }}
            loading={saving.isPending}
            disabled={!canSave}
            variant={canSave && !offersPublishing ? 'filled' : 'default'}
          >
            {t.config.saveFile}
          </Button>
          {offersPublishing && (
            <Button
              onClick={() => {
                save(true);
              }}
              loading={publication.isPending}
              disabled={!canSave}
              variant={canSave ? 'filled' : 'default'}
            >
              {t.configChanges.publish}
            </Button>
          )}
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
      {hasForm(file.path) && (
        <Activity mode={showsCode ? 'hidden' : 'visible'}>
          <FileForm
            ref={form}
            onTyping={setTypingInForm}
            isShown={!showsCode}
            listed={problems}
            path={file.path}
            text={text}
            write={write}
            open={open}
          />
        </Activity>
      )}
      {showsCode ? (
        <CodeView
          path={file.path}
          text={text}
          isDirty={dirty}
          problems={problems}
          jump={jump}
          write={write}
          save={() => {
            save();
          }}
        >
          {(current) => <ProblemList problems={current} open={goTo} showsYamlKeys />}
        </CodeView>
      ) : (
        <ProblemList problems={problems} open={goTo} />
      )}
      <ChangeList lines={changes} />
      <NoticeList notices={notices.filter((notice) => notice.file === file.path)} open={goTo} />
    </div>
  );
}
