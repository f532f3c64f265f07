import { Link } from '@tanstack/react-router';
import type { CSSProperties, MouseEvent, ReactNode } from 'react';
import type { Ref } from '@/bridge/api.gen';
import { inWindow } from '@/bridge/window';
import { useRecordPath } from './kinds';

interface RecordLinkProps {
  record: Pick<Ref, 'id' | 'kind' | 'title'>;
  children?: ReactNode;
  className?: string;
  style?: CSSProperties;
}

/** A link to a record. Extra props are passed to the element, so that it can be styled as a button. */
export function RecordLink({ record, children, ...rest }: RecordLinkProps) {
  const pathOf = useRecordPath();
  return (
    <Link to={pathOf(record)} {...rest}>
      {children ?? record.title}
    </Link>
  );
}

/**
 * The link inside a clickable row, whose click handler navigates. It is a plain anchor because router links track whether they are active,
 * which slows down scrolling through a list.
 */
export function RowLink({
  record,
  children,
  className,
}: {
  record: Pick<Ref, 'id' | 'kind'>;
  children: ReactNode;
  className: string;
}) {
  const pathOf = useRecordPath();
  return (
    <a href={pathOf(record)} dir="auto" tabIndex={-1} className={className} data-row-link>
      {children}
    </a>
  );
}

/**
 * Returns whether a click on a row should open its record here or in a new tab, and cancels the browser's default action. Returns null and
 * leaves the click alone if it hit a control, ended a text selection, used Shift or Alt, or will open a tab through the row's own link.
 */
export function rowClickTarget(event: MouseEvent): 'here' | 'tab' | null {
  const inner = (event.target as Element).closest('a, button, input, label');
  const link = inner?.matches('[data-row-link]') === true;
  if ((inner !== null && !link) || event.shiftKey || event.altKey || event.button > 1) return null;
  if (!link && event.button === 0 && window.getSelection()?.toString() !== '') return null;
  const inNewTab = (event.button === 1 || event.ctrlKey || event.metaKey) && !inWindow();
  if (inNewTab && link) return null; // the browser opens the tab
  event.preventDefault();
  return inNewTab ? 'tab' : 'here';
}

/** Returns a record's committed number, or its provisional number until it has one. */
export function numberOf(record: { number?: string | null; provisional?: string }): string {
  return record.number ?? record.provisional ?? '';
}
