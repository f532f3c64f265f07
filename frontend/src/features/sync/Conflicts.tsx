import { Group, Switch } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useState } from 'react';
import { useText } from '@/state/language';
import { SegmentedControl } from '@/ui/SegmentedControl';
import { OpenConflicts } from './OpenConflicts';
import { SettledConflicts } from './SettledConflicts';

const lists = ['open', 'settled'] as const;

/** Lists the open or the settled sync conflicts. A switch limits either list to the user's own. */
export function Conflicts() {
  const t = useText();
  const [list, setList] = useState<(typeof lists)[number]>('open');
  const [mine, setMine] = useInputState(false);
  return (
    <>
      <Group mb="md">
        <SegmentedControl
          aria-label={t.sync.decisions}
          data={lists.map((value) => ({ value, label: t.conflicts[value] }))}
          value={list}
          onChange={setList}
        />
        <Switch label={t.sync.onlyMine} checked={mine} onChange={setMine} />
      </Group>
      {list === 'open' ? <OpenConflicts mine={mine} /> : <SettledConflicts mine={mine} />}
    </>
  );
}
