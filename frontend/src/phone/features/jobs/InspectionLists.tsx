import { Button } from '@mantine/core';
import { useState } from 'react';
import { Link, useLocation } from 'wouter';
import { useText } from '@/state/language';
import { useAssetLookup } from '../../assetLookup';
import { useDataset } from '../../datasets';
import { InspectionRows, useInspections } from '../../ui/InspectionRows';
import { Notice, Section } from '../../ui/layout';
import { ScanField } from '../../ui/ScanField';
import { Screen } from '../../ui/Screen';

/** Lists the inspections that are due first, on My work. */
export function NextInspections() {
  const t = useText();
  const inspections = useInspections();
  if (inspections.length === 0) return null;
  return (
    <Section title={t.maintenance.inspections}>
      <InspectionRows inspections={inspections.slice(0, 5)} />
      <Button component={Link} href="/inspections" variant="default">
        {t.maintenance.showAll({ count: inspections.length })}
      </Button>
    </Section>
  );
}

/** Lists all inspections on this phone, and opens the one whose asset is scanned. */
export function InspectionsScreen() {
  const t = useText();
  const [, navigate] = useLocation();
  const lookUp = useAssetLookup();
  const inspections = useInspections();
  const omitted = useDataset('inspections')?.omitted ?? 0;
  const [unknown, setUnknown] = useState<string>();
  const open = (code: string) => {
    const id = lookUp(code)?.id;
    const [first, second] = inspections.filter(({ asset, tag }) => asset === id || tag === code);
    if (first === undefined) setUnknown(code);
    else navigate(second === undefined || id === undefined ? `/inspections/${first.id}` : `/assets/${id}`);
  };
  return (
    <Screen title={t.maintenance.inspections} back="/">
      {unknown !== undefined && <Notice tone="bad">{t.maintenance.noneForCode({ code: unknown })}</Notice>}
      <ScanField onScan={open} />
      {inspections.length === 0 ? <p>{t.maintenance.none}</p> : <InspectionRows inspections={inspections} />}
      {omitted > 0 && <p>{t.maintenance.omitted({ count: omitted })}</p>}
    </Screen>
  );
}
