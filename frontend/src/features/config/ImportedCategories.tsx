import { Button } from '@mantine/core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { keys } from '@/bridge/keys';
import { queries } from '@/bridge/queries';
import { saveEdit } from '@/state/edits';
import { useText } from '@/state/language';
import { ConfirmButton } from '@/ui/ConfirmButton';
import classes from './editors.module.css';

interface ImportedCategoriesProps {
  /** The keys of the configured categories. */
  configured: readonly string[];
  adopt: (name: string) => void;
}

/**
 * Lists the categories that exist as records, which imports create, unless they are configured too. Each can be moved into the configured
 * list, or archived so that tickets no longer offer it.
 */
export function ImportedCategories({ configured, adopt }: ImportedCategoriesProps) {
  const t = useText();
  const texts = t.configPages.importedCategories;
  const client = useQueryClient();
  const records = useQuery(queries.allRecords(['category'], { view: 'all', sort: 'title' })).data ?? [];
  const imported = records.filter(({ title }) => !configured.includes(title));
  const archive = async (id: string) => {
    if (await saveEdit(client, id, 'archive', [{ op: 'archive' }]))
      await client.invalidateQueries({ queryKey: keys.meta });
  };
  if (imported.length === 0) return null;
  return (
    <section className={classes.section} aria-label={texts.title}>
      <h3 className={classes.title}>{texts.title}</h3>
      <p className={classes.hint}>{texts.hint}</p>
      <ul className={classes.items}>
        {imported.map(({ id, title }) => (
          <li key={id} className={classes.imported}>
            <span>{title}</span>
            <Button
              size="xs"
              variant="default"
              aria-label={`${texts.adopt}: ${title}`}
              onClick={() => {
                adopt(title);
              }}
            >
              {texts.adopt}
            </Button>
            <ConfirmButton
              variant="subtle"
              label={t.common.archive}
              objectName={title}
              message={texts.confirmArchive}
              onConfirm={() => void archive(id)}
            />
          </li>
        ))}
      </ul>
    </section>
  );
}
