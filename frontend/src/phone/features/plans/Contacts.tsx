import { Button, Stack } from '@mantine/core';
import { IconPhone } from '@tabler/icons-react';
import type { EmergencyContact, RoleContact } from '@/bridge/api.gen';
import { findPhoneNumbers } from '@/lib/phoneNumbers';
import { useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { Card } from '../../ui/layout';
import { Screen } from '../../ui/Screen';

/** Lists the emergency roles, each followed by those that it calls. */
export function CallTreeScreen() {
  const t = useText();
  const contacts = useDataset('plans')?.contacts ?? [];
  return (
    <Screen title={t.continuity.tabs.contacts} back="/plans">
      {contacts.length === 0 && <p className="muted">{t.continuity.noRoles}</p>}
      {contacts.map((contact) => (
        <Card key={contact.role.id}>
          <h2>{contact.role.title}</h2>
          {contact.calledBy !== undefined && (
            <p className="muted">
              {t.continuity.calledBy}: {contact.calledBy.title}
            </p>
          )}
          <RoleNumbers contact={contact} />
        </Card>
      ))}
    </Screen>
  );
}

/** Shows a role's holder, deputy and hotline, with buttons that call them. */
export function RoleNumbers({ contact: { role, holder, deputy, hotline } }: { contact: RoleContact }) {
  const t = useText();
  const person = (contact: EmergencyContact | undefined, ...position: string[]) =>
    contact && (
      <Numbers
        name={contact.person.title}
        detail={[...position, ...(contact.stale && contact.phone !== '' ? [t.phonePlans.unconfirmed] : [])].join(' · ')}
        typed={contact.phone}
      />
    );
  return (
    <>
      {person(holder)}
      {person(deputy, t.continuity.deputy)}
      {hotline !== '' && <Numbers name={role.title} detail={t.term('Hotline')} typed={hotline} />}
    </>
  );
}

/** Shows a button for each number in a text, and the text itself if it says more, such as a customer number. */
function Numbers({ name, detail, typed }: { name: string; detail: string; typed: string }) {
  const t = useText();
  const numbers = findPhoneNumbers(typed);
  return (
    <Stack gap={4}>
      <p>
        {name} {detail !== '' && <span className="muted">· {detail}</span>}
      </p>
      {typed !== (numbers[0]?.text ?? '') && <p>{typed}</p>}
      {numbers.map(({ text, href }, index) => (
        <Button
          key={index}
          component="a"
          href={href}
          variant="default"
          leftSection={<IconPhone aria-hidden />}
          aria-label={t.phonePlans.call({ name, number: text })}
        >
          {text}
        </Button>
      ))}
    </Stack>
  );
}
