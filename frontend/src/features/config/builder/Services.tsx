import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { MultiSelect } from '@/ui/inputs/Select';
import { getStrings, withValue } from '../formValue';
import classes from './builder.module.css';
import { type PartProps, wildcard } from './formEdits';
import { including } from './options';
import { SitesInput } from '../SitesInput';

/** Chooses the services that offer a form, and says for each whether people can order it there. */
export function Services({ value, change }: PartProps) {
  const texts = useText().formBuilder;
  const services = useQuery(queries.allRecords(['service'], { view: 'all', sort: 'title' })).data;
  const chosen = getStrings(value, 'services');
  const options = (services ?? []).map(({ title }) => ({ value: title, label: title }));
  return (
    <div>
      <MultiSelect
        size="xs"
        label={texts.services}
        description={texts.servicesHint}
        value={chosen}
        data={including([{ value: wildcard, label: texts.allServices }, ...options], chosen)}
        onChange={(next) => {
          const names = next.at(-1) === wildcard ? [wildcard] : next.filter((name) => name !== wildcard);
          change((form) => ({ ...form, services: names }));
        }}
      />
      <ul className={classes.offers}>
        {chosen.length === 0 && <li data-tone="risk">{texts.chooseService}</li>}
        {services !== undefined &&
          chosen
            .filter((name) => name !== wildcard)
            .map((name) => {
              const service = services.find(
                ({ id, title }) => id === name || title.toLowerCase() === name.toLowerCase(),
              );
              if (service === undefined)
                return (
                  <li key={name} data-tone="risk">
                    {texts.unknownService({ name })}
                  </li>
                );
              const isLive = service.status === 'live';
              return (
                <li key={name} data-tone={isLive ? undefined : 'risk'}>
                  {(isLive ? texts.liveService : texts.serviceNotLive)({ name: service.title })}{' '}
                  <Link to="/catalogue/$id" params={{ id: service.id }}>
                    {texts.openService}
                  </Link>
                </li>
              );
            })}
      </ul>
      <SitesInput
        codes={getStrings(value, 'sites')}
        onChange={(codes) => change((form) => withValue(form, 'sites', codes))}
      />
    </div>
  );
}
