import { expect, it } from 'vitest';
import { gradeAt, grades, withGrade } from './impactGrades';

it('sets the chosen grade for a horizon and never lets the impact decrease over time', () => {
  const horizons = [15, 60, 240];
  for (const minutes of horizons)
    for (const grade of grades) {
      const onsets = withGrade({ serious: 60, unbearable: 240 }, horizons, minutes, grade);
      expect(gradeAt(onsets, minutes)).toBe(grade);
      expect(onsets.serious).toBeLessThanOrEqual(onsets.unbearable);
    }
});
