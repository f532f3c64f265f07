import { useNavigate } from '@tanstack/react-router';
import type { MouseEvent } from 'react';
import { openLink } from '@/bridge/window';
import { useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import { usePathOf } from './kinds';

/** HTML that the program rendered from Markdown and made safe. Links open outside, but for numbers of records and pages of the manual, which open here. */
export function Html({ html, className = 'prose' }: { html: string; className?: string }) {
  const t = useText();
  const navigate = useNavigate();
  const pathOf = usePathOf();
  // The boxes of a task list have their words beside them, and no name. In text this would stand escaped.
  const named = html.replaceAll('type="checkbox"', `type="checkbox" aria-label="${t.common.task}"`);
  const follow = (event: MouseEvent<HTMLDivElement>) => {
    const link = (event.target as Element).closest('a');
    const record = link?.dataset['record'];
    if (record !== undefined) {
      event.preventDefault();
      void navigate({ to: pathOf({ id: record, kind: link?.dataset['kind'] ?? '' }) });
      return;
    }
    if (link?.getAttribute('href')?.startsWith('/manual/') === true) {
      event.preventDefault();
      void navigate({ to: link.pathname });
      return;
    }
    if (link === null || link.origin === location.origin) return;
    event.preventDefault();
    openLink(link.href).catch(toastError);
  };
  // The links inside are what is clicked, by mouse or keyboard; the click only passes through here.
  // eslint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-static-element-interactions
  return <div dir="auto" className={className} onClick={follow} dangerouslySetInnerHTML={{ __html: named }} />;
}
