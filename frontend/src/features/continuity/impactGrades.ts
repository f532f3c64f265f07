export const impactTypes = ['money', 'safety', 'law', 'reputation'] as const;
export const onsetNames = ['serious', 'unbearable'] as const;
export const impactFields = impactTypes.flatMap((impactType) => onsetNames.map((onset) => `${impactType}_${onset}`));

export const grades = ['slight', 'serious', 'unbearable'] as const;
export type Grade = (typeof grades)[number];

/** The outage duration in minutes at which an impact reaches each grade, or Infinity if it never does. */
export interface Onsets {
  serious: number;
  unbearable: number;
}

/** Returns the grade that an impact has reached after an outage of `minutes`. */
export function gradeAt({ serious, unbearable }: Onsets, minutes: number): Grade {
  if (minutes >= unbearable) return 'unbearable';
  return minutes >= serious ? 'serious' : 'slight';
}

/**
 * Returns the outage durations at which an impact becomes serious and unbearable (its onsets), adjusted so that it has `grade` after
 * `minutes`. `horizons` lists the durations that are rated. Impact never decreases over time, so their grades change as needed.
 */
export function withGrade(onsets: Onsets, horizons: readonly number[], minutes: number, grade: Grade): Onsets {
  const next = horizons.find((horizon) => horizon > minutes) ?? Infinity;
  const adjust = (onset: number, reached: boolean) => (reached ? Math.min(onset, minutes) : Math.max(onset, next));
  return {
    serious: adjust(onsets.serious, grade !== 'slight'),
    unbearable: adjust(onsets.unbearable, grade === 'unbearable'),
  };
}
