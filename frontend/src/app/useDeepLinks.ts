import { useNavigate } from '@tanstack/react-router';
import { useEffect } from 'react';
import { onWindowEvent, takeDeepLink } from '@/bridge/window';
import { toastError } from '@/state/toasts';

/** Navigates to the deep link with which the app was launched, both at startup and on later launches. */
export function useDeepLinks(): void {
  const navigate = useNavigate();
  useEffect(() => {
    const follow = () => {
      takeDeepLink()
        .then((to) => (to === '' ? undefined : navigate({ to })))
        .catch(toastError);
    };
    follow();
    return onWindowEvent('holdfast:again', follow);
  }, [navigate]);
}
