import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { liveQuery } from '@/bridge/liveQuery';
import type { ScreenProps } from '@/records/feature';
import { useText } from '@/state/language';
import { Page } from '@/ui/page';
import { Empty, Loaded } from '@/ui/states';
import { RangeForm } from './RangeForm';

/** Shows the form of the range in the path, or of a new one. */
export function RangeScreen({ params }: ScreenProps) {
  const messages = useText().discovery;
  const navigate = useNavigate();
  const query = useQuery(liveQuery('/discovery/ranges', {}));
  const id = params['id'];
  return (
    <Page title={id === undefined ? messages.range.create : messages.form.edit} narrow>
      <Loaded query={query}>
        {(list) => {
          const saved = list.ranges.find((range) => range.id === id);
          if (!list.mayManage) return <Empty title={messages.form.notAllowed} />;
          if (id !== undefined && saved === undefined) return <Empty title={messages.form.notFound} />;
          return <RangeForm key={id} list={list} saved={saved} onClose={() => void navigate({ to: '/discovery' })} />;
        }}
      </Loaded>
    </Page>
  );
}
