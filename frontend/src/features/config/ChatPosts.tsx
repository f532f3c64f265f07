import { Alert, Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { channelQueries } from '@/bridge/channels';
import { isChat } from '@/entities/connection/channelTypes';
import { useText } from '@/state/language';
import { Select } from '@/ui/inputs/Select';
import { CommitInput } from './CommitInput';
import { type Mapping, type UpdateValue, getMapping, getMappings, getString, withValue } from './formValue';
import { RemoveButton } from './PresetFields';
import classes from './sla.module.css';

/** Edits the messages that a rule posts (the list "then.chat" in its file), each with a channel and a text. */
export function ChatPosts({ value, change }: { value: Mapping; change: UpdateValue }) {
  const messages = useText().channels;
  const { data, error } = useQuery(channelQueries.all());
  const names = (data?.channels ?? [])
    .filter(({ settings }) => isChat(settings.type) || (settings.type === 'ntfy' && settings.to !== undefined))
    .map(({ settings }) => settings.name);
  const changePosts = (next: (posts: readonly Mapping[]) => readonly Mapping[]) => {
    change((current) => {
      const action = getMapping(current, 'then');
      return withValue(current, 'then', withValue(action, 'chat', next(getMappings(action, 'chat'))));
    });
  };
  const setInPost = (at: number, name: string, text: string) => {
    changePosts((posts) => posts.map((post, i) => (i === at ? withValue(post, name, text) : post)));
  };
  return (
    <section className={classes.section} aria-label={messages.rule.title}>
      <h3 className={classes.title}>{messages.rule.title}</h3>
      <p className={classes.hint}>
        {data !== undefined && names.length === 0 ? messages.rule.noChannels : messages.rule.hint}
      </p>
      {error !== null && <Alert color="red">{error.message}</Alert>}
      {getMappings(getMapping(value, 'then'), 'chat').map((post, at) => {
        const channel = getString(post, 'channel');
        return (
          <div key={at}>
            <div className={classes.condition}>
              <span>{messages.channel}</span>
              <Select
                size="xs"
                aria-label={messages.channel}
                value={channel}
                data={[...new Set([...names, channel])]}
                onChange={(name) => {
                  setInPost(at, 'channel', name);
                }}
              />
              <RemoveButton
                itemName={channel}
                onClick={() => {
                  changePosts((posts) => posts.filter((_, i) => i !== at));
                }}
              />
            </div>
            <CommitInput
              type="multiline"
              visible
              label={messages.rule.text}
              value={getString(post, 'text')}
              commit={(text) => {
                setInPost(at, 'text', text);
              }}
            />
          </div>
        );
      })}
      <div>
        <Button
          size="compact-xs"
          variant="default"
          disabled={names.length === 0}
          onClick={() => {
            changePosts((posts) => [...posts, { channel: names[0], text: '{title}' }]);
          }}
        >
          {messages.rule.add}
        </Button>
      </div>
    </section>
  );
}
