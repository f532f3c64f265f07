import { useText } from '@/state/language';

const hourWidth = 6;
const height = 20;

/** A day of a check: a line of its slowest answers, broken by a bar for each hour with a failure. */
export function DayLine({ hours }: { hours: readonly number[] }) {
  const t = useText();
  const slowest = Math.max(0, ...hours);
  const width = hours.length * hourWidth;
  const line = hours.flatMap((took, i) =>
    took <= 0
      ? []
      : [
          (hours[i - 1] ?? 0) > 0 ? 'L' : 'M',
          i * hourWidth + 1,
          height - 2 - ((height - 4) * took) / slowest,
          'h',
          hourWidth - 2,
        ],
  );
  return (
    <svg width={width} height={height} role="img">
      <title>{t.monitoring.day(hours.filter((took) => took < 0).length, slowest)}</title>
      <rect y={height - 1} width={width} height={1} fill="var(--hf-line)" />
      <path d={line.join(' ')} fill="none" stroke="var(--hf-accent)" strokeWidth={1.5} />
      {hours.map(
        (took, i) =>
          took < 0 && <rect key={i} x={i * hourWidth + 1} width={hourWidth - 2} height={height} fill="var(--hf-bad)" />,
      )}
    </svg>
  );
}
