import type { Exposure } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import classes from './governance.module.css';

/** Shows a risk's score and band, coloured by the band. */
export function RiskBand({ exposure: { score, band } }: { exposure: Exposure }) {
  const t = useText();
  return (
    <span className={classes.band} data-band={band}>
      {score > 0 && score} {t.governance.bands[band]}
    </span>
  );
}
