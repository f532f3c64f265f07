import { Radio } from '@mantine/core';
import { useEffect, useState } from 'react';
import { RefInput } from '@/records/fields/RefInput';
import { useText } from '@/state/language';

interface Props {
  tool: string;
  /** receives `agents` or the id of a team, and undefined while the answer is incomplete */
  onChange: (readers: string | undefined) => void;
}

/** Asks who may read the imported tickets. Nothing is preselected. */
export function ReadersQuestion({ tool, onChange }: Props) {
  const messages = useText().apiImport.readers;
  const [choice, setChoice] = useState<string | null>(null);
  const [team, setTeam] = useState<{ id: string | null; name: string }>({ id: null, name: '' });
  // An answer must not outlive its question, which returns after an undo.
  useEffect(
    () => () => {
      onChange(undefined);
    },
    [onChange],
  );
  return (
    <>
      <Radio.Group
        label={messages.question}
        description={messages.hint({ tool })}
        value={choice}
        onChange={(chosen) => {
          setChoice(chosen);
          onChange(chosen === 'agents' ? chosen : (team.id ?? undefined));
        }}
      >
        <Radio value="agents" mt="xs" label={messages.agents} />
        <Radio value="team" mt="xs" label={messages.oneTeam} />
      </Radio.Group>
      {choice === 'team' && (
        <RefInput
          target="team"
          label={messages.team}
          value={team.id}
          display={team.name}
          onChange={(id, name) => {
            setTeam({ id, name });
            onChange(id ?? undefined);
          }}
        />
      )}
    </>
  );
}
