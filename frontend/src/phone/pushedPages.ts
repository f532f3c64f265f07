/** A page as the node pushed it (`channel.PushedPage` in Go), with the texts of its notification. */
export interface PushedPage {
  id: string;
  incident: string;
  at: string;
  title: string;
  text: string;
  description?: string;
  /** The incident is restricted and not allowed on phones. */
  isWithheld?: boolean;
  /** In milliseconds, by the phone's clock. */
  receivedAt: number;
  acknowledgedAt?: number;
}

/**
 * Holds the latest pushed page of each incident. A push also arrives where the gateway is out of reach. It is not in the database, because
 * the service worker can be older than the app and its schema.
 */
export const pushedPagesCacheName = 'holdfast-pushed-pages';

const keyOf = ({ incident }: PushedPage) => `/phone/pushed/${incident}`;

export async function savePushedPage(page: PushedPage): Promise<void> {
  await (await caches.open(pushedPagesCacheName)).put(keyOf(page), new Response(JSON.stringify(page)));
}

export async function deletePushedPage(page: PushedPage): Promise<void> {
  await (await caches.open(pushedPagesCacheName)).delete(keyOf(page));
}

export async function readPushedPages(): Promise<PushedPage[]> {
  if (!(await caches.has(pushedPagesCacheName))) return [];
  const responses = await (await caches.open(pushedPagesCacheName)).matchAll();
  return Promise.all(responses.map((response) => response.json() as Promise<PushedPage>));
}
