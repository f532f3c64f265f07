import { Link } from '@tanstack/react-router';
import { useId } from 'react';
import type { ConfigStatus } from '@/bridge/api.gen';
import type { Catalogue } from '@/lib/i18n';
import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { useIsOffered } from '@/records/useIsOffered';
import { pages, topicAddress } from './addresses';
import { ConfigPage } from './ConfigPage';
import { Marks } from './Marks';
import classes from './pages.module.css';
import { StarterUpdates } from './StarterUpdates';
import { isRunbook, type Topic, topicGroups, topicOf, topics } from './topicList';

interface Destination {
  to: string;
  group: Topic['group'];
  label: string;
  description: string;
  /** Reports whether a file is edited on this page. */
  covers: (path: string) => boolean;
}

const isRoleFile = (path: string) => /^(roles\.yaml|rights\/|access\/duties\.yaml)/.test(path);

/** Returns the pages that the overview links to, in their order within each group. */
function destinations(t: Catalogue, listed: readonly Topic[]): Destination[] {
  const { about } = t.configPages;
  return [
    { to: pages.roles, group: 'access', label: t.roles.title, description: about.roles, covers: isRoleFile },
    ...listed.map((topic) => ({
      to: topicAddress(topic),
      group: topic.group,
      label: t.configTopics[topic.id],
      description: about[topic.id],
      covers: (path: string) => topicOf(path) === topic || topicOf(path)?.partOf === topic.id,
    })),
    {
      to: pages.automationReview,
      group: 'access',
      label: t.automationReview.title,
      description: t.automationReview.about,
      covers: () => false,
    },
    {
      to: pages.runbooks,
      group: 'documents',
      label: t.config.runbooks,
      description: about.runbooks,
      covers: isRunbook,
    },
    {
      to: pages.files,
      group: 'documents',
      label: t.configPages.allFiles,
      description: about.files,
      covers: (path) => topicOf(path) === undefined && !isRoleFile(path) && !isRunbook(path),
    },
  ];
}

/** The first page of the configuration: every topic in groups, and who published the active version. */
export function Overview() {
  const t = useText();
  const isOffered = useIsOffered();
  const all = destinations(
    t,
    topics.filter((topic) => topic.partOf === undefined && isOffered(topic)),
  );
  return (
    <ConfigPage title={t.config.title}>
      {(state) => (
        <>
          <StarterUpdates />
          <div className={classes.groups}>
            {topicGroups.map((group) => (
              <section key={group} aria-label={t.configPages.groups[group]}>
                <h2>{t.configPages.groups[group]}</h2>
                <ul>
                  {all
                    .filter((destination) => destination.group === group)
                    .map((destination) => (
                      <DestinationLink key={destination.to} destination={destination} state={state} />
                    ))}
                </ul>
              </section>
            ))}
          </div>
          <p className="muted">
            {state.by !== undefined && state.by !== '' && t.config.publishedBy({ person: state.by })}{' '}
            <RelativeTime at={state.publishedAt} />{' '}
            <span className="faint mono" title={state.commit}>
              {state.commit.slice(0, 10)}
            </span>
          </p>
        </>
      )}
    </ConfigPage>
  );
}

function DestinationLink({ destination, state }: { destination: Destination; state: ConfigStatus }) {
  const descriptionId = useId();
  return (
    <li className={classes.destination}>
      <Link to={destination.to} aria-describedby={descriptionId}>
        {destination.label}
      </Link>
      <Marks state={state} covers={destination.covers} />
      <p id={descriptionId}>{destination.description}</p>
    </li>
  );
}
