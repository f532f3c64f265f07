import { Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { PolicyVersion } from '@/bridge/api.gen';
import { governanceApi, governanceQueries } from '@/bridge/governance';
import { formatDate, formatDateTime } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { toastError } from '@/state/toasts';
import shared from '@/ui/area.module.css';
import type { SectionProps } from '@/records/feature';
import { Html } from '@/records/Html';
import { mayCreate, useKind } from '@/records/kinds';
import { Section } from '@/ui/page';
import { ShowMore, useShowMore } from '@/ui/ShowMore';
import classes from './governance.module.css';

/** Shows the published versions of a policy and who has confirmed reading it, and offers to confirm or publish. */
export function PolicyVersions({ record }: SectionProps) {
  const t = useText();
  const language = useLanguage();
  const mayPublish = mayCreate(useKind('policy'));
  const policy = useQuery(governanceQueries.policy(record.id)).data;
  const paging = useShowMore(policy?.readers ?? [], 50);
  if (policy === undefined) return null;
  const [current, ...earlier] = policy.versions;
  const versionLabel = ({ number, at, by }: PolicyVersion) =>
    [t.governance.version({ version: number }), formatDate(new Date(at), language), by].join(' · ');
  return (
    <Section title={t.governance.publishedVersion} hint={current && versionLabel(current)}>
      {current === undefined ? <p className="muted">{t.governance.unpublished}</p> : <Html html={current.html} />}
      <Group my="sm">
        {current !== undefined && !policy.read && (
          <Button onClick={() => void governanceApi.confirm(record.id, current.id).catch(toastError)}>
            {t.governance.confirm}
          </Button>
        )}
        {policy.unpublished && mayPublish && (
          <Button variant="default" onClick={() => void governanceApi.publish(record.id).catch(toastError)}>
            {t.governance.publish}
          </Button>
        )}
      </Group>
      {current !== undefined && (
        <details className={classes.folded}>
          <summary>
            {t.governance.readBy({
              count: policy.readers.filter(({ at }) => at !== undefined).length,
              total: paging.all,
            })}
          </summary>
          <ul className={shared.lines}>
            {paging.shown.map(({ id, name, at }) => (
              <li key={id}>
                <span className={shared.wide}>{name}</span>
                {at === undefined ? t.governance.notRead : formatDateTime(new Date(at), language)}
              </li>
            ))}
          </ul>
          <ShowMore state={paging} />
        </details>
      )}
      {earlier.map((version) => (
        <details key={version.id} className={classes.folded}>
          <summary>{versionLabel(version)}</summary>
          <Html html={version.html} />
        </details>
      ))}
    </Section>
  );
}
