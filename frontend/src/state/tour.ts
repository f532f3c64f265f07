import { createStore } from '@/lib/store';

/** Where the tour stands, from 0; null while nobody takes it. */
export const tourStop = createStore<number | null>(null);
