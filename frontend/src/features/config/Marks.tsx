import { IconAlertTriangle } from '@tabler/icons-react';
import type { ConfigStatus } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import classes from './pages.module.css';
import { unsavedPaths } from './unsavedText';

/** Says whether the files that `covers` accepts have errors, unsaved text or unpublished changes. */
export function Marks({ state, covers }: { state: ConfigStatus; covers: (path: string) => boolean }) {
  const t = useText();
  const problems = state.problems.filter(({ file }) => covers(file)).length;
  const isUnsaved = unsavedPaths().some(covers);
  const isChanged = state.files.some(({ path, changed }) => changed && covers(path));
  return (
    <span className={classes.marks}>
      {problems > 0 && (
        <span className={classes.wrong}>
          <IconAlertTriangle size={13} stroke={2} aria-hidden /> {t.config.problems({ count: problems })}
        </span>
      )}
      {(isUnsaved || isChanged) && (
        <span className={classes.changed}>{isUnsaved ? t.config.unsaved : t.config.changed}</span>
      )}
    </span>
  );
}
