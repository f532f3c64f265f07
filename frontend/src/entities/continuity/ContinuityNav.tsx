import { useLocation } from '@tanstack/react-router';
import { useText } from '@/state/language';
import { AreaPage, type AreaPageProps, AreaNav } from '@/ui/area';

const emergency = [
  ['overview', '/continuity'],
  ['cutOff', '/continuity/cut-off'],
  ['majors', '/continuity/majors'],
  ['events', '/continuity/events'],
  ['contacts', '/continuity/contacts'],
  ['staffAlerts', '/continuity/staff-alerts'],
  ['status', '/continuity/status'],
] as const;

const preparation = [
  ['plans', '/continuity/plans'],
  ['analyses', '/continuity/analyses'],
  ['pack', '/continuity/pack'],
] as const;

const parents = {
  '/continuity/steps': '/continuity/plans',
  '/continuity/plans/$id/readiness': '/continuity/plans',
};

/** Navigates between the continuity screens. Those for an emergency are apart from those that prepare for one. */
export function ContinuityNav() {
  const t = useText();
  const isPreparing = useLocation({
    select: ({ pathname }) => /^\/continuity\/(plans|steps|analyses|pack)/.test(pathname),
  });
  const links = (isPreparing ? preparation : emergency).map(([name, to]) => ({ to, label: t.continuity.tabs[name] }));
  return (
    <AreaNav
      label={t.continuity.title}
      parents={parents}
      links={
        isPreparing
          ? [{ to: '/continuity', label: t.continuity.toEmergency }, ...links]
          : [...links, { to: '/continuity/plans', label: t.continuity.toPreparation }]
      }
    />
  );
}

export const ContinuityPage = (props: AreaPageProps) => <AreaPage {...props} nav={<ContinuityNav />} />;
