import type { ReactNode } from 'react';
import { describeError } from '@/state/toasts';
import { type Loadable, Loaded } from '@/ui/states';
import { RestrictedScreen } from './restriction/RestrictedScreen';

/** Renders a record's page once it has loaded. If the user may not read the record, its placeholder page replaces any cached data. */
export function LoadedRecord<T>({ query, children }: { query: Loadable<T>; children: (data: T) => ReactNode }) {
  if (describeError(query.error).code === 'restricted') return <RestrictedScreen error={query.error} />;
  return (
    <Loaded query={query} screen>
      {children}
    </Loaded>
  );
}
