import type { MouseEvent } from 'react';
import { inWindow, openLink } from '@/bridge/window';
import { toastError } from '@/state/toasts';

/** Returns the tel: address of a phone number as people write it. The "(0)" that some put after a country code is not dialled. */
export const phoneLink = (phone: string): string =>
  `tel:${phone.replace(/^(\+\d+)\s*\(0\)/, '$1').replace(/[^+\d]/g, '')}`;

/** Handles a click on a link that leaves Holdfast. The native window passes it to the system, and a browser follows it itself. */
export function followExternalLink(event: MouseEvent<HTMLAnchorElement>): void {
  if (!inWindow()) return;
  event.preventDefault();
  openLink(event.currentTarget.href).catch(toastError);
}
