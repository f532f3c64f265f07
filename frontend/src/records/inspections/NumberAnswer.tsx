import { Checkbox, TextInput } from '@mantine/core';
import { useState } from 'react';
import type { LastMeterReading } from '@/bridge/api.gen';
import { formatReading } from '@/lib/readings';
import { useLanguage, useText } from '@/state/language';
import { ReadingHint } from '@/ui/inputs/ReadingHint';
import { confirmedKey, type FilledItem, formatLimits, type TypedAnswers } from './answers';

interface NumberAnswerProps {
  filled: FilledItem;
  typed: TypedAnswers;
  set: (key: string, text: string) => void;
  /** whether the person has tried to finish, after which a missing answer is a problem too */
  tried: boolean;
  lastMeter: LastMeterReading | undefined;
}

/** The input of a reading or a meter reading. It shows a problem once it is left, because most numbers have one while they are typed. */
export function NumberAnswer({ filled, typed, set, tried, lastMeter }: NumberAnswerProps) {
  const t = useText();
  const language = useLanguage();
  const [isTyping, setTyping] = useState(false);
  const { item, label, answer, failed, reading, doubt, problem } = filled;
  const text = typed[item.key] ?? '';
  const isMeter = item.type === 'meter';
  const showsProblem = tried || reading.choices !== undefined || (!isTyping && text.trim() !== '');
  return (
    <div>
      <TextInput
        label={label}
        description={
          isMeter && lastMeter
            ? t.maintenance.lastReading({ number: formatReading(lastMeter.reading, language) })
            : formatLimits(t, language, item)
        }
        // The decimal keypad has no minus sign.
        inputMode={isMeter || Number(item.min) >= 0 ? 'decimal' : 'text'}
        autoComplete="off"
        value={text}
        error={failed ? t.maintenance.outOfLimits : showsProblem && problem}
        onChange={(event) => {
          setTyping(true);
          set(item.key, event.currentTarget.value);
        }}
        onBlur={() => setTyping(false)}
      />
      <ReadingHint
        reading={reading}
        unit={item.unit}
        choose={(value) => set(item.key, formatReading(value, language))}
      />
      {doubt !== undefined && showsProblem && (
        <Checkbox
          mt="xs"
          label={t.maintenance.confirmMeter}
          checked={problem === undefined}
          onChange={(event) => set(confirmedKey, event.currentTarget.checked ? (answer.value ?? '') : '')}
        />
      )}
    </div>
  );
}
