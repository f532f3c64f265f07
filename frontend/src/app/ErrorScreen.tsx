import { IconAlertTriangle } from '@tabler/icons-react';
import { type ErrorComponentProps, useNavigate, useRouter } from '@tanstack/react-router';
import { MissingCodeError } from '@/records/lazyComponents';
import { useText } from '@/state/language';
import { Empty } from '@/ui/states';

/** Shows the error that a screen threw while rendering, with a button that reloads the route. Data and drafts are unaffected. */
export function ErrorScreen({ error, reset }: ErrorComponentProps) {
  const t = useText();
  const router = useRouter();
  const retry = () => {
    if (error instanceof MissingCodeError) {
      location.reload();
      return;
    }
    reset();
    void router.invalidate();
  };
  return (
    <div role="alert">
      <Empty
        screen
        icon={IconAlertTriangle}
        title={t.errors.crashed}
        hint={t.errors.crashedHelp}
        action={{ label: t.common.retry, run: retry }}
      />
      <p className="faint mono" style={{ textAlign: 'center' }}>
        {error instanceof Error ? error.message : String(error)}
      </p>
    </div>
  );
}

/** Shown for an unknown address, with a button to My work. */
export function NotFound() {
  const t = useText();
  const navigate = useNavigate();
  return (
    <Empty
      screen
      icon={IconAlertTriangle}
      title={t.errors.notFound}
      hint={t.errors.notFoundHelp}
      action={{ label: t.errors.goHome, run: () => void navigate({ to: '/my-work' }) }}
    />
  );
}
