import { Modal, type ModalProps } from '@mantine/core';
import { type ReactNode, useEffect, useEffectEvent, useRef } from 'react';
import { dialogOpened, overlayClosed } from './overlays';

/** A dialog that focuses its first field as it opens. Without a field it focuses its close button, where Enter does no harm. */
export function Dialog({
  children,
  closeOnEscape = true,
  ...props
}: Omit<ModalProps, 'transitionProps' | 'returnFocus'>) {
  if (!props.opened) return null;
  return (
    <Modal {...props} closeOnEscape={false} returnFocus={false}>
      <Content onEscape={closeOnEscape ? props.onClose : undefined}>{children}</Content>
    </Modal>
  );
}

/** Wraps a dialog's content, and keeps the dialog on the stack of overlays while it is mounted. */
function Content({ onEscape, children }: { onEscape: (() => void) | undefined; children: ReactNode }) {
  const box = useRef<HTMLDivElement>(null);
  const escape = useEffectEvent(() => onEscape?.());
  useEffect(() => {
    const dialog = box.current?.closest<HTMLElement>('[role="dialog"]');
    if (dialog)
      dialogOpened(dialog, () => {
        escape();
      });
    return overlayClosed;
  }, []);
  return <div ref={box}>{children}</div>;
}
