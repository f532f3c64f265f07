import { IconSend } from '@tabler/icons-react';
import { useStore } from '@/lib/store';
import { useText } from '@/state/language';
import { Row, Rows } from '../ui/layout';
import { Screen } from '../ui/Screen';
import { features, navigation } from './features';
import { offlineStart } from './installation';

/** Links to the screens that have no tab, followed by the features' settings. */
export function MoreScreen() {
  const t = useText();
  const installation = useStore(offlineStart);
  return (
    <Screen title={t.common.more}>
      <Rows>
        {navigation.map(
          ({ path, label, icon, isTab }) => !isTab && <Row key={path} href={path} icon={icon} title={label(t)} />,
        )}
        <Row href="/outbox" icon={IconSend} title={t.phone.outbox} />
      </Rows>
      {features.map(({ SettingsSection }, index) => SettingsSection && <SettingsSection key={index} />)}
      <p className="muted">{t.phone.offlineStart[installation]}</p>
    </Screen>
  );
}
