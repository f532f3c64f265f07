import { Link } from '@tanstack/react-router';
import type { CSSProperties, MouseEvent, ReactNode } from 'react';
import type { Ref } from '@/bridge/api.gen';
import { inWindow } from '@/bridge/window';
import { usePathOf } from './kinds';

interface RecordLinkProps {
  record: Pick<Ref, 'id' | 'kind' | 'title'>;
  children?: ReactNode;
  className?: string;
  style?: CSSProperties;
}

/** A link to a record. What else it is given stands on the element, so that it can look like a button. */
export function RecordLink({ record, children, ...rest }: RecordLinkProps) {
  const pathOf = usePathOf();
  return (
    <Link to={pathOf(record)} {...rest}>
      {children ?? record.title}
    </Link>
  );
}

/** The link of a row that opens as a whole: see openedBy. A router's link knows whether it leads to where one is, for each of which a list would pay when it is paged through. */
export function RowLink({
  record,
  children,
  className,
}: {
  record: Pick<Ref, 'id' | 'kind'>;
  children: ReactNode;
  className: string;
}) {
  const pathOf = usePathOf();
  return (
    <a href={pathOf(record)} dir="auto" tabIndex={-1} className={className} data-row-link>
      {children}
    </a>
  );
}

/**
 * What a click on a row asks for: to open its record here or in a new tab, as a link would. Null where it was meant for something in the row, or ended the
 * selection of some text.
 */
export function openedBy(event: MouseEvent): 'here' | 'tab' | null {
  const inner = (event.target as Element).closest('a, button, input, label');
  const link = inner?.matches('[data-row-link]') === true;
  if ((inner !== null && !link) || event.shiftKey || event.altKey || event.button > 1) return null;
  if (!link && event.button === 0 && window.getSelection()?.toString() !== '') return null;
  const apart = (event.button === 1 || event.ctrlKey || event.metaKey) && !inWindow();
  if (apart && link) return null; // the browser does it
  event.preventDefault();
  return apart ? 'tab' : 'here';
}

/** The number that people know a record by: the agreed one, or the preliminary one until there is. */
export function numberOf(record: { number?: string | null; provisional?: string }): string {
  return record.number ?? record.provisional ?? '';
}
