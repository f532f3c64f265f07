import { useMutation, type UseMutationOptions } from '@tanstack/react-query';
import { useRef } from 'react';
import { toastError } from './toasts';

/**
 * A mutation that the user starts outside a form, and whose failure is shown in a toast. `run` is the click handler of an action without
 * input, and does nothing while its previous run is pending.
 */
export function useAction<Result, Input = void>(
  mutationFn: (input: Input) => Promise<Result>,
  options?: Omit<UseMutationOptions<Result, Error, Input>, 'mutationFn' | 'onError'>,
) {
  const mutation = useMutation({ ...options, mutationFn, onError: toastError });
  // A double click arrives before React can disable the button.
  const inFlight = useRef(false);
  const run = () => {
    if (inFlight.current) return;
    inFlight.current = true;
    void Promise.allSettled([mutation.mutateAsync(undefined as Input)]).then(() => (inFlight.current = false));
  };
  return { ...mutation, run: run as [Input] extends [void] ? () => void : never };
}
