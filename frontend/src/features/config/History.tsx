import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { api } from '@/bridge/api';
import type { ConfigCommit, ConfigStatus } from '@/bridge/api.gen';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { formatDateTime, parseInstant } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { toast } from '@/state/toasts';
import { useAction } from '@/state/useAction';
import { RelativeTime } from '@/ui/RelativeTime';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { Empty, Loaded } from '@/ui/states';
import { Select } from '@/ui/inputs/Select';
import classes from './config.module.css';
import { DiffView } from './DiffView';

interface VersionRange {
  from: string;
  to: string;
}

/** Lists the latest 100 configuration versions, newest first, to compare or revert them. It calls `openChanges` after a revert. */
export function History({ state, openChanges }: { state: ConfigStatus; openChanges: () => void }) {
  const t = useText();
  const query = useQuery(queries.configLog());
  const [compared, setCompared] = useState<VersionRange | null>(null);
  return (
    <Loaded query={query}>
      {({ commits }) =>
        commits.length === 0 ? (
          <Empty compact title={t.config.noHistory} />
        ) : (
          <div className={classes.history}>
            <ul className={classes.commits} aria-label={t.config.versions}>
              {commits.map((commit, i) => (
                <li key={commit.hash}>
                  <Version
                    commit={commit}
                    before={commits[i + 1]?.hash}
                    shown={compared?.to === commit.hash && compared.from === commits[i + 1]?.hash}
                    compare={setCompared}
                    reverted={openChanges}
                  />
                </li>
              ))}
            </ul>
            <section className={classes.compare} aria-label={t.config.compare}>
              <VersionPicker state={state} commits={commits} compared={compared} choose={setCompared} />
              {compared === null && state.draft.changed === 0 ? (
                <p className="muted">{t.config.chooseVersion}</p>
              ) : (
                <DiffView from={compared?.from ?? state.commit} to={compared?.to ?? ''} />
              )}
            </section>
          </div>
        )
      }
    </Loaded>
  );
}

interface VersionProps {
  commit: ConfigCommit;
  /** The hash of the previous version; undefined for the first. */
  before: string | undefined;
  shown: boolean;
  compare: (what: VersionRange) => void;
  reverted: () => void;
}

/**
 * One configuration version. Clicking it calls `compare` with the previous version (`before`) and this one; the first
 * version is not clickable. While that diff is `shown`, a button reverts the version and then calls `reverted`.
 */
function Version({ commit, before, shown, compare, reverted }: VersionProps) {
  const t = useText();
  const client = useQueryClient();
  const revert = useAction(() => api.revert(commit.hash), {
    onSuccess: () => {
      toast({ tone: 'good', message: t.config.reverted });
      void client.invalidateQueries({ queryKey: keys.configAll });
      reverted();
    },
  });
  const summary = (
    <>
      <b>{commit.message}</b>
      <span className="muted">
        {commit.author} · <RelativeTime at={commit.at} /> · <span className="mono">{commit.hash.slice(0, 10)}</span>
        {!commit.published && <span className={classes.changed}> {t.config.notPublished}</span>}
      </span>
    </>
  );
  if (before === undefined) return <div className={classes.commit}>{summary}</div>;
  return (
    <div className={classes.commit} data-active={shown}>
      <button
        type="button"
        className={classes.commitFacts}
        aria-pressed={shown}
        title={t.config.showChanges}
        onClick={() => {
          compare({ from: before, to: commit.hash });
        }}
      >
        {summary}
      </button>
      {shown && (
        <ConfirmButton
          label={t.config.revert}
          message={t.config.confirmRevert}
          objectName={commit.message}
          variant="subtle"
          onConfirm={revert.run}
        />
      )}
    </div>
  );
}

interface VersionPickerProps {
  state: ConfigStatus;
  commits: readonly ConfigCommit[];
  compared: VersionRange | null;
  choose: (what: VersionRange) => void;
}

/** Two dropdowns that choose the versions to compare. The second can also be the draft. */
function VersionPicker({ state, commits, compared, choose }: VersionPickerProps) {
  const t = useText();
  const language = useLanguage();
  const versionLabel = (commit: ConfigCommit) => {
    const at = parseInstant(commit.at);
    return `${commit.message} · ${at === null ? '' : formatDateTime(at, language)} · ${commit.hash.slice(0, 7)}`;
  };
  const versions = commits.map((commit) => ({ value: commit.hash, label: versionLabel(commit) }));
  const from = compared?.from ?? state.commit;
  const to = compared?.to ?? '';
  const draft = { value: 'draft', label: t.config.draftVersion };
  return (
    <div className={classes.chooser}>
      <Select
        label={t.config.from}
        data={versions}
        value={from}
        onChange={(next) => {
          choose({ from: next, to });
        }}
      />
      <Select
        label={t.config.to}
        data={[draft, ...versions]}
        value={to === '' ? 'draft' : to}
        onChange={(next) => {
          choose({ from, to: next === 'draft' ? '' : next });
        }}
      />
    </div>
  );
}
