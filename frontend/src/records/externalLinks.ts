import type { MouseEvent } from 'react';
import { inWindow, openLink } from '@/bridge/window';
import { toastError } from '@/state/toasts';

/** Handles a click on a link that leaves Holdfast. The native window passes it to the system, and a browser follows it itself. */
export function followExternalLink(event: MouseEvent<HTMLAnchorElement>): void {
  if (!inWindow()) return;
  event.preventDefault();
  openLink(event.currentTarget.href).catch(toastError);
}
