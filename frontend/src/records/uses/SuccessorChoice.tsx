import { useQuery } from '@tanstack/react-query';
import type { Ref } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { Loaded } from '@/ui/states';
import { RefInput } from '../fields/RefInput';
import { UseList } from './UseList';
import { needsSuccessor, usesQuery } from './usesQuery';

export type Successor = Pick<Ref, 'id' | 'title'> | null;

interface SuccessorChoiceProps {
  record: Pick<Ref, 'id' | 'kind'>;
  /** only its status retires the record, so nothing happens to its uses without a successor */
  byStatus?: boolean;
  /** the ids of the records that the same edit retires */
  retiring?: readonly string[] | undefined;
  value: Successor;
  onChange: (successor: Successor) => void;
}

/** Lists what depends on a record that is being retired, and asks for its successor. */
export function SuccessorChoice({
  record: { id, kind },
  byStatus = false,
  retiring,
  value,
  onChange,
}: SuccessorChoiceProps) {
  const messages = useText().uses;
  const query = useQuery(usesQuery(id));
  return (
    <Loaded query={query}>
      {(uses) => (
        <>
          <UseList uses={uses} successor={value?.id ?? (byStatus ? undefined : null)} />
          {/* People and teams may have work at other sites or in restricted records, which the list cannot show. */}
          {(needsSuccessor(uses) || kind === 'person' || kind === 'team') && (
            <RefInput
              target={kind}
              except={retiring ?? id}
              label={messages.successor}
              description={messages.successorHint}
              value={value?.id ?? null}
              display={value?.title ?? ''}
              onChange={(chosen, title) => {
                onChange(chosen === null ? null : { id: chosen, title });
              }}
            />
          )}
        </>
      )}
    </Loaded>
  );
}
