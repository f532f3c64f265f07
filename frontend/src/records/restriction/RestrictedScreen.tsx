import { IconLock } from '@tabler/icons-react';
import { use, useEffect } from 'react';
import { useText } from '@/state/language';
import { describeError } from '@/state/toasts';
import { useUnsentTexts } from '@/state/unsentTexts';
import { WindowTitleContext } from '@/ui/page';
import { Empty } from '@/ui/states';
import classes from './restriction.module.css';
import { UnsentTexts } from './UnsentTexts';

/**
 * The page of a record that is restricted to a team that the user is not in, with their own drafts of it. `error` is the program's refusal,
 * whose message has the record's number.
 */
export function RestrictedScreen({ error }: { error: unknown }) {
  const t = useText();
  const setWindowTitle = use(WindowTitleContext);
  const unsentTexts = useUnsentTexts(error);
  const title = t.restriction.placeholder;
  useEffect(() => {
    setWindowTitle(`${title} · Holdfast`); // it may still show the title of a record that has just been restricted
  }, [setWindowTitle, title]);
  const back = () => {
    history.back();
  };
  return (
    <div className={classes.placeholderPage}>
      <Empty
        screen
        icon={IconLock}
        title={title}
        hint={`${describeError(error).message} ${t.restriction.teamNotShown}`}
        action={{ label: t.common.back, run: back }}
      />
      <UnsentTexts texts={unsentTexts} />
    </div>
  );
}
