import type { components } from './api.gen';

type Filled<T> = T extends (infer E)[]
  ? Filled<E>[]
  : T extends object
    ? { [K in keyof T]: Filled<NonNullable<T[K]>> }
    : T;

/** A shape as the program describes it, for answers that hold no null: the description says of every list that it may be. */
export type Described<Name extends keyof components['schemas']> = Filled<components['schemas'][Name]>;
