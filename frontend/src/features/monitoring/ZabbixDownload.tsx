import { Button } from '@mantine/core';
import { get } from '@/bridge/http';
import { saveText } from '@/bridge/window';
import { toastDownload } from '@/records/downloadToast';
import { useText } from '@/state/language';
import { useAction } from '@/state/useAction';

/** Saves the media type with which Zabbix posts its problems to the alert source with the given id. */
export function ZabbixDownload({ source }: { source: string }) {
  const t = useText();
  const { downloadZabbix: title, zabbixMediaType: kind } = t.monitoring;
  const download = useAction(async () => {
    const { yaml } = await get('/alert-sources/{id}/zabbix', { path: { id: source } });
    const file = { title, kind, name: 'media_holdfast.yaml', extensions: ['yaml'] };
    toastDownload(t, await saveText(file, yaml, 'application/yaml'));
  });
  return (
    <Button variant="default" disabled={download.isPending} onClick={download.run}>
      {title}
    </Button>
  );
}
