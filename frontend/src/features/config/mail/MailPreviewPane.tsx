import type { UseQueryResult } from '@tanstack/react-query';
import type { MailPreview } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { ErrorState } from '@/ui/states';
import { SegmentedControl } from '@/ui/SegmentedControl';
import shared from '../editors.module.css';
import classes from './mail.module.css';

const views = ['desktop', 'phone', 'text'] as const;

export type PreviewView = (typeof views)[number];

/** Links open a new window, which the sandbox forbids, so a click does not replace the preview. */
const withInertLinks = (html: string): string => html.replace('<head>', '<head><base target="_blank">');

interface MailPreviewPaneProps {
  preview: UseQueryResult<MailPreview>;
  view: PreviewView;
  setView: (view: PreviewView) => void;
}

/** Shows an example email as HTML at the width of a desktop or a phone, or as its text part. */
export function MailPreviewPane({ preview, view, setView }: MailPreviewPaneProps) {
  const messages = useText().mailDesign;
  const mail = preview.data;
  return (
    <section className={shared.section} aria-label={messages.preview}>
      <div className={classes.bar}>
        <h3 className={shared.title}>{messages.preview}</h3>
        <SegmentedControl
          size="xs"
          aria-label={messages.view}
          value={view}
          onChange={(chosen) => {
            setView(views.find((one) => one === chosen) ?? 'desktop');
          }}
          data={views.map((value) => ({ value, label: messages.views[value] }))}
        />
      </div>
      {preview.isError && <ErrorState error={preview.error} retry={() => void preview.refetch()} />}
      <div className={classes.mail} data-view={view} aria-busy={preview.isPending}>
        {mail !== undefined && (
          <>
            <div className={classes.envelope}>
              <b>{mail.subject}</b>
              <span className="muted">{mail.from}</span>
            </div>
            {view === 'text' ? (
              <pre className={classes.text}>{mail.text}</pre>
            ) : (
              <iframe className={classes.frame} title={messages.frame} sandbox="" srcDoc={withInertLinks(mail.html)} />
            )}
          </>
        )}
      </div>
    </section>
  );
}
