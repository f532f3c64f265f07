import { Button, TextInput } from '@mantine/core';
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

interface Renaming {
  /** Checks the documents again with another title for a page. It is absent once they are imported. */
  rename?: ((path: string, title: string) => void) | undefined;
}

/** Lists an import's skipped files and its pages, beginning with those that fail or have warnings. */
export function DocumentPages({ documents: { pages, skipped }, rename }: { documents: ImportDocuments } & Renaming) {
  const t = useText().importExport.documents;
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
        <PageEntry key={page.path} page={page} startsOpen={page === opened} rename={rename} />
      ))}
    </section>
  );
}

/** Shows a page's title, and edits it on request. An empty title restores the detected one. */
function PageTitle({ page, rename }: { page: ImportPage } & Renaming) {
  const t = useText().importExport.documents;
  const [typed, setTyped] = useState<string>();
  if (rename === undefined) return <strong>{page.title}</strong>;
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
  const save = () => {
    setTyped(undefined);
    if (typed !== page.title) rename(page.path, typed);
  };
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
      onBlur={save}
      onKeyDown={(event) => {
        if (event.key === 'Enter' && !event.nativeEvent.isComposing) event.currentTarget.blur();
      }}
    />
  );
}

function PageEntry({ page, startsOpen, rename }: { page: ImportPage; startsOpen: boolean } & Renaming) {
  const t = useText().importExport.documents;
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <div className={classes.page}>
      <div className={classes.line}>
        <PageTitle page={page} rename={rename} />
        <ToneBadge {...badges[page.outcome]} label={t[page.outcome]} />
        {page.steps !== undefined && <span>{t.steps({ count: page.steps })}</span>}
        <span className="muted">{page.path}</span>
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
