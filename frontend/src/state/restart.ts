import { takeStoredPersonal } from '@/lib/storage';

/** Loads the interface again for another organisation, without what it has stored about this one. */
export function restartInterface(): void {
  takeStoredPersonal();
  location.replace('/');
}
