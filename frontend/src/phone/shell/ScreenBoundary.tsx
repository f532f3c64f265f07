import { Button } from '@mantine/core';
import { Component, type ReactNode } from 'react';
import { useText } from '@/state/language';
import { Notice } from '../ui/layout';

function ScreenFailure() {
  const t = useText();
  return (
    <Notice tone="bad">
      <p>{t.phone.screenFailed}</p>
      <Button onClick={() => location.reload()}>{t.common.retry}</Button>
    </Notice>
  );
}

/** Keeps the outbox and the other screens usable when one screen fails. */
export class ScreenBoundary extends Component<{ children: ReactNode }, { hasFailed: boolean }> {
  override state = { hasFailed: false };

  static getDerivedStateFromError() {
    return { hasFailed: true };
  }

  override render() {
    return this.state.hasFailed ? <ScreenFailure /> : this.props.children;
  }
}
