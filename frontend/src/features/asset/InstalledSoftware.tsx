import { ActionIcon, Button, TextInput } from '@mantine/core';
import { IconX } from '@tabler/icons-react';
import { type SubmitEvent, useState } from 'react';
import { useText } from '@/state/language';
import type { SectionProps } from '@/records/feature';
import { Section } from '@/ui/page';
import classes from './asset.module.css';

/** A program as an asset keeps it: name, version, edition and publisher, with this between them. */
const between = '|';
/** From so many on, they are looked through by words. */
const many = 12;

/** What is installed on a device. An inventory brings it; what it misses is typed. */
export function Programs({ record, edits }: SectionProps) {
  const t = useText();
  const [sought, setSought] = useState('');
  const [name, setName] = useState('');
  const [version, setVersion] = useState('');
  const field = record.fields.find((one) => one.name === 'software');
  if (field === undefined) return null;
  const all = (Array.isArray(field.value) ? field.value.map(String) : []).sort((a, b) => a.localeCompare(b));
  const fitting = all.filter((one) => one.toLowerCase().includes(sought.trim().toLowerCase()));
  const shown = fitting.slice(0, sought.trim() === '' ? many : fitting.length);
  const fixed = field.readOnly === true;
  const add = async (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const parts = [name, version].map((part) => part.replaceAll(between, ' ').trim());
    const value = parts.join(between).replace(/\|+$/, '');
    if (value === '') return;
    if (await edits.save('edit', [{ op: 'add', field: 'software', value }])) {
      setName('');
      setVersion('');
    }
  };
  return (
    <Section title={t.contracts.software} hint={all.length === 0 ? undefined : all.length}>
      {all.length > many && (
        <TextInput
          size="xs"
          mb="xs"
          aria-label={t.contracts.find}
          placeholder={t.contracts.find}
          value={sought}
          onChange={(event) => {
            setSought(event.currentTarget.value);
          }}
        />
      )}
      {all.length === 0 && <p className="faint">{t.contracts.noSoftware}</p>}
      <ul className={classes.programs} aria-label={t.contracts.software}>
        {shown.map((one) => {
          const [program = '', ...further] = one.split(between);
          return (
            <li key={one}>
              <span className="ellipsis">{program}</span>
              <span className="muted num ellipsis">{further.filter((part) => part !== '').join(', ')}</span>
              {!fixed && (
                <ActionIcon
                  size={24}
                  aria-label={t.contracts.remove(program)}
                  onClick={() => void edits.save('edit', [{ op: 'remove', field: 'software', value: one }])}
                >
                  <IconX size={14} stroke={1.5} />
                </ActionIcon>
              )}
            </li>
          );
        })}
      </ul>
      {fitting.length > shown.length && <p className="faint">{t.contracts.more(fitting.length - shown.length)}</p>}
      {!fixed && (
        <form className={classes.adding} onSubmit={(event) => void add(event)}>
          <TextInput
            size="xs"
            aria-label={t.contracts.program}
            placeholder={t.contracts.program}
            value={name}
            onChange={(event) => {
              setName(event.currentTarget.value);
            }}
          />
          <TextInput
            size="xs"
            aria-label={t.contracts.version}
            placeholder={t.contracts.version}
            value={version}
            onChange={(event) => {
              setVersion(event.currentTarget.value);
            }}
          />
          <Button size="xs" variant="default" type="submit" disabled={name.trim() === ''}>
            {t.contracts.add}
          </Button>
        </form>
      )}
    </Section>
  );
}
