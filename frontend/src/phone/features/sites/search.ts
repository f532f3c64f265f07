import type { PhoneJob, PhoneListedAsset } from '@/bridge/api.gen';
import { fold } from '@/ui/inputs/pickerOptions';

const foldedTexts = new WeakMap<object, string>();

/** Returns the items whose text has every typed word, ignoring case and accents. Each text is folded once, not on every key press. */
function search<Item extends object>(items: readonly Item[], typed: string, textOf: (item: Item) => unknown[]): Item[] {
  const words = fold(typed).split(/\s+/).filter(Boolean);
  return items.filter((item) =>
    words.every((word) => {
      const text = foldedTexts.get(item) ?? fold(textOf(item).join(' '));
      foldedTexts.set(item, text);
      return text.includes(word);
    }),
  );
}

/** The node has sanitised the HTML, so this is enough for comparing words. Parsing 2,000 texts would delay the first key press. */
const withoutTags = (html: string) =>
  html
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll('&amp;', '&')
    .replaceAll('&#39;', "'");

export const searchTickets = (tickets: readonly PhoneJob[], typed: string): PhoneJob[] =>
  search(tickets, typed, (job) => [
    job.number ?? job.provisional,
    job.title,
    job.place,
    job.contact?.name,
    job.assignee?.title,
    withoutTags(job.descriptionHtml),
  ]);

export const searchAssets = (assets: readonly PhoneListedAsset[], typed: string): PhoneListedAsset[] =>
  search(assets, typed, (asset) => [
    asset.number,
    asset.title,
    asset.tag,
    asset.serial,
    asset.model,
    asset.location,
    asset.user,
  ]);
