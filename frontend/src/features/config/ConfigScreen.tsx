import { Button, Tabs } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ConfigStatus, Publication } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { Page } from '@/ui/page';
import { Loaded } from '@/ui/states';
import { currentOutcome } from './currentOutcome';
import { DraftChanges } from './DraftChanges';
import classes from './config.module.css';
import { Files } from './Files';
import { History } from './History';
import { Roles } from './Roles';
import { Runbooks } from './Runbooks';

export type ConfigTab = 'files' | 'roles' | 'changes' | 'history' | 'runbooks';
const tabs: readonly ConfigTab[] = ['files', 'roles', 'changes', 'history', 'runbooks'];

interface ConfigScreenProps {
  /** The path of the open file or runbook. */
  file: string;
  tab: string;
  navigate: (to: { file?: string; tab?: string }) => void;
}

/** A request to jump to a line of a file. The count increases with every click, so that the same jump can be repeated. */
export interface Jump {
  file: string;
  line: number;
  count: number;
}

/** The configuration screen: the files, roles and runbooks of the configuration repository, the draft and the version history. */
export function ConfigScreen({ file, tab, navigate }: ConfigScreenProps) {
  const query = useQuery(queries.config());
  const t = useText();
  const [jump, setJump] = useState<Jump | null>(null);
  const [outcome, setOutcome] = useState<Publication | null>(null);
  const activeTab = tabs.find((candidate) => candidate === tab) ?? 'files';
  const open = (path: string, line = 0) => {
    if (line > 0) setJump((before) => ({ file: path, line, count: (before?.count ?? 0) + 1 }));
    navigate({ file: path });
  };
  const showTab = (next: ConfigTab) => {
    navigate(next === 'files' ? {} : { tab: next });
  };
  const state = query.data;
  return (
    <Page
      title={t.config.title}
      bare
      actions={
        state !== undefined && state.draft.changed > 0 && activeTab !== 'changes' ? (
          <Button
            onClick={() => {
              showTab('changes');
            }}
          >
            {t.config.review}
          </Button>
        ) : undefined
      }
    >
      <Loaded query={query}>
        {(status) => (
          <>
            <PublicationStatus state={status} />
            <Tabs
              value={activeTab}
              onChange={(next) => {
                showTab(tabs.find((candidate) => candidate === next) ?? 'files');
              }}
              className={classes.tabs ?? ''}
            >
              <Tabs.List px="md" aria-label={t.config.tabs}>
                <Tabs.Tab value="files">{t.config.files}</Tabs.Tab>
                <Tabs.Tab value="roles">{t.roles.title}</Tabs.Tab>
                <Tabs.Tab value="changes">
                  {t.config.changes}
                  {status.draft.changed > 0 && <span className={classes.count}>{status.draft.changed}</span>}
                </Tabs.Tab>
                <Tabs.Tab value="history">{t.config.history}</Tabs.Tab>
                <Tabs.Tab value="runbooks">{t.config.runbooks}</Tabs.Tab>
              </Tabs.List>
              <Tabs.Panel value="files" className={classes.panel ?? ''}>
                <Files state={status} file={file} open={open} jump={jump} />
              </Tabs.Panel>
              <Tabs.Panel value="roles" className={classes.scroll ?? ''}>
                {activeTab === 'roles' && <Roles open={open} />}
              </Tabs.Panel>
              <Tabs.Panel value="changes" className={classes.scroll ?? ''}>
                <DraftChanges
                  state={status}
                  outcome={currentOutcome(outcome, status.commit, status.draft.waiting)}
                  setOutcome={setOutcome}
                  open={open}
                  openFiles={() => {
                    showTab('files');
                  }}
                />
              </Tabs.Panel>
              <Tabs.Panel value="history" className={classes.panel ?? ''}>
                <History
                  state={status}
                  openChanges={() => {
                    showTab('changes');
                  }}
                />
              </Tabs.Panel>
              <Tabs.Panel value="runbooks" className={classes.panel ?? ''}>
                <Runbooks
                  shown={file}
                  choose={(path) => {
                    navigate({ tab: 'runbooks', file: path });
                  }}
                  edit={open}
                />
              </Tabs.Panel>
            </Tabs>
          </>
        )}
      </Loaded>
    </Page>
  );
}

/** Shows who published the current configuration and when, how many files the draft changes, and whether a publication is pending. */
function PublicationStatus({ state }: { state: ConfigStatus }) {
  const t = useText();
  const by = state.by ?? '';
  return (
    <div className={classes.status}>
      <span className="muted">
        {by !== '' && t.config.publishedBy({ person: by })} <RelativeTime at={state.publishedAt} />{' '}
        <span className="faint mono" title={state.commit}>
          {state.commit.slice(0, 10)}
        </span>
      </span>
      <span className={state.draft.changed > 0 ? classes.draft : 'muted'}>
        {state.draft.changed > 0 ? t.config.draft({ count: state.draft.changed }) : t.config.noDraft}
      </span>
      {state.draft.waiting === true && (
        <span className={classes.draft} role="status">
          {t.config.waitingPublication}
        </span>
      )}
    </div>
  );
}
