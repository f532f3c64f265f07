import { useNavigate } from '@tanstack/react-router';
import type { ScreenProps, ScreenRoute } from '@/records/feature';

/** Shows a route's screen. It is keyed by its path parameters, so that no state carries over from one record to the next. */
export function Screen({ route, params, search }: Omit<ScreenProps, 'setSearch'> & { route: ScreenRoute }) {
  const navigate = useNavigate();
  const { path, show: Show } = route;
  return (
    <Show
      key={Object.values(params).join('/')}
      params={params}
      search={search}
      setSearch={(next) => void navigate({ to: path, params, search: next, replace: true })}
    />
  );
}
