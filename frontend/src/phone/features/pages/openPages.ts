import type { PhonePage } from '@/bridge/api.gen';
import type { PushedPage } from '../../pushedPages';

/** An incident for which the person is paged, as known from the last sync, from a push, or from both. */
export interface ShownPage extends Pick<PushedPage, 'id' | 'incident' | 'at' | 'title'> {
  downloaded?: PhonePage;
  pushed?: PushedPage;
}

/** A push can overtake a download that is under way, or the replication to the gateway's node. */
const replicationMs = 30_000;
const withheldLifetimeMs = 24 * 3_600_000;

/** Reports whether the pages that were downloaded at `syncedAt` make a pushed one obsolete. A withheld page is never downloaded. */
export function isSuperseded(page: PushedPage, downloaded: readonly PhonePage[], syncedAt: number): boolean {
  if (page.acknowledgedAt !== undefined) return syncedAt > page.acknowledgedAt;
  const isKnown = downloaded.some(({ record }) => record.id === page.incident);
  return syncedAt - page.receivedAt > (isKnown ? 0 : page.isWithheld ? withheldLifetimeMs : replicationMs);
}

/** Returns one entry for each incident, with its newest page. The order does not change when a page is repeated. */
export function mergePages(downloaded: readonly PhonePage[], pushed: readonly PushedPage[]): ShownPage[] {
  const pages = new Map<string, ShownPage>();
  for (const page of downloaded) {
    const { id, at, record } = page;
    pages.set(record.id, {
      id,
      at,
      incident: record.id,
      title: `${record.number ?? ''} ${record.title}`,
      downloaded: page,
    });
  }
  for (const page of pushed) {
    const known = pages.get(page.incident) ?? page;
    const { id, at } = Date.parse(known.at) > Date.parse(page.at) ? known : page;
    pages.set(page.incident, { ...known, id, at, pushed: page });
  }
  return [...pages.values()];
}
