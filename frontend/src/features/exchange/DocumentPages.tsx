import { Button, Checkbox, TextInput } from '@mantine/core';
import { IconAlertTriangle, IconMinus, IconPencil, IconPlus } from '@tabler/icons-react';
import { useState } from 'react';
import type { ImportDocuments, ImportPage } from '@/bridge/api.gen';
import { Html } from '@/records/Html';
import { useText } from '@/state/language';
import { ToneBadge } from '@/ui/badges';
import classes from './exchange.module.css';

const badges = {
  create: { tone: 'good', icon: IconPlus },
  update: { tone: 'busy', icon: IconPencil },
  skip: { tone: 'idle', icon: IconMinus },
  fail: { tone: 'bad', icon: IconAlertTriangle },
} as const;

const urgency = (page: ImportPage) => (page.outcome === 'fail' ? 2 : Number(page.warnings !== undefined));

export type Answers = Record<string, string>;

interface Answering {
  /** Checks the documents again with the pending answers. */
  check: () => void;
  /** The answers that wait for the next check, so that the user can give several in a row. */
  pending: Answers;
  setPending: (pending: Answers) => void;
}

interface Correctable {
  /** It is absent once the documents are imported. */
  answering?: Answering | undefined;
}

/** Lists an import's skipped files and its pages, beginning with those that fail or have warnings. */
export function DocumentPages({ documents, answering }: { documents: ImportDocuments } & Correctable) {
  const { checkAgain, documents: t } = useText().importExport;
  const { pages, skipped, pageAnswers } = documents;
  const given = { ...pageAnswers, ...answering?.pending };
  const sorted = [...pages].sort((a, b) => urgency(b) - urgency(a));
  const opened = sorted.find((page) => page.html !== undefined);
  return (
    <section aria-label={t.pages} className={classes.plan}>
      {skipped.length > 0 && (
        <details className={classes.errors} open={skipped.length <= 8}>
          <summary>{t.skipped({ count: skipped.length })}</summary>
          <ul className={classes.warnings}>
            {skipped.map(({ path, reason }, i) => (
              <li key={i}>
                {path}: {reason}
              </li>
            ))}
          </ul>
        </details>
      )}
      <h3>{t.pages}</h3>
      {sorted.map((page) => (
        <PageEntry
          key={page.path}
          page={page}
          startsOpen={page === opened}
          isLeftOut={pages.length > 1 ? given[`page:${page.path}`] === 'skip' : undefined}
          answering={answering}
        />
      ))}
      {answering !== undefined && Object.keys(answering.pending).length > 0 && (
        <div className={classes.pendingAnswers}>
          <Button onClick={answering.check}>{checkAgain}</Button>
        </div>
      )}
    </section>
  );
}

/** Shows a page's title, and edits it on request. An empty title restores the detected one. */
function PageTitle({ page, answering }: { page: ImportPage } & Correctable) {
  const t = useText().importExport.documents;
  if (answering === undefined) return <strong>{page.title}</strong>;
  const about = `title:${page.path}`;
  const typed = answering.pending[about];
  const setTyped = (title: string) => {
    answering.setPending({ ...answering.pending, [about]: title });
  };
  if (typed === undefined)
    return (
      <>
        <strong>{page.title}</strong>
        <Button
          variant="subtle"
          size="compact-xs"
          aria-label={`${t.rename}: ${page.title}`}
          onClick={() => {
            setTyped(page.title);
          }}
        >
          {t.rename}
        </Button>
      </>
    );
  return (
    <TextInput
      autoFocus
      size="xs"
      w={420}
      aria-label={t.titleOf({ path: page.path })}
      value={typed}
      onChange={(event) => {
        setTyped(event.currentTarget.value);
      }}
      onKeyDown={(event) => {
        if (event.key === 'Enter' && !event.nativeEvent.isComposing) answering.check();
      }}
    />
  );
}

interface PageEntryProps extends Correctable {
  page: ImportPage;
  startsOpen: boolean;
  /** It is undefined for the only page, which cannot be left out. */
  isLeftOut: boolean | undefined;
}

function PageEntry({ page, startsOpen, isLeftOut, answering }: PageEntryProps) {
  const t = useText().importExport.documents;
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <div className={classes.page}>
      <div className={classes.line}>
        <PageTitle page={page} answering={answering} />
        <ToneBadge {...badges[page.outcome]} label={t[page.outcome]} />
        {page.steps !== undefined && <span>{t.steps({ count: page.steps })}</span>}
        <span className="muted">{page.path}</span>
        {answering !== undefined && isLeftOut !== undefined && (
          <Checkbox
            size="xs"
            label={t.leaveOut}
            aria-label={`${t.leaveOut}: ${page.title}`}
            checked={isLeftOut}
            onChange={(event) => {
              const choice = event.currentTarget.checked ? 'skip' : 'import';
              answering.setPending({ ...answering.pending, [`page:${page.path}`]: choice });
            }}
          />
        )}
      </div>
      {page.reason !== undefined && <p>{page.reason}</p>}
      {page.warnings?.map((warning, i) => (
        <ToneBadge key={i} tone="risk" icon={IconAlertTriangle} label={warning} wrap />
      ))}
      {page.html !== undefined && (
        <details
          open={isOpen}
          onToggle={(event) => {
            setOpen(event.currentTarget.open);
          }}
        >
          <summary>{t.preview}</summary>
          {/* The pages and files that it links to do not exist yet. */}
          {isOpen && <Html html={page.html.replaceAll(/<a href="\/[^"]*"/g, '<a')} />}
        </details>
      )}
    </div>
  );
}
