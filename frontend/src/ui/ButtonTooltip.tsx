import { Tooltip } from '@mantine/core';
import { useDebouncedCallback } from '@mantine/hooks';
import { cloneElement, type DOMAttributes, type ReactElement, useState } from 'react';
import { tooltipDelayMs } from './theme';

interface ButtonTooltipProps {
  label: string;
  /** a button that has its own text or `aria-label`, and no pointer or focus handlers */
  children: ReactElement<DOMAttributes<HTMLElement>>;
}

/**
 * Shows a button's name or hint on hover or keyboard focus. The tooltip is mounted only while it shows, because each mounted one slows
 * down the opening of a screen.
 */
export function ButtonTooltip({ label, children }: ButtonTooltipProps) {
  const [target, setTarget] = useState<HTMLElement | null>(null);
  const setTargetSoon = useDebouncedCallback(setTarget, tooltipDelayMs);
  const hide = () => {
    setTargetSoon.cancel();
    setTarget(null);
  };
  return (
    <>
      {cloneElement(children, {
        onPointerEnter: ({ currentTarget, pointerType }) => {
          if (pointerType !== 'touch') setTargetSoon(currentTarget);
        },
        onFocus: ({ currentTarget }) => {
          if (currentTarget.matches(':focus-visible')) setTarget(currentTarget);
        },
        onPointerLeave: hide,
        onBlur: hide,
      })}
      {target !== null && <Tooltip label={label} target={target} defaultOpened />}
    </>
  );
}
