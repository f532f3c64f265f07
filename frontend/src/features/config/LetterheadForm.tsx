import { useText } from '@/state/language';
import { CommitInput } from './CommitInput';
import { getString, getStrings, type Mapping, type UpdateValue, withValue } from './formValue';
import classes from './sla.module.css';

/** Edits the name and address at the top of PDFs. */
export function LetterheadForm({ value, change }: { value: Mapping; change: UpdateValue }) {
  const t = useText();
  return (
    <section className={classes.section} aria-label={t.configTopics.letterhead}>
      <p className={classes.hint}>{t.mailDesign.letterhead.hint}</p>
      <CommitInput
        label={t.mailDesign.branding.name}
        visible
        value={getString(value, 'organisation')}
        commit={(text) => {
          change((current) => withValue(current, 'organisation', text));
          return true;
        }}
      />
      <CommitInput
        label={t.mailDesign.letterhead.lines}
        visible
        type="multiline"
        value={getStrings(value, 'lines').join('\n')}
        commit={(text) => {
          const lines = text
            .split('\n')
            .map((line) => line.trim())
            .filter((line) => line !== '');
          change((current) => withValue(current, 'lines', lines));
          return true;
        }}
      />
    </section>
  );
}
