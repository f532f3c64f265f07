import { useQuery } from '@tanstack/react-query';
import { continuityQueries } from '@/bridge/continuity';
import { MajorIncidentLines } from '@/entities/continuity/MajorIncidentLines';
import { useText } from '@/state/language';
import shared from '@/ui/area.module.css';
import { Section } from '@/ui/page';

/** Lists the major incidents in which the user has a role, and those that wait for confirmation. Renders nothing if there are none. */
export function MyMajorIncidents() {
  const t = useText();
  const active = useQuery(continuityQueries.active()).data?.majors ?? [];
  const majors = active.filter((entry) => entry.yours || entry.major.status === 'candidate');
  if (majors.length === 0) return null;
  return (
    <Section title={t.kinds.major_incident.plural}>
      <ul className={shared.lines}>
        <MajorIncidentLines majors={majors} />
      </ul>
    </Section>
  );
}
