import type { Board } from '@/bridge/api.gen';

type Column = Pick<Board['columns'][number], 'phase' | 'count'>;

const phases: readonly (string | undefined)[] = ['open', 'paused', 'resolved', 'closed'];

/** The number of full-width columns that fit beside the sidebar in a window of 1280 pixels. */
const fittingColumns = 4;

/** Orders the statuses of several workflows by phase, so that the open ones come first. Within a phase, their order stays. */
export const inPhaseOrder = <C extends Column>(columns: readonly C[]): C[] =>
  columns.every(({ phase }) => phases.includes(phase))
    ? [...columns].sort((a, b) => phases.indexOf(a.phase) - phases.indexOf(b.phase))
    : [...columns];

/** Reports whether a board has too many columns to fit, and so collapses the empty ones and narrows the others. */
export const isCrowded = (columns: readonly Column[]): boolean => columns.length > fittingColumns;
