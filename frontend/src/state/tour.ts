import { createStore } from '@/lib/store';

/** The tour's current step, from 0; null while it is not running. */
export const tourStep = createStore<number | null>(null);
