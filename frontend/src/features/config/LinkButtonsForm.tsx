import { Checkbox, Group, Stack, TagsInput } from '@mantine/core';
import { useText } from '@/state/language';
import { Select } from '@/ui/inputs/Select';
import type { PartProps } from './builder/formEdits';
import { CommitInput } from './CommitInput';
import { getMappings, getString, getStrings, type Mapping, replaceAt, withValue } from './formValue';
import { RemoveButton } from './PresetFields';
import classes from './sla.module.css';

const pages = ['assets', 'people', 'tickets'] as const;
const onDevices = ['assets', 'tickets'];

/** The addresses of common tools. Those for remote support find a computer by its name. */
const presets = [
  { label: 'Teams chat', address: 'https://teams.microsoft.com/l/chat/0/0?users={email}', show_on: pages },
  {
    label: 'Intune',
    address:
      'https://intune.microsoft.com/#view/Microsoft_Intune_Devices/DeviceSettingsMenuBlade/~/overview/mdmDeviceId/{intune_id}',
    show_on: onDevices,
  },
  { label: 'AnyDesk', address: 'anydesk:{name}@ad', show_on: onDevices },
  { label: 'RustDesk', address: 'rustdesk://connection/new/{ip_address}', show_on: onDevices },
  { label: 'TeamViewer', address: 'teamviewer10://control?device={name}', show_on: onDevices },
  { label: 'Remote Desktop', address: 'rdp://full%20address=s:{name}', show_on: onDevices },
  { label: 'VNC', address: 'vnc://{name}', show_on: onDevices },
  { label: 'SSH', address: 'ssh://{name}', show_on: onDevices },
];

/** Edits the link buttons, and the schemes that they may open. */
export function LinkButtonsForm({ value, change }: PartProps) {
  const texts = useText().linkButtons;
  const offered = [...presets, { label: texts.other, address: 'https://example.org/{serial}', show_on: ['assets'] }];
  const changeButtons = (next: (buttons: readonly Mapping[]) => readonly Mapping[]) => {
    change((current) => withValue(current, 'buttons', next(getMappings(current, 'buttons'))));
  };
  const add = (button: (typeof offered)[number]) => {
    const scheme = button.address.replace(/:.*/, '');
    changeButtons((buttons) => [...buttons, button]);
    if (scheme !== 'https')
      change((current) => withValue(current, 'schemes', [...new Set([...getStrings(current, 'schemes'), scheme])]));
  };
  return (
    <Stack maw={720}>
      <p className={classes.hint}>{texts.hint({ examples: '{name}, {serial}, {email}, {number}' })}</p>
      {getMappings(value, 'buttons').map((button, at) => (
        <ButtonFields
          key={at}
          button={button}
          set={(name, next) => {
            changeButtons((buttons) => replaceAt(buttons, at, { ...buttons[at], [name]: next }));
          }}
          remove={() => {
            changeButtons((buttons) => buttons.filter((_, other) => other !== at));
          }}
        />
      ))}
      <Select
        size="xs"
        className={classes.addField}
        aria-label={texts.add}
        placeholder={texts.add}
        value={null}
        data={offered.map(({ label }) => label)}
        onChange={(chosen) => {
          for (const button of offered) if (button.label === chosen) add(button);
        }}
      />
      <TagsInput
        size="xs"
        label={texts.schemes}
        description={texts.schemesHint}
        value={getStrings(value, 'schemes')}
        onChange={(schemes) => {
          change((current) => withValue(current, 'schemes', schemes));
        }}
      />
    </Stack>
  );
}

interface ButtonFieldsProps {
  button: Mapping;
  set: (name: string, value: unknown) => void;
  remove: () => void;
}

function ButtonFields({ button, set, remove }: ButtonFieldsProps) {
  const t = useText();
  const label = getString(button, 'label');
  const commitTo = (name: string) => (text: string) => (text === '' ? false : void set(name, text));
  return (
    <section className={classes.section} aria-label={label}>
      <Group justify="space-between">
        <h3 className={classes.title}>{label}</h3>
        <RemoveButton itemName={label} onClick={remove} />
      </Group>
      <CommitInput label={t.common.name} visible value={label} commit={commitTo('label')} />
      <CommitInput
        label={t.linkButtons.address}
        visible
        value={getString(button, 'address')}
        commit={commitTo('address')}
      />
      <Checkbox.Group
        size="xs"
        label={t.linkButtons.showOn}
        value={getStrings(button, 'show_on')}
        onChange={(next) => {
          set('show_on', next);
        }}
      >
        <Group mt={4}>
          {pages.map((page) => (
            <Checkbox key={page} value={page} label={t.navigation[page]} />
          ))}
        </Group>
      </Checkbox.Group>
    </section>
  );
}
