import { ApiError } from './http';

/** Access to the native (Wails) window. In a browser, each function falls back to the closest equivalent. */

/**
 * The options of a save dialog: `name` is the suggested file name, `kind` labels the file type, and `extensions` have
 * no dot.
 */
export interface FileDialogOptions {
  title: string;
  name: string;
  kind: string;
  extensions: string[];
}

interface WindowMethods {
  SaveFile?(options: FileDialogOptions): Promise<{ path: string; cancelled: boolean }>;
  SaveText?(options: FileDialogOptions, text: string): Promise<{ path: string; cancelled: boolean }>;
  SaveAnswers?(options: FileDialogOptions, addresses: string[]): Promise<{ path: string; cancelled: boolean }>;
  Notify?(title: string, body: string, number: string): Promise<void>;
  OpenLink?(address: string): Promise<void>;
  OpenLinkButton?(address: string): Promise<void>;
  SetTheme?(theme: string): Promise<void>;
  SetTitle?(title: string): Promise<void>;
  Print?(): Promise<void>;
  WantedScreen?(): Promise<string>;
  HandedOver?(): Promise<void>;
  Rendered?(title: string, path: string, text: string): Promise<void>;
}

interface WindowHost {
  runtime?: { EventsOn(name: string, listener: (...data: unknown[]) => void): () => void };
  go?: { desktop?: { Window?: WindowMethods } };
}

const host = (): WindowHost => window as unknown as WindowHost;
const methods = (): WindowMethods | undefined => host().go?.desktop?.Window;

/** Reports whether the interface runs in the native desktop window rather than in a browser. */
export function inWindow(): boolean {
  return host().runtime !== undefined && methods() !== undefined;
}

/** Reports whether the interface runs in the native window on Linux, whose web view is WebKitGTK. */
export const inLinuxWindow = (): boolean => inWindow() && navigator.userAgent.includes('Linux');

/** Subscribes to an event of the native window and returns a function that unsubscribes. Does nothing in a browser. */
export function onWindowEvent(name: string, listener: (data: unknown) => void): () => void {
  return (
    host().runtime?.EventsOn(name, (...data) => {
      listener(data[0]);
    }) ?? (() => {})
  );
}

/** Makes the window wait for `flush` before it closes. Returns a function that unsubscribes. */
export function beforeWindowCloses(flush: () => Promise<void>): () => void {
  return onWindowEvent('holdfast:closing', () => {
    void flush().finally(() => methods()?.HandedOver?.());
  });
}

/** Opens a web or mail address outside the program. */
export async function openLink(address: string): Promise<void> {
  const opened = methods()?.OpenLink?.(address);
  if (opened === undefined) window.open(address, '_blank', 'noopener,noreferrer');
  await opened?.catch((cause: unknown) => {
    throw toApiError(cause);
  });
}

/** Has the native window open the address of a link button, whose scheme an administrator must have allowed. */
export async function openLinkButton(address: string): Promise<void> {
  await methods()
    ?.OpenLinkButton?.(address)
    .catch((cause: unknown) => {
      throw toApiError(cause);
    });
}

/** Returns the path of a pending holdfast:// link and clears it; '' when there is none. */
export async function takeDeepLink(): Promise<string> {
  return (await methods()?.WantedScreen?.()) ?? '';
}

/** Opens a screen in a new tab of the browser. */
export function openTab(path: string): void {
  window.open(path, '_blank', 'noopener');
}

/** Shows the print dialog. The native window does that itself, because the web view of macOS ignores `window.print`. */
export function printPage(): void {
  const printing = methods()?.Print?.();
  if (printing === undefined) window.print();
  else void printing.catch(() => window.print());
}

/** Passes the theme to the native window. Does nothing in a browser, and ignores failures. */
export function setWindowTheme(theme: string): void {
  void methods()
    ?.SetTheme?.(theme)
    .catch(() => undefined);
}

/** Sets the title of the window or the browser tab. */
export function setWindowTitle(title: string): void {
  document.title = title;
  void methods()
    ?.SetTitle?.(title)
    .catch(() => undefined);
}

/**
 * Tells the native window that the first screen is painted, with its title, path and text, so that scripts such as the smoke test can wait
 * for it. Does nothing in a browser.
 */
export function reportRendered(text: string): void {
  void methods()
    ?.Rendered?.(document.title, location.pathname, text)
    .catch(() => undefined);
}

/**
 * Asks for the path of a file that the program will write itself. Returns null when the user cancels, and in a browser.
 */
export async function chooseFile(options: FileDialogOptions): Promise<string | null> {
  const result = await methods()
    ?.SaveFile?.(options)
    .catch((cause: unknown) => {
      throw toApiError(cause);
    });
  return result === undefined || result.cancelled ? null : result.path;
}

let notificationMask: string | undefined;

/** Replaces the content of all further system notifications, which would outlast the session of the person whom they are for. */
export function maskNotifications(text: string): void {
  notificationMask = text;
}

/**
 * Shows a system notification, whose content is replaced if `maskNotifications` has set a mask. A browser shows it only if permitted, and
 * replaces an earlier one with the same key. On Windows, a click opens the record with the number.
 */
export function notify(key: string, subject: string, details: string, number = ''): void {
  const [title, body] = notificationMask === undefined ? [subject, details] : ['Holdfast', notificationMask];
  const sent = methods()?.Notify?.(title, body, number);
  if (sent !== undefined) void sent.catch(() => undefined);
  else if (typeof Notification !== 'undefined' && Notification.permission === 'granted')
    new Notification(title, { body, tag: key });
}

/** Saves text as a file. Returns its path in the window, its name in a browser, or null when the user cancels. */
export async function saveText(options: FileDialogOptions, text: string, type: string): Promise<string | null> {
  const saving = methods()?.SaveText?.(options, text);
  if (saving !== undefined) {
    const result = await saving.catch((cause: unknown) => {
      throw toApiError(cause);
    });
    return result.cancelled ? null : result.path;
  }
  const address = URL.createObjectURL(new Blob([text], { type }));
  const link = document.createElement('a');
  link.href = address;
  link.download = options.name;
  link.click();
  setTimeout(() => {
    URL.revokeObjectURL(address);
  }, 10_000);
  return options.name;
}

/**
 * Downloads the addresses to files: one under the suggested name, several with the suffixes .001, .002 and so on.
 * Returns the path (in a browser, the name), or null when the user cancels.
 */
export async function saveDownloads(options: FileDialogOptions, addresses: string[]): Promise<string | null> {
  const saving = methods()?.SaveAnswers?.(options, addresses);
  if (saving !== undefined) {
    const result = await saving.catch((cause: unknown) => {
      throw toApiError(cause);
    });
    return result.cancelled ? null : result.path;
  }
  for (const [i, address] of addresses.entries()) {
    const link = document.createElement('a');
    link.href = address;
    link.download = addresses.length === 1 ? options.name : `${options.name}.${String(i + 1).padStart(3, '0')}`;
    link.click();
    // Browsers drop all but the last of several downloads that begin at once.
    if (i < addresses.length - 1)
      await new Promise((resolve) => {
        setTimeout(resolve, 500);
      });
  }
  return options.name;
}

/** Converts the error of a failed call to the native window, whose message holds a code and a sentence as JSON, to an ApiError. */
function toApiError(cause: unknown): ApiError {
  const message = cause instanceof Error ? cause.message : String(cause);
  try {
    const { code, sentence } = JSON.parse(message) as { code?: string; sentence?: string };
    return new ApiError(sentence ?? '', code ?? 'window', 0);
  } catch {
    return new ApiError('', 'window', 0);
  }
}
