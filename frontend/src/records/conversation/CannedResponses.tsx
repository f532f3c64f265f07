import { useQuery } from '@tanstack/react-query';
import type { ReadyReply } from '@/bridge/api.gen';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { type Offer, useOffer } from './useSuggestions';

/** What is looked for: the word behind a "/" at the end of what is written. */
const asked = /(^|\s)\/([^\s/]*)$/;

const offeredMax = 8;

/** Texts that are sent often, found by "/" while one writes. */
export function useReadyReplies(
  id: string,
  note: boolean,
  text: string,
  take: (text: string, reply: ReadyReply) => void,
): Offer {
  const t = useText();
  const match = asked.exec(text);
  const words = (match?.[2] ?? '').toLowerCase();
  const { data } = useQuery({ ...queries.cannedResponses(id), enabled: match !== null });
  const fits = (data?.replies ?? [])
    .filter((one) => (one.note === true) === note && t.common.word(one.label).toLowerCase().includes(words))
    .slice(0, offeredMax);
  return useOffer(
    text,
    t.ticket.readyReplies,
    match === null
      ? []
      : fits.map((reply) => ({
          key: reply.key,
          title: t.common.word(reply.label),
          hint: (reply.says.length > 0 ? reply.says.map(t.common.word).join(' · ') : reply.text.split('\n')[0]) ?? '',
          choose: () => {
            take(text.slice(0, match.index) + (match[1] ?? '') + reply.text, reply);
          },
        })),
  );
}
