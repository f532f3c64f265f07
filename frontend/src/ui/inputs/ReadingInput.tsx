import { formatReading, parseReading } from '@/lib/readings';
import { useLanguage, useText } from '@/state/language';
import { type BaseInputProps, ParsedInput } from './ParsedInput';
import { ReadingHint } from './ReadingHint';

interface ReadingInputProps extends BaseInputProps {
  isMeter?: boolean;
  value: number | null;
  /** gets null while the input is empty, ambiguous or cannot be read */
  onChange: (value: number | null) => void;
}

/** An input for a limit or a meter's count, which is read like the readings of an inspection form. */
export function ReadingInput({ isMeter = false, value, onChange, ...input }: ReadingInputProps) {
  const t = useText();
  const language = useLanguage();
  const read = (typed: string) => parseReading(t, typed, { isMeter });
  return (
    <ParsedInput
      input={input}
      value={value}
      onChange={onChange}
      parse={(typed) => read(typed).value ?? null}
      format={(number) => formatReading(number, language)}
      parseError={(typed) => read(typed).problem ?? ''}
      hint={(typed, replace) => (
        <ReadingHint reading={read(typed)} choose={(number) => replace(formatReading(number, language))} />
      )}
    />
  );
}
