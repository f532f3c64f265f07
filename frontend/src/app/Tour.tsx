import { Button } from '@mantine/core';
import { useNavigate } from '@tanstack/react-router';
import { useEffect } from 'react';
import type { LocalisedText } from '@/lib/i18n';
import { useStore } from '@/lib/store';
import { useLanguage, useText } from '@/state/language';
import { tourStep } from '@/state/tour';
import classes from './frame.module.css';

const stops: readonly { to: string; text: LocalisedText }[] = [
  {
    to: '/my-work',
    text: {
      en: 'The day begins here, with what waits for you. The key c writes down a call from any screen.',
      de: 'Hier beginnt der Tag, mit allem, was auf Sie wartet. Die Taste c nimmt von überall einen Anruf auf.',
    },
  },
  {
    to: '/tickets',
    text: {
      en: 'All open tickets. Open one: t takes it, r answers, d resolves it.',
      de: 'Alle offenen Tickets. Öffnen Sie eines: t übernimmt es, r antwortet, d löst es.',
    },
  },
  {
    to: '/problems',
    text: {
      en: 'A problem is the cause behind several incidents. Its fix resolves all that wait for it.',
      de: 'Ein Problem ist die Ursache mehrerer Störungen. Seine Behebung löst alle, die darauf warten.',
    },
  },
  {
    to: '/changes',
    text: {
      en: 'Changes are planned and approved here. Each shows what gets in its way.',
      de: 'Hier werden Änderungen geplant und genehmigt. Jede zeigt, was ihr im Weg steht.',
    },
  },
  {
    to: '/assets',
    text: {
      en: 'What you run on. Open a server to see what breaks without it.',
      de: 'Worauf alles läuft. Öffnen Sie einen Server und sehen Sie, was ohne ihn ausfällt.',
    },
  },
  {
    to: '/continuity',
    text: {
      en: 'When all else is down, a plan says who does what. An exercise does no harm.',
      de: 'Wenn alles andere steht, sagt ein Plan, wer was tut. Eine Übung schadet nicht.',
    },
  },
  {
    to: '/figures',
    text: {
      en: 'Each number and each bar opens the records behind it.',
      de: 'Jede Zahl und jeder Balken öffnet die Datensätze dahinter.',
    },
  },
  {
    to: '/sync',
    text: {
      en: 'None of this needed a network. Invite a colleague here. Ctrl+K finds everything else, the manual too.',
      de: 'Nichts davon brauchte ein Netz. Laden Sie hier jemanden ein. Strg+K findet alles Weitere, auch das Handbuch.',
    },
  },
];

/** A guided tour of the main screens. It is a banner that covers nothing, so that users can try what it describes. */
export function Tour() {
  const t = useText();
  const language = useLanguage();
  const navigate = useNavigate();
  const at = useStore(tourStep) ?? -1;
  const stop = stops[at];
  useEffect(() => {
    if (stop !== undefined) void navigate({ to: stop.to });
  }, [navigate, stop]);
  if (stop === undefined) return null;
  const goTo = (next: number | null) => () => {
    tourStep.set(next);
  };
  const last = at === stops.length - 1;
  return (
    <section className={classes.tour} aria-label={t.help.tour}>
      <p aria-live="polite">
        <b>{t.help.stop(at + 1, stops.length)}:</b> {stop.text[language]}
      </p>
      {!last && (
        <Button variant="subtle" color="gray" onClick={goTo(null)}>
          {t.help.endTour}
        </Button>
      )}
      <Button variant="default" disabled={at === 0} onClick={goTo(at - 1)}>
        {t.common.back}
      </Button>
      <Button autoFocus onClick={goTo(last ? null : at + 1)}>
        {last ? t.help.endTour : t.help.next}
      </Button>
    </section>
  );
}
