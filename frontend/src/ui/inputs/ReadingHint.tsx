import { Button, Group } from '@mantine/core';
import { formatReading, type Reading } from '@/lib/readings';
import { useLanguage, useText } from '@/state/language';

interface ReadingHintProps {
  reading: Reading;
  unit?: string | undefined;
  choose: (value: number) => void;
}

/** Says below an input how its number was read, or offers the numbers that it may mean. */
export function ReadingHint({ reading: { value, choices }, unit, choose }: ReadingHintProps) {
  const t = useText();
  const language = useLanguage();
  if (value !== undefined)
    return <div className="muted">{t.maintenance.readAs({ number: formatReading(value, language, unit) })}</div>;
  if (choices === undefined) return null;
  return (
    <Group gap="xs" my={4}>
      {choices.map((choice) => (
        <Button
          key={choice}
          variant="default"
          // The input keeps the focus, so that nothing moves under the pointer and the keyboard's place is not lost.
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => choose(choice)}
        >
          {formatReading(choice, language, unit)}
        </Button>
      ))}
    </Group>
  );
}
