import { useNavigate } from '@tanstack/react-router';

/** Returns a function that opens a tab of the sync screen or of the system's. */
export function useOpenTab(): (tab: 'waiting' | 'decisions' | 'members' | 'invites' | 'devices') => void {
  const navigate = useNavigate();
  return (tab) => {
    void navigate({
      to: tab === 'waiting' || tab === 'decisions' ? '/sync' : '/administration/system',
      search: { tab },
    });
  };
}
