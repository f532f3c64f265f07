// Even while it is closed, a menu or popover of Mantine's is slow to render. These are mounted when they are first opened.
import { Menu, Popover, type PopoverProps } from '@mantine/core';
import { useIsomorphicEffect, useUncontrolled } from '@mantine/hooks';
import {
  cloneElement,
  type ComponentProps,
  type ReactElement,
  type Ref,
  useId,
  useImperativeHandle,
  useState,
} from 'react';

interface DropdownProps extends Pick<
  PopoverProps,
  'opened' | 'defaultOpened' | 'onChange' | 'position' | 'width' | 'children'
> {
  /** opens and closes the dropdown; its `id` and `onClick` are replaced */
  button: ReactElement<ComponentProps<'button'>>;
}

/** A button with a menu. Its child is the `Menu.Dropdown`. */
export function DropdownMenu({ position, width, ...props }: DropdownProps) {
  const { button, state } = useDropdown(props, 'menu');
  return (
    <>
      {button}
      {state !== undefined && (
        <Menu {...state} position={position} width={width}>
          <Menu.Target>
            <Anchor buttonId={state.id} />
          </Menu.Target>
          {props.children}
        </Menu>
      )}
    </>
  );
}

/** A button with a popover that keeps the focus while it is open. Its child is the `Popover.Dropdown`. */
export function DropdownPanel({ position, width, ...props }: DropdownProps) {
  const { button, state } = useDropdown(props, 'dialog');
  return (
    <>
      {button}
      {state !== undefined && (
        <Popover {...state} position={position} width={width} trapFocus>
          <Popover.Target>
            <Anchor buttonId={state.id} />
          </Popover.Target>
          {props.children}
        </Popover>
      )}
    </>
  );
}

/** Returns the connected button and, once it has been opened, the state of its dropdown. */
function useDropdown({ button, opened, defaultOpened, onChange }: DropdownProps, role: 'menu' | 'dialog') {
  const id = useId();
  const [isOpen, setOpen] = useUncontrolled({
    value: opened,
    defaultValue: defaultOpened,
    finalValue: false,
    onChange,
  });
  // Mantine notes where Escape returns the focus when `opened` changes, so the dropdown is mounted closed and opened before the next paint.
  const [isMounted, setMounted] = useState(false);
  useIsomorphicEffect(() => {
    if (isOpen) setMounted(true);
  }, [isOpen]);
  return {
    button: cloneElement(button, {
      id,
      'aria-haspopup': role,
      'aria-expanded': isOpen,
      'aria-controls': isOpen ? `${id}-dropdown` : undefined,
      onClick: () => {
        setOpen(!isOpen);
      },
    }),
    state: isOpen || isMounted ? { id, opened: isOpen && isMounted, onChange: setOpen } : undefined,
  };
}

/** Gives Mantine the existing button as its target. Moving the button into the target would replace its element and lose the focus. */
function Anchor({ buttonId, ref }: { buttonId: string; ref?: Ref<HTMLElement | null> }) {
  useImperativeHandle<HTMLElement | null, HTMLElement | null>(ref, () => document.getElementById(buttonId), [buttonId]);
  return null;
}
