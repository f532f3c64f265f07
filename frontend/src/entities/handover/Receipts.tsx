import { useQuery } from '@tanstack/react-query';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { RecordLink } from '@/records/links';
import { Section } from '@/ui/page';
import { TextButton } from '@/ui/buttons';
import classes from './handover.module.css';
import { useReceiptPdf } from './useReceiptPdf';

const shownMax = 8;

/** Lists the eight newest handover receipts that match `filter`, each with a PDF button. Renders nothing if empty. */
export function Receipts({ filter }: { filter: string }) {
  const t = useText();
  const saveReceipt = useReceiptPdf();
  const request = { filter: [filter], sort: '-createdAt', fields: ['direction', 'person'] };
  const { data } = useQuery(queries.recordPage(['receipt'], request, 0, shownMax));
  if (data === undefined || data.rows.length === 0) return null;
  return (
    <Section title={t.stock.receipts}>
      <ul className={classes.lines} aria-label={t.stock.receipts}>
        {data.rows.map((row) => (
          <li key={row.id}>
            <span className={classes.what}>
              {t.term(row.words['direction'] ?? '')}: {row.words['person']}
            </span>
            <RecordLink record={row} className="muted ellipsis" />
            <RelativeTime at={row.createdAt} className="muted" />
            <TextButton onClick={() => void saveReceipt(row)}>{t.stock.receiptPdf}</TextButton>
          </li>
        ))}
      </ul>
    </Section>
  );
}
