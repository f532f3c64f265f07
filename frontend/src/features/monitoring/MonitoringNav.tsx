import { useLanguage, useText } from '@/state/language';
import { AreaWays } from '@/ui/area';
import { useKind } from '@/records/kinds';

export function Ways() {
  const t = useText();
  const language = useLanguage();
  const kinds = [
    useKind('alert'),
    useKind('check'),
    useKind('alert_source'),
    useKind('alert_rule'),
    useKind('rota'),
    useKind('rota_cover'),
  ];
  return (
    <AreaWays
      label={t.monitoring.title}
      ways={kinds.map(({ list, many }) => ({ to: list.to, label: many[language] }))}
    />
  );
}
