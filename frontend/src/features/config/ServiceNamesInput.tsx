import { TagsInput } from '@mantine/core';
import { useQueries, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { queries } from '@/bridge/queries';
import { useText } from '@/state/language';

interface ServiceNamesInputProps {
  label: string;
  names: string[];
  onChange: (names: string[]) => void;
}

/** Edits the names by which a configuration file refers to services. It suggests them, and points out those that no service bears. */
export function ServiceNamesInput({ label, names, onChange }: ServiceNamesInputProps) {
  const t = useText();
  const [search, setSearch] = useState('');
  const find = (q: string) => queries.list('service', { q, sort: 'title', limit: 50 });
  const suggested = useQuery(find(search)).data?.rows.map(({ title }) => title);
  const found = useQueries({ queries: names.map(find) });
  const unknown = names.filter((name, i) => {
    const isNamed = ({ title }: { title: string }) => title.toLowerCase() === name.toLowerCase();
    return found[i]?.isPlaceholderData === false && found[i].data?.rows.some(isNamed) === false;
  });
  return (
    <TagsInput
      size="xs"
      label={label}
      data={[...new Set(suggested)]}
      searchValue={search}
      onSearchChange={setSearch}
      value={names}
      onChange={onChange}
      error={unknown.length > 0 && t.periods.unknownNames({ names: unknown.join(', ') })}
    />
  );
}
