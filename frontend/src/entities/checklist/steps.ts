import type { PortalStatus } from '@/bridge/api.gen';
import type { Choices } from './choices';

export const steps = [
  'people',
  'teams',
  'branches',
  'hours',
  'sla',
  'invite',
  'mailbox',
  'portal',
  'services',
  'moving',
  'backup',
] as const;
export type Step = (typeof steps)[number];
export type StepStatus = 'done' | 'skipped' | 'open';

/** What the setup checklist knows about the site. */
export interface SiteFacts {
  /** the id of the site's record */
  site: string;
  /** a calendar has been published since the site was created */
  calendarsEdited: boolean;
  people: number;
  /** a team has a member, so that its tickets reach somebody */
  hasStaffedTeam: boolean;
  sites: number;
  /** an SLA policy has been published since the site was created */
  policiesEdited: boolean;
  portal: PortalStatus;
  hasImported: boolean;
  /** the desktops that are not revoked */
  desktops: number;
  /** a working mailbox, or else any */
  mailbox: { id: string; works: boolean } | undefined;
  liveServices: number;
  backedUp: boolean;
}

/** Returns a step's status. A skipped step still counts as done once it is. */
export function statusOf(step: Step, facts: SiteFacts, choices: Choices): StepStatus {
  const done: Record<Step, boolean> = {
    hours: facts.calendarsEdited || choices.hoursConfirmed,
    people: facts.people > 1,
    teams: facts.hasStaffedTeam,
    branches: facts.sites > 1,
    sla: facts.policiesEdited || choices.slaConfirmed === true,
    portal: facts.portal.reachable,
    moving: facts.hasImported,
    invite: facts.desktops > 1,
    mailbox: facts.mailbox?.works === true,
    services: facts.liveServices > 0,
    backup: facts.backedUp,
  };
  return done[step] ? 'done' : choices.skipped.includes(step) ? 'skipped' : 'open';
}

const dayMs = 24 * 60 * 60 * 1000;
const newSiteDays = 30;

/** Reports whether a site is being set up: it is at most a month old, and did not start with the past of an import or of the sample data. */
export function isNewSite(createdAt: string, oldestTicketAt: string | undefined, now: number): boolean {
  const created = Date.parse(createdAt);
  return now - created <= newSiteDays * dayMs && Date.parse(oldestTicketAt ?? createdAt) > created - dayMs;
}
