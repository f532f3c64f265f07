import type { Icon } from '@tabler/icons-react';
import type { ComponentType } from 'react';
import type { Message } from '@/lib/i18n';
import type { DatasetName } from './datasets';

/** A link in the tab bar or under More. */
export interface NavigationEntry {
  path: string;
  label: Message;
  icon: Icon;
  /** The tab bar has room for two entries beside My work and More. */
  isTab?: boolean;
}

/** What a folder in `features` adds to the phone app. Its feature.tsx exports this as `feature`. */
export interface PhoneFeature {
  /** Sorts the features by urgency, the lowest number first. */
  order: number;
  /** The data that every sync downloads. */
  datasets?: readonly DatasetName[];
  /** Screens by path, such as `/jobs/:id`. They read parameters with wouter's `useParams`. */
  screens?: Readonly<Record<string, ComponentType>>;
  navigation?: readonly NavigationEntry[];
  /** A section of My work, the first screen. */
  HomeSection?: ComponentType;
  /** A section of More. */
  SettingsSection?: ComponentType;
  /** Starts work that runs whichever screen is open. It is called once, before the first sync. */
  start?: () => void;
}
