import { useNavigate } from '@tanstack/react-router';
import { addressOf } from './addresses';

/** Returns a function that goes to the page of a file or folder, and with a line to that line in the code editor. */
export function useOpenFile(): (path: string, line?: number) => void {
  const navigate = useNavigate();
  return (path, line) => void navigate(addressOf(path, line));
}
