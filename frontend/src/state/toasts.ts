import { ApiError } from '@/bridge/http';
import { createStore } from '@/lib/store';

export interface Toast {
  id: number;
  since: number;
  tone: 'bad' | 'good' | 'idle';
  /** When empty, the catalogue's message for `code` is shown. */
  message: string;
  code?: string;
  action?: { label: string; run: () => void };
  /** A ticket that the message names. `format` renders the message again once the ticket has its number. */
  ticket?: { id: string; format: (number: string) => string };
  /** The undo entry that the action reverses. The toast is dismissed once that entry is undone. */
  undoes?: unknown;
  /** A secondary action. */
  secondaryAction?: { label: string; run: () => void };
}

/** The visible toasts, oldest first. */
export const toasts = createStore<readonly Toast[]>([]);

const shownMs = 6000;
const graceMs = 1000;
const toastsMax = 4;
let lastId = 0;

/** Shows a toast, replacing an identical one and keeping the newest four. Errors stay; other toasts close after six seconds. */
export function toast(entry: Omit<Toast, 'id' | 'since'>): void {
  const id = ++lastId;
  toasts.set((before) => {
    const others = before.filter((existing) => !isDuplicate(existing, entry));
    return [...others, { ...entry, id, since: Date.now() }].slice(-toastsMax);
  });
  if (entry.tone !== 'bad')
    setTimeout(() => {
      dismissToast(id);
    }, shownMs);
}

/** Reports whether two toasts have the same message, code, tone, ticket and action label. */
function isDuplicate(existing: Toast, entry: Omit<Toast, 'id' | 'since'>): boolean {
  return (
    existing.message === entry.message &&
    existing.code === entry.code &&
    existing.tone === entry.tone &&
    existing.ticket?.id === entry.ticket?.id &&
    existing.action?.label === entry.action?.label
  );
}

/** Shows an error's message and code. It stays until the user closes it or navigates away. */
export function toastError(error: unknown): void {
  const { message, code } = describeError(error);
  toast({ tone: 'bad', message, code });
}

/**
 * Dismisses the errors of the page being left, except those younger than `graceMs`, which the user has not read yet.
 */
export function dismissErrorsOnNavigation(now: number = Date.now()): void {
  toasts.set((before) => before.filter((existing) => existing.tone !== 'bad' || now - existing.since < graceMs));
}

export function dismissToast(id: number): void {
  toasts.set((before) => before.filter((existing) => existing.id !== id));
}

/** Dismisses the toasts that show one of the messages. */
export function dismissMessages(...messages: string[]): void {
  toasts.set((before) => before.filter((existing) => !messages.includes(existing.message)));
}

/** Dismisses the toast whose Undo button belongs to `undone`, an entry of the undo stack. */
export function dismissUndoToast(undone: unknown): void {
  toasts.set((before) => before.filter((existing) => existing.undoes === undefined || existing.undoes !== undone));
}

/** Returns an error's message and code. The message is empty when the program sent none. */
export function describeError(error: unknown): { message: string; code: string } {
  if (error instanceof ApiError) return { message: error.sentence, code: error.code };
  return { message: '', code: error instanceof Error ? error.name : 'unknown' };
}
