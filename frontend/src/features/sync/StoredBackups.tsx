import { useQuery } from '@tanstack/react-query';
import { loaderOf } from '@/bridge/http';
import { formatFileSize } from '@/lib/fileSize';
import { useLanguage, useText } from '@/state/language';
import { RelativeTime } from '@/ui/RelativeTime';
import { Loaded } from '@/ui/states';
import { Table } from '@/ui/Table';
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
          <Table
            className={`${classes.table ?? ''} ${classes.backup ?? ''}`}
            label={t.backups.stored}
            variant="multiline"
            columns={[
              { label: t.backups.created },
              { label: t.backups.size, className: 'num' },
              { label: t.backups.testRestore },
              { label: t.clusterHealth.file, className: `mono ${classes.file ?? ''}` },
            ]}
            rows={backups.map((backup) => ({
              key: backup.location,
              cells: [
                <RelativeTime at={backup.at} timed />,
                formatFileSize(backup.bytes, language),
                backup.verified ? t.backups.verified : t.backups.unverified,
                backup.location,
              ],
            }))}
          />
        )
      }
    </Loaded>
  );
}
