import { Alert, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';

/**
 * Offers the request forms of the chosen service in place of a free-text request. `service` and
 * `requester` are ids, or empty. A form opens with the same requester.
 */
export function ServiceForms({ service, requester }: { service: string; requester: string }) {
  const t = useText();
  const forms = useQuery({ ...queries.forms(service), enabled: service !== '' }).data ?? [];
  if (service === '') return <p className="muted">{t.newTicket.chooseService}</p>;
  if (forms.length === 0) return null;
  return (
    <Alert role="note" variant="light" title={t.newTicket.serviceForms}>
      <Group gap="md">
        {forms.map((form) => (
          <Link
            key={form.key}
            to="/catalogue/$id/request/$form"
            params={{ id: service, form: form.key }}
            search={requester === '' ? {} : { caller: requester }}
          >
            {t.term(form.label)}
          </Link>
        ))}
      </Group>
      {t.newTicket.serviceFormsHint}
    </Alert>
  );
}
