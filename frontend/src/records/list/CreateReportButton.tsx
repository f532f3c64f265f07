import { Tooltip } from '@mantine/core';
import { IconChartBar } from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import { explorerPath, type ReportQuery, toSearch } from '@/bridge/reports';
import { useText } from '@/state/language';
import { IconButton } from '@/ui/buttons';

/** Opens a report in the report builder. It shows only an icon, because the header of a list has little room. */
export function CreateReportButton({ question }: { question: ReportQuery }) {
  const label = useText().reportBuilder.create;
  const navigate = useNavigate();
  return (
    <Tooltip label={label}>
      <IconButton aria-label={label} onClick={() => void navigate({ to: explorerPath, search: toSearch(question) })}>
        <IconChartBar size={16} stroke={1.5} aria-hidden />
      </IconButton>
    </Tooltip>
  );
}
