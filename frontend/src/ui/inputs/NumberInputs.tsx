import { formatLocale } from '@/lib/i18n';
import { parseMinutes } from '@/lib/minutes';
import { formatAmount, parseAmount } from '@/lib/money';
import { formatNumber, parseNumber, formatExchangeRate } from '@/lib/numbers';
import { formatDurationMinutes } from '@/lib/time';
import { useLanguage, useText } from '@/state/language';
import { type BaseInputProps, ParsedInput } from './ParsedInput';

interface NumberInputProps<T = number> extends BaseInputProps {
  value: T | null;
  /** gets null while the input is empty or cannot be read */
  onChange: (value: T | null) => void;
}

/** An input for a localised integer. With `upTo`, the value must be between 1 and that limit. */
export function WholeNumberInput({ value, onChange, upTo, ...input }: NumberInputProps & { upTo?: number }) {
  const t = useText();
  const language = useLanguage();
  const parse = (typed: string) => {
    const number = parseNumber(typed, language, 0);
    return number !== null && upTo !== undefined && (number < 1 || number > upTo) ? null : number;
  };
  return (
    <ParsedInput
      input={{ inputMode: 'numeric', ...input }}
      value={value}
      onChange={onChange}
      parse={parse}
      format={(number) => formatNumber(number, language, 0)}
      parseError={
        upTo === undefined
          ? t.common.notWhole
          : t.common.notUpTo({ maximum: upTo.toLocaleString(formatLocale(language)) })
      }
    />
  );
}

/** An input for a localised amount of money. The value is in hundredths. */
export function AmountInput({ value, onChange, ...input }: NumberInputProps) {
  const t = useText();
  const language = useLanguage();
  return (
    <ParsedInput
      input={{ inputMode: 'decimal', ...input }}
      value={value}
      onChange={onChange}
      parse={(typed) => parseAmount(typed, language)}
      format={(cents) => formatAmount(cents, language)}
      parseError={t.common.notAmount}
    />
  );
}

const rateDecimals = 9;

/** An exchange rate. It is stored as text with a decimal point or comma, and without thousands separators. */
export function RateInput({ value, onChange, ...input }: NumberInputProps<string>) {
  const t = useText();
  const language = useLanguage();
  const parse = (typed: string) => {
    const rate = parseNumber(typed, language, rateDecimals);
    return rate === null || rate <= 0 ? null : formatNumber(rate, language, rateDecimals);
  };
  return (
    <ParsedInput
      input={{ inputMode: 'decimal', ...input }}
      value={value}
      onChange={onChange}
      parse={parse}
      format={(stored) => formatExchangeRate(stored, language)}
      parseError={t.common.notRate}
    />
  );
}

/** Minutes, which may be typed as hours or days. */
export function MinutesInput({ value, onChange, ...input }: NumberInputProps) {
  const t = useText();
  const format = (minutes: number) => {
    const duration = formatDurationMinutes(t, minutes);
    // A thousands separator in the hours would not be read back.
    return parseMinutes(duration) === minutes ? duration : String(minutes);
  };
  return (
    <ParsedInput
      input={{ placeholder: t.plans.durationExample, ...input }}
      value={value}
      onChange={onChange}
      parse={parseMinutes}
      format={format}
      parseError={t.plans.invalidDuration}
    />
  );
}
