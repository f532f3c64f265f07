import { Checkbox } from '@mantine/core';
import { useText } from '@/state/language';
import type { PartProps } from './builder/formEdits';
import classes from './sla.module.css';

/** Edits whether exports, the search for personal data and audit packs need a permission. */
export function ExportsForm({ value, change }: PartProps) {
  const t = useText();
  return (
    <section className={classes.section} aria-label={t.configTopics.exports}>
      <h3 className={classes.title}>{t.configTopics.exports}</h3>
      <Checkbox
        label={t.importExport.requirePermission}
        description={t.importExport.requirePermissionHint}
        checked={value['require_permission'] !== false}
        onChange={({ currentTarget: { checked } }) => {
          change((current) => ({ ...current, require_permission: checked }));
        }}
      />
    </section>
  );
}
