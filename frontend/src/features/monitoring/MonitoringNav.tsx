import { useText } from '@/state/language';
import { AreaNav } from '@/ui/area';
import { useKind } from '@/records/kinds';

/** Navigates between alerts, checks, alert sources, alert rules, rotas and covers. */
export function MonitoringNav() {
  const t = useText();
  const kinds = [
    useKind('alert'),
    useKind('check'),
    useKind('alert_source'),
    useKind('alert_rule'),
    useKind('rota'),
    useKind('rota_cover'),
  ];
  return (
    <AreaNav
      label={t.monitoring.title}
      links={kinds.map(({ list, texts }) => ({ to: list.to, label: texts(t).plural }))}
    />
  );
}
