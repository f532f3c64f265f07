import { useText } from '@/state/language';
import { Screen } from '../ui/Screen';
import { features } from './features';
import { InstallationNotices } from './Notices';
import { ScreenBoundary } from './ScreenBoundary';

/** The first screen: the features' sections, the most urgent first. */
export function HomeScreen() {
  const t = useText();
  return (
    <Screen title={t.phone.myWork}>
      <InstallationNotices />
      {features.map(
        ({ HomeSection }, index) =>
          HomeSection && (
            <ScreenBoundary key={index}>
              <HomeSection />
            </ScreenBoundary>
          ),
      )}
    </Screen>
  );
}
