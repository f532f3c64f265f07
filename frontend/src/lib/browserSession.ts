/** The id of the person for whom a node's gateway served this page, or undefined if the page belongs to the program on this computer. */
export function sessionPerson(): string | undefined {
  if (typeof document === 'undefined') return undefined;
  return document.head.querySelector<HTMLMetaElement>('meta[name="holdfast-session"]')?.content;
}

/** Reports whether the page runs in a browser session at a node's gateway, where nothing is stored on this computer. */
export const inBrowserSession = (): boolean => sessionPerson() !== undefined;
