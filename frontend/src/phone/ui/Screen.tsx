import { IconArrowLeft } from '@tabler/icons-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { Link, useLocation } from 'wouter';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { stored } from '../database';
import { needsAttention } from '../outbox';
import { ActionCard } from './ActionCard';
import classes from './layout.module.css';

interface ScreenProps {
  title: string;
  /** Names the record in the screen's drafts, if the title does not. */
  subject?: string;
  /** The path of the screen above this one. An app that is installed on an iPhone has no other Back button. */
  back?: string;
  children?: ReactNode;
}

/** A screen with one column. It begins with the failed actions that were done on it or on a screen below it. */
export function Screen({ title, subject, back, children }: ScreenProps) {
  const t = useText();
  const [path] = useLocation();
  const heading = useRef<HTMLHeadingElement>(null);
  const failed = useStore(stored).actions.filter(
    (action) => needsAttention(action) && `${action.screen}/`.startsWith(`${path}/`),
  );
  useEffect(() => {
    document.title = `${title} · Holdfast`;
  }, [title]);
  useEffect(() => {
    scrollTo(0, 0);
    if (document.activeElement?.closest('main') == null) heading.current?.focus({ preventScroll: true });
  }, []);
  return (
    <div className={classes.screen}>
      <div className={classes.title}>
        {back !== undefined && (
          <Link href={back} aria-label={t.common.back}>
            <IconArrowLeft size={24} aria-hidden />
          </Link>
        )}
        <h1 ref={heading} tabIndex={-1} data-subject={subject}>
          {title}
        </h1>
      </div>
      {failed.map((action) => (
        <ActionCard key={action.id} action={action} />
      ))}
      {children}
    </div>
  );
}

/** Stands in for the screen of a record that is not in the datasets. */
export function NotOnPhone({ back = '/' }: { back?: string }) {
  const t = useText();
  return (
    <Screen title={t.phone.notOnPhone} back={back}>
      <p>{t.phone.notOnPhoneHint}</p>
    </Screen>
  );
}
