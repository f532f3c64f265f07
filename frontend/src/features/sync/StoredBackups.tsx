import { useQuery } from '@tanstack/react-query';
import { loaderOf } from '@/bridge/http';
import { formatFileSize } from '@/lib/fileSize';
import { useLanguage, useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { Loaded } from '@/ui/states';
import classes from './clusterHealth.module.css';

/** Lists what the backup target holds. Its key is in no group, because each fetch is a request to the storage. */
export function StoredBackups() {
  const t = useText();
  const language = useLanguage();
  const query = useQuery({ queryKey: ['stored-backups'], queryFn: loaderOf('/backups', {}), gcTime: 0, retry: false });
  return (
    <Loaded query={query} lines={3}>
      {({ backups }) =>
        backups.length === 0 ? (
          <p className="muted">{t.backups.noneStored}</p>
        ) : (
          <table className={classes.table} aria-label={t.backups.stored}>
            <thead>
              <tr>
                <th>{t.backups.created}</th>
                <th>{t.backups.size}</th>
                <th>{t.backups.testRestore}</th>
                <th>{t.clusterHealth.file}</th>
              </tr>
            </thead>
            <tbody>
              {backups.map((backup) => (
                <tr key={backup.location} className={classes.backup}>
                  <td>
                    <RelativeTime at={backup.at} timed />
                  </td>
                  <td className="num">{formatFileSize(backup.bytes, language)}</td>
                  <td>{backup.verified ? t.backups.verified : t.backups.unverified}</td>
                  <td className={`mono ${classes.file ?? ''}`}>{backup.location}</td>
                </tr>
              ))}
            </tbody>
          </table>
        )
      }
    </Loaded>
  );
}
