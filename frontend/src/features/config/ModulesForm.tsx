import { ModuleChoice } from '@/entities/modules/ModuleChoice';
import { useText } from '@/state/language';
import { allModules, useHiddenModules } from '@/state/modules';
import type { PartProps } from './builder/formEdits';

/** Switches modules on and off. One without a setting shows the state that follows from its records. */
export function ModulesForm({ value, change }: PartProps) {
  const texts = useText().modules;
  const hidden = useHiddenModules().keys;
  const shown = allModules.filter((key) => (value[key] ?? !hidden.includes(key)) === true);
  return (
    <ModuleChoice
      label={texts.shown}
      description={texts.hint}
      value={shown}
      onChange={(chosen) => {
        const switched = allModules.filter((key) => chosen.includes(key) !== shown.includes(key));
        change((current) => ({
          ...current,
          ...Object.fromEntries(switched.map((key) => [key, chosen.includes(key)])),
        }));
      }}
    />
  );
}
