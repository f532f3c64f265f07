import { Checkbox, SimpleGrid } from '@mantine/core';
import { useText } from '@/state/language';
import { allModules, type ModuleKey } from '@/state/modules';

interface ModuleChoiceProps {
  label: string;
  description: string;
  value: readonly ModuleKey[];
  onChange: (value: ModuleKey[]) => void;
}

/** Chooses the modules that are switched on. */
export function ModuleChoice({ value, onChange, ...texts }: ModuleChoiceProps) {
  const { names, about } = useText().modules;
  return (
    <Checkbox.Group
      {...texts}
      value={[...value]}
      onChange={(chosen) => {
        onChange(allModules.filter((key) => chosen.includes(key)));
      }}
    >
      <SimpleGrid cols={2} mt="sm" verticalSpacing="sm">
        {allModules.map((key) => (
          <Checkbox key={key} value={key} label={names[key]} description={about[key]} />
        ))}
      </SimpleGrid>
    </Checkbox.Group>
  );
}
