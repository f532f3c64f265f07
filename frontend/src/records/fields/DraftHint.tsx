import { inBrowserSession } from '@/lib/browserSession';
import { useDraftWarning } from '@/state/drafts';
import { useText } from '@/state/language';

/** Says that a draft is saved, or warns that it is not. */
export function DraftHint({ draftKey, className }: { draftKey: string; className: string | undefined }) {
  const t = useText();
  const warning = useDraftWarning(draftKey);
  return (
    <span className={className} style={warning === undefined ? undefined : { color: 'var(--hf-bad)' }}>
      {warning ?? (inBrowserSession() ? t.browserAccess.draftSaved : t.common.draftSaved)}
    </span>
  );
}
