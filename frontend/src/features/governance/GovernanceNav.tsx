import { useText } from '@/state/language';
import { AreaNav } from '@/ui/area';
import { useKind } from '@/records/kinds';

export const paths = {
  heatMap: '/governance',
  standing: '/governance/standing',
  coverage: '/governance/coverage',
  soa: '/governance/soa',
  privacy: '/governance/privacy',
};

const parents = {
  '/governance/risks': paths.heatMap,
  '/governance/alternatives': paths.heatMap,
  '/governance/controls': paths.standing,
  '/governance/evidence': paths.standing,
  '/governance/findings': '/governance/audits',
  '/governance/processing': paths.privacy,
  '/governance/breaches': paths.privacy,
  '/governance/retention': paths.privacy,
  '/governance/privacy-requests': paths.privacy,
  '/governance/privacy-tasks': paths.privacy,
};

/** Navigates between the governance screens, from risks and controls to privacy. */
export function GovernanceNav() {
  const t = useText();
  const kinds = [
    useKind('access'),
    useKind('access_right'),
    useKind('access_review'),
    useKind('audit'),
    useKind('policy'),
    useKind('obligation'),
  ];
  const risks = useKind('risk');
  return (
    <AreaNav
      label={t.governance.title}
      parents={parents}
      links={[
        { to: paths.heatMap, label: risks.texts(t).plural },
        { to: paths.standing, label: t.fields.controls },
        { to: paths.coverage, label: t.governance.coverage },
        { to: paths.soa, label: t.soa.tab },
        ...kinds.map(({ list, texts }) => ({ to: list.to, label: texts(t).plural })),
        { to: paths.privacy, label: t.governance.privacy },
      ]}
    />
  );
}
