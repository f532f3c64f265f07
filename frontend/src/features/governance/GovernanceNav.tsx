import { useLanguage, useText } from '@/state/language';
import { AreaWays } from '@/ui/area';
import { useKind } from '@/records/kinds';

export const paths = {
  heatMap: '/governance',
  standing: '/governance/standing',
  coverage: '/governance/coverage',
  privacy: '/governance/privacy',
};

export function Ways() {
  const t = useText();
  const language = useLanguage();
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
    <AreaWays
      label={t.governance.title}
      ways={[
        { to: paths.heatMap, label: risks.many[language] },
        { to: paths.standing, label: t.fields.controls },
        { to: paths.coverage, label: t.governance.coverage },
        ...kinds.map(({ list, many }) => ({ to: list.to, label: many[language] })),
        { to: paths.privacy, label: t.governance.privacy },
      ]}
    />
  );
}
