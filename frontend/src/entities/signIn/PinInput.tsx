import { PasswordInput, type PasswordInputProps } from '@mantine/core';
import { useText } from '@/state/language';

/** A masked input for a PIN or passphrase. It asks the browser not to save it, since everybody at the computer shares the browser. */
export function PinInput({
  onChange,
  ...props
}: Omit<PasswordInputProps, 'onChange'> & { onChange: (pin: string) => void }) {
  const t = useText();
  return (
    <PasswordInput
      visibilityToggleButtonProps={{ 'aria-label': t.setup.toggleVisibility }}
      size="sm"
      labelProps={{ mb: props.description === undefined ? 4 : 0 }} // a description brings its own gap
      maxLength={256}
      autoComplete="one-time-code"
      onChange={(event) => {
        onChange(event.currentTarget.value);
      }}
      {...props}
    />
  );
}
