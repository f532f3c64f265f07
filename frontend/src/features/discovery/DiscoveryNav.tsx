import { useText } from '@/state/language';
import { AreaNav } from '@/ui/area';

/** Navigates between the ranges, the findings and the network map. */
export function DiscoveryNav() {
  const messages = useText().discovery;
  const links = [
    { to: '/discovery', label: messages.ranges },
    { to: '/discovery/findings', label: messages.review.title },
    { to: '/discovery/map', label: messages.map.title },
  ];
  return <AreaNav label={messages.title} links={links} />;
}
