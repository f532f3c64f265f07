import { Button, Group } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { ArticleView, DraftRequest } from '@/bridge/api.gen';
import { post } from '@/bridge/http';
import { markdownToComparedText } from '@/lib/plainText';
import { diffWords } from '@/lib/wordDiff';
import { updateCachedRecord } from '@/state/edits';
import { useText } from '@/state/language';
import { rawText } from '@/state/mutations';
import { pushIrreversible } from '@/state/undo';
import { useAction } from '@/state/useAction';
import { TextDiff } from '@/records/fields/TextDiff';
import { fieldNamed } from '@/records/page/RecordPage';
import { ConfirmButton } from '@/ui/ConfirmButton';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { editedField } from './draftFields';
import classes from './knowledge.module.css';
import { RenderedComparison } from './RenderedComparison';

const versions = ['draft', 'published', 'comparison'] as const;
export type Version = (typeof versions)[number];

interface DraftBarProps {
  article: ArticleView;
  version: Version;
  onVersion: (version: Version) => void;
  /** the workflow's buttons that decide on the draft */
  children: ReactNode;
}

/** Says what readers see and who reviews the article, switches between its versions, and submits, publishes or discards its draft. */
export function DraftBar({ article, version, onVersion, children }: DraftBarProps) {
  const t = useText();
  const client = useQueryClient();
  const { id, draft, published, returned, sight = '' } = article;
  const { mutate: settle, isPending } = useAction(async (action: DraftRequest['action']) => {
    const saved = await post('/articles/{id}/draft', { path: { id }, body: { action, sight } });
    updateCachedRecord(client, saved);
    pushIrreversible(`${action}_draft`, saved);
  });
  const exists = draft?.exists === true;
  const names = (article.reviewers ?? []).map(({ title }) => title).join(', ');
  const isBehind = published && (exists || fieldNamed(article, 'status')?.value !== 'published');
  if (!exists && !isBehind && names === '' && returned === undefined) return null;
  return (
    <section aria-label={t.articleDraft.draft} className={classes.due}>
      <div role="status">
        {exists && t.articleDraft.unpublished} {isBehind && t.articleDraft.stillPublished}
        {names !== '' && <div className="muted">{t.articleDraft.reviewers({ names })}</div>}
        {returned && (
          <div>
            <strong>{t.inbox.occasions.returned}</strong>
            {returned.by && <span className="muted"> · {returned.by.title}</span>}
            <div className={classes.reason}>{returned.text}</div>
          </div>
        )}
      </div>
      {exists && (
        <Group gap="xs">
          <SegmentedControl
            size="xs"
            aria-label={t.articleDraft.versions}
            data={versions.map((value) => ({ value, label: t.articleDraft[value] }))}
            value={version}
            onChange={onVersion}
          />
          {children}
          {draft.mayPublish && (
            <Button
              size="compact-sm"
              disabled={isPending}
              onClick={() => {
                settle('publish');
              }}
            >
              {t.articleDraft.publish}
            </Button>
          )}
          {draft.maySubmit && (
            <Button
              size="compact-sm"
              variant={draft.mayPublish ? 'default' : 'filled'}
              disabled={isPending}
              onClick={() => {
                settle('submit');
              }}
            >
              {t.articleDraft.submit}
            </Button>
          )}
          {draft.mayDiscard && (
            <ConfirmButton
              size="compact-sm"
              variant="subtle"
              danger
              label={t.common.discardDraft}
              message={t.articleDraft.discardQuestion}
              disabled={isPending}
              onConfirm={() => {
                settle('discard');
              }}
            />
          )}
        </Group>
      )}
    </section>
  );
}

/** Marks what the draft changes in the published title and text. */
export function DraftComparison({ article }: { article: ArticleView }) {
  const t = useText();
  return (
    <section aria-label={t.articleDraft.comparison}>
      <RenderedComparison
        published={rawText(fieldNamed(article, 'body')?.value)}
        draft={rawText(editedField(article, 'body')?.value)}
      />
      {(['title', 'body'] as const).map((name) => {
        const published = rawText(fieldNamed(article, name)?.value);
        const draft = rawText(editedField(article, name)?.value);
        if (published === draft) return null;
        const shown = (text: string) => (name === 'body' ? markdownToComparedText(text) : text);
        const segments = diffWords(shown(published), shown(draft));
        return (
          <p key={name} className={classes.difference}>
            {segments.some(({ op }) => op !== ' ') ? <TextDiff segments={segments} /> : t.articleDraft.formattingOnly}
          </p>
        );
      })}
    </section>
  );
}
