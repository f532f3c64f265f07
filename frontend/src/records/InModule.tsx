import type { ReactNode } from 'react';
import { type ModuleKey, useModule } from '@/state/modules';

/** Renders its children only while a module is switched on. */
export function InModule({ name, children }: { name: ModuleKey; children: ReactNode }) {
  return useModule(name) ? children : null;
}
