import { Modal, type ModalProps } from '@mantine/core';
import { type ReactNode, useEffect, useRef } from 'react';
import { focusDialog } from './overlayFocus';

/** A dialog that focuses its first field as it opens. Without a field it focuses its close button, where Enter does no harm. */
export function Dialog({ children, ...props }: Omit<ModalProps, 'transitionProps'>) {
  return (
    <Modal {...props}>
      <Content>{children}</Content>
    </Modal>
  );
}

/** Wraps a dialog's content and moves the focus into the dialog when it mounts. */
function Content({ children }: { children: ReactNode }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const dialog = box.current?.closest<HTMLElement>('[role="dialog"]');
    if (dialog) focusDialog(dialog);
  }, []);
  return <div ref={box}>{children}</div>;
}
