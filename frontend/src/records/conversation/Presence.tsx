import { IconPencil, IconUser } from '@tabler/icons-react';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { api } from '@/bridge/api';
import { keys } from '@/bridge/keys';
import { useText } from '@/state/language';
import classes from './conversation.module.css';

/** How often the program hears that the page is open, and how often who is there is looked at while somebody is: words about writing run out. */
const openMs = 20_000;
const lookMs = 4_000;
/** How often it hears that somebody writes. */
const writesMs = 2_000;

/** How many fields for one's words each record has on the screen. Another one that takes the place of the last is no parting. */
const shownFor = new Map<string, number>();
const partingMs = 500;

function stay(id: string): () => void {
  const count = (by: number) => {
    const now = (shownFor.get(id) ?? 0) + by;
    if (now === 0) shownFor.delete(id);
    else shownFor.set(id, now);
  };
  count(1);
  return () => {
    count(-1);
    setTimeout(() => {
      if (!shownFor.has(id)) api.presence(id, 'left').catch(() => undefined);
    }, partingMs);
  };
}

/** Who else has a record open, beside where one writes. What is typed here is told only where somebody is there to read it. */
export function Company({ id, text }: { id: string; text: string }) {
  const t = useText();
  const client = useQueryClient();
  const { data } = useQuery({
    queryKey: keys.presence(id),
    queryFn: () => api.presence(id, 'open'),
    refetchInterval: (query) => ((query.state.data?.people.length ?? 0) > 0 ? lookMs : openMs),
    refetchIntervalInBackground: true,
    retry: false,
    gcTime: 0,
  });
  const others = data?.people ?? [];
  const told = useRef({ text, at: 0 });
  const accompanied = others.length > 0;
  useEffect(() => {
    if (told.current.text === text) return;
    told.current.text = text;
    if (!accompanied || text === '' || Date.now() - told.current.at < writesMs) return;
    told.current.at = Date.now();
    api.presence(id, 'writes').then(
      (answer) => client.setQueryData(keys.presence(id), answer),
      () => undefined, // it is news of a moment: the next one says it again
    );
  }, [accompanied, client, id, text]);
  useEffect(() => stay(id), [id]);
  const writing = others.filter((one) => one.writes);
  const shown = writing.length > 0 ? writing : others;
  const names = shown.map((one) => one.title).join(', ');
  const Picture = writing.length > 0 ? IconPencil : IconUser;
  return (
    <div className={classes.company} data-writing={writing.length > 0} role="status" aria-label={t.presence.label}>
      {shown.length > 0 && (
        <>
          <Picture size={14} stroke={1.5} aria-hidden />
          {writing.length > 0 ? t.presence.writes(names, writing.length) : t.presence.here(names, others.length)}
        </>
      )}
    </div>
  );
}
