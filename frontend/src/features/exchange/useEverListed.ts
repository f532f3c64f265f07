import { useState } from 'react';

/** Returns every key that has been passed so far, so that a doubt stays in its place, with the focus, once it is settled. */
export function useEverListed(keys: readonly string[]): readonly string[] {
  const [listed, setListed] = useState(keys);
  if (keys.some((key) => !listed.includes(key))) setListed([...new Set([...listed, ...keys])]);
  return listed;
}
