import { Alert, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { reveal } from '@/ui/reveal';
import classes from './newticket.module.css';

/**
 * Offers the request forms of the chosen service in place of a free-text request. `service` is an id, or empty. A form continues
 * with the draft of the request, which `onOpen` must save. A service that is not live links to what it lacks.
 */
export function ServiceForms({ service, onOpen }: { service: string; onOpen: () => void }) {
  const t = useText();
  const forms = useQuery({ ...queries.forms(service), enabled: service !== '' }).data;
  const record = useQuery({ ...queries.basicRecord(service), enabled: forms?.length === 0 }).data;
  if (service === '') return <p className="muted">{t.newTicket.chooseService}</p>;
  if (record?.fields.some(({ name, value }) => name === 'stage' && value !== 'live') === true)
    return (
      <p className="muted">
        {t.ordering.notLive}{' '}
        <Link to="/catalogue/$id" params={{ id: service }}>
          {t.ordering.openService}
        </Link>
      </p>
    );
  if (forms === undefined || forms.length === 0) return null;
  return (
    <Alert
      key={service}
      ref={reveal}
      className={classes.serviceForms ?? ''}
      role="note"
      variant="light"
      title={t.newTicket.serviceForms}
    >
      <Group gap="md">
        {forms.map((form) => (
          <Link
            key={form.key}
            to="/catalogue/$id/request/$form"
            params={{ id: service, form: form.key }}
            search={{ from: 'draft' }}
            onClick={onOpen}
          >
            {t.term(form.label)}
          </Link>
        ))}
      </Group>
      {t.newTicket.serviceFormsHint}
    </Alert>
  );
}
