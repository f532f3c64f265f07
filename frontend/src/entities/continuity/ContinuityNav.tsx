import { useText } from '@/state/language';
import { AreaPage, type AreaPageProps, AreaNav } from '@/ui/area';

const links = [
  ['overview', '/continuity'],
  ['status', '/continuity/status'],
  ['plans', '/continuity/plans'],
  ['events', '/continuity/events'],
  ['majors', '/continuity/majors'],
  ['staffAlerts', '/continuity/staff-alerts'],
  ['analyses', '/continuity/analyses'],
  ['contacts', '/continuity/contacts'],
  ['pack', '/continuity/pack'],
  ['cutOff', '/continuity/cut-off'],
] as const;

const parents = {
  '/continuity/steps': '/continuity/plans',
  '/continuity/plans/$id/readiness': '/continuity/plans',
};

/** Navigates between the continuity screens. */
export function ContinuityNav() {
  const t = useText();
  return (
    <AreaNav
      label={t.continuity.title}
      parents={parents}
      links={links.map(([name, to]) => ({ to, label: t.continuity.tabs[name] }))}
    />
  );
}

export const ContinuityPage = (props: AreaPageProps) => <AreaPage {...props} nav={<ContinuityNav />} />;
