import { Button } from '@mantine/core';
import { Link } from 'wouter';
import { useText } from '@/state/language';
import { useDataset } from '../../datasets';
import { saveDraft } from '../../drafts';
import { Buttons } from '../../ui/layout';

export const ticketScreen = '/logged/ticket';
export const assetScreen = '/logged/asset';

/** Returns the forms that a screen offers. There are none if the person may not create such records. */
export const useNewForms = (screen: string) =>
  useDataset('new-records')?.forms.filter(({ kind }) => (kind === 'asset') === (screen === assetScreen)) ?? [];

/** Opens the form for a new ticket or asset, with a label if one was scanned before. */
export function LogButton({ screen, code }: { screen: string; code?: string }) {
  const t = useText();
  const label = screen === assetScreen ? t.phoneLogging.registerAsset : t.phoneLogging.logTicket;
  const takeCode = () => code !== undefined && saveDraft(`${screen}/label`, code, { screen, subject: label });
  return (
    useNewForms(screen).length > 0 && (
      <Button variant="default" component={Link} href={screen} onClick={takeCode}>
        {label}
      </Button>
    )
  );
}

/** Offers a new ticket and, unless the label is known, a new asset. */
export const LogButtons = ({ code, isKnown = false }: { code?: string; isKnown?: boolean }) => (
  <Buttons>
    <LogButton screen={ticketScreen} code={code} />
    {!isKnown && <LogButton screen={assetScreen} code={code} />}
  </Buttons>
);
