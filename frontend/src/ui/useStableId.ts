import { useId as useReactId } from 'react';

/**
 * Replaces Mantine's `useId` in the build (see vite.config.ts). Mantine swaps React's id for a random one after mounting, which renders every
 * input, menu and tab twice. Only pages with several React roots or with server rendering need that.
 */
export function useId(staticId?: string): string {
  const id = useReactId();
  return staticId ?? `mantine-${id}`;
}
