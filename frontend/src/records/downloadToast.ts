import { inWindow } from '@/bridge/window';
import type { Catalogue } from '@/lib/i18n';
import { toast } from '@/state/toasts';

/** Confirms the result of `saveDownloads`, unless it was cancelled. A browser chooses the file's name itself, so only the window names it. */
export function toastDownload(t: Catalogue, path: string | null): void {
  if (path === null) return;
  toast({ tone: 'good', message: inWindow() ? t.importExport.exported({ path }) : t.importExport.downloadStarted });
}
