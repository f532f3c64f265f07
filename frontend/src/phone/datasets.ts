import type { ResponseOf, Route } from '@/bridge/http';
import { useStore } from '@/lib/store';
import { type Session, stored } from './database';

type NameIn<R> = R extends `/phone/data/${infer Name}` ? Name : never;

/** The name of a set of data that the node prepares for one person's phone. */
export type DatasetName = NameIn<Route<'get'>>;

export type Dataset<Name extends DatasetName> =
  ResponseOf<Extract<Route<'get'>, `/phone/data/${Name}`>> extends { data?: infer Data } ? NonNullable<Data> : never;

/** Returns a dataset as it was last downloaded, or undefined if it never was. */
export const useDataset = <Name extends DatasetName>(name: Name) => datasetOf(useStore(stored), name);

/** Like `useDataset`, for code outside a component. */
export function datasetOf<Name extends DatasetName>(
  state: ReturnType<typeof stored.get>,
  name: Name,
): Dataset<Name> | undefined {
  return state.datasets.find((dataset) => dataset.name === name)?.data as Dataset<Name> | undefined;
}

/** Returns the session, or undefined while the phone is not paired. */
export const useSession = (): Session | undefined => useStore(stored).session;
