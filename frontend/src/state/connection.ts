import { createStore } from '@/lib/store';

/** False while the event stream from the program is disconnected. */
export const connected = createStore(true);
