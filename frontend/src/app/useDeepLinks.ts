import { useNavigate } from '@tanstack/react-router';
import { useEffect } from 'react';
import { onWindowEvent, takeDeepLink } from '@/bridge/window';
import { toastError } from '@/state/toasts';

/** Goes where the link leads with which the program was started, at first or once more. */
export function useLinks(): void {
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
