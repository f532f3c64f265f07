import type { Option } from './pickerOptions';

/** Shows a picker's option: its label, and below it any detail. */
export function OptionLabel({ option }: { option: Option }) {
  return (
    <span style={{ overflowWrap: 'anywhere' }}>
      {option.label}
      {(option.detail ?? '') !== '' && (
        <small style={{ display: 'block', fontSize: 'var(--hf-type-xs)' }}>{option.detail}</small>
      )}
    </span>
  );
}
