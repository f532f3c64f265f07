import { Button, Menu } from '@mantine/core';
import { IconChevronDown } from '@tabler/icons-react';
import { useNavigate } from '@tanstack/react-router';
import { explorerPath, toSearch } from '@/bridge/reports';
import { useKind } from '@/records/kinds';
import { useText } from '@/state/language';
import { DropdownMenu } from '@/ui/dropdowns';
import { reportTemplates } from './templates';

/** A menu that starts a new report from a common question. Going back restores the previous report. */
export function TemplateMenu() {
  const messages = useText().reportBuilder;
  const navigate = useNavigate();
  const customField = [useKind('incident'), useKind('request')]
    .flatMap(({ detail }) => detail?.fields ?? [])
    .find(({ name, type }) => name.startsWith('own_') && ['choice', 'ref', 'flag', 'text'].includes(type));
  return (
    <DropdownMenu
      position="bottom-start"
      button={
        <Button variant="default" rightSection={<IconChevronDown size={14} stroke={1.5} aria-hidden />}>
          {messages.templates}
        </Button>
      }
    >
      <Menu.Dropdown>
        {reportTemplates(customField?.name).map(([name, query]) => (
          <Menu.Item key={name} onClick={() => void navigate({ to: explorerPath, search: toSearch(query) })}>
            {messages.templateNames[name]}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </DropdownMenu>
  );
}
