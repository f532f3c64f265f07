export const grades = ['slight', 'serious', 'unbearable'] as const;
export type Grade = (typeof grades)[number];

/** From how many minutes on a harm has each grade; Infinity for never. */
export interface Onsets {
  serious: number;
  unbearable: number;
}

export function gradeAt({ serious, unbearable }: Onsets, minutes: number): Grade {
  if (minutes >= unbearable) return 'unbearable';
  return minutes >= serious ? 'serious' : 'slight';
}

/** The onsets with one horizon graded anew. Harm only grows with time, so the others follow as far as they have to. */
export function regraded(onsets: Onsets, horizons: readonly number[], minutes: number, grade: Grade): Onsets {
  const next = horizons.find((one) => one > minutes) ?? Infinity;
  const moved = (onset: number, reached: boolean) => (reached ? Math.min(onset, minutes) : Math.max(onset, next));
  return {
    serious: moved(onsets.serious, grade !== 'slight'),
    unbearable: moved(onsets.unbearable, grade === 'unbearable'),
  };
}
