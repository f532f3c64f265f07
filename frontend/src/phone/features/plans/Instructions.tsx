import { Stack } from '@mantine/core';
import type { PhoneStep } from '@/bridge/api.gen';
import { formatDurationMinutes } from '@/lib/time';
import { useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { RenderedText } from '../../ui/layout';
import { RoleNumbers } from './Contacts';

/** Shows who does a step and after which of the other steps, its description and runbook, and whom to call. */
export function Instructions({ step, steps }: { step: PhoneStep; steps: readonly PhoneStep[] }) {
  const t = useText();
  const data = useDataset('plans');
  const { html, runbook: path, contacts = [] } = data?.instructions[step.key] ?? {};
  const runbook = data?.runbooks.find((book) => book.path === path);
  const contactOf = (id: string | undefined) => data?.contacts.find(({ role }) => role.id === id);
  const after = steps.flatMap(({ key }, index) => (step.after?.includes(key) === true ? index + 1 : []));
  const facts = [
    step.from,
    contactOf(step.role)?.role.title,
    formatDurationMinutes(t, step.minutes),
    after.length > 0 && t.plans.after({ count: after.length, numbers: after.join(', ') }),
    step.onlyIf && t.plans.onlyIf({ answers: step.onlyIf.map(({ answer }) => answer).join(', ') }),
    step.answers && t.plans.decision,
  ];
  return (
    <>
      <p className="muted">{facts.filter(Boolean).join(' · ')}</p>
      {html !== undefined && <RenderedText html={html} />}
      <div>
        {runbook !== undefined && (
          <details>
            <summary>
              {t.term('Runbook')}: {runbook.title}
            </summary>
            <RenderedText html={runbook.html} />
          </details>
        )}
        {[...new Set([...contacts, step.role])]
          .flatMap((id) => contactOf(id) ?? [])
          .map((contact) => (
            <details key={contact.role.id} open={contacts.includes(contact.role.id)}>
              <summary>{t.phonePlans.contact({ role: contact.role.title })}</summary>
              <Stack gap="xs" pb="xs">
                <RoleNumbers contact={contact} />
              </Stack>
            </details>
          ))}
      </div>
    </>
  );
}
