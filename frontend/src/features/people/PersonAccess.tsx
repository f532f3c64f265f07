import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { PersonAccess as Access, Right } from '@/bridge/api.gen';
import { connectionQueries } from '@/bridge/connections';
import { liveQuery } from '@/bridge/liveQuery';
import type { Catalogue } from '@/lib/i18n';
import { formatDate } from '@/lib/time';
import { RecordLink } from '@/records/links';
import { useApplicableAreas } from '@/records/permissions';
import { useLanguage, useText } from '@/state/language';
import { useMeta } from '@/state/metadata';
import shared from '@/ui/area.module.css';
import { Section } from '@/ui/page';
import classes from './people.module.css';

/** Joins the remarks that apply, leaving out the others. */
const remarks = (...parts: readonly (string | false)[]) => parts.filter((part) => part !== false).join(' · ');

/** Says whether a role or a membership was given by hand, by a directory group, or both. */
const originOf = (t: Catalogue, { manual, directory }: { manual: boolean; directory: boolean }) =>
  remarks(manual && t.access.manual, directory && t.access.directory);

/** Shows what a person can see and do: their roles and rights, teams, restricted records, sites, devices and API tokens. */
export function PersonAccess({ id }: { id: string }) {
  const t = useText();
  const language = useLanguage();
  const meta = useMeta();
  const access = useQuery(liveQuery('/people/{id}/access', { path: { id } })).data;
  const mayUseBrowser = useQuery(connectionQueries.signInMethods(id)).data?.address !== undefined;
  if (access === undefined) return null;
  const siteName = (code: string) => meta?.sites.find((site) => site.code === code)?.name ?? code;
  const kindName = (name: string) => t.term(meta?.kinds.find((kind) => kind.name === name)?.many ?? name);
  return (
    <Section title={t.access.title}>
      {!access.active && <p>{t.access.inactive}</p>}
      <ul className={shared.lines}>
        <Line label={t.roles.title}>
          {access.roles.map((role) => (
            <Item key={role.key} note={remarks(originOf(t, role), !role.defined && t.access.undefinedRole)}>
              {role.label}
            </Item>
          ))}
        </Line>
        <Line label={t.access.rights}>{[<Rights key="rights" access={access} />]}</Line>
        <Line label={t.people.team}>
          {access.teams.map((one) => (
            <Item
              key={one.team.id}
              note={remarks(one.primary && t.access.primary, one.lead && t.access.lead, originOf(t, one))}
            >
              <RecordLink record={one.team} />
            </Item>
          ))}
        </Line>
        <Line label={t.access.restricted}>
          {access.teams
            .filter(({ confidential }) => confidential && access.active)
            .map(({ team }) => (
              <div key={team.id}>{t.access.restrictedTo({ team: team.title })}</div>
            ))}
        </Line>
        <Line label={t.people.site}>
          {[
            ...(mayUseBrowser
              ? [
                  <Item key="*" note={t.access.inBrowser}>
                    {t.access.allSites}
                  </Item>,
                ]
              : []),
            ...access.sites.map((code) => (
              <Item key={code} note={t.access.onDesktop}>
                {siteName(code)}
              </Item>
            )),
          ]}
        </Line>
        <Line label={t.access.devices}>
          {access.devices.map(({ device, node, shared: isShared, sites, restricted }) => (
            <Item
              key={device.id}
              note={remarks(
                node ? t.access.node : sites.map(siteName).join(', '),
                isShared && t.access.shared,
                ...restricted.map((team) => !node && t.access.restrictedTo({ team: team.title })),
              )}
            >
              {device.title}
            </Item>
          ))}
        </Line>
        <Line label={t.access.tokens}>
          {access.tokens.map(({ token, write, kinds, restricted, until, expired }) => (
            <Item
              key={token.id}
              note={remarks(
                write ? t.access.write : t.access.readOnly,
                kinds.length > 0 && kinds.map(kindName).join(', '),
                restricted && t.access.includesRestricted,
                expired ? t.access.expired : t.access.until({ date: formatDate(new Date(until), language) }),
              )}
            >
              <RecordLink record={token} />
            </Item>
          ))}
        </Line>
      </ul>
    </Section>
  );
}

/** One aspect of a person's access, with its items or else a note that there are none. */
function Line({ label, children }: { label: string; children: readonly ReactNode[] }) {
  const t = useText();
  return (
    <li className={classes.aspect}>
      <b className={shared.name}>{label}</b>
      <div className={shared.wide}>
        {children.length > 0 ? children : <span className="muted">{t.common.none}</span>}
      </div>
    </li>
  );
}

/** An item followed by a quiet note. */
function Item({ note, children }: { note: string; children: ReactNode }) {
  return (
    <div>
      {children} <span className="muted">{note}</span>
    </div>
  );
}

/** Lists every right by area, with the roles that give it or a note that the person lacks it. */
function Rights({ access }: { access: Access }) {
  const t = useText();
  const { roles } = access;
  const areas = useApplicableAreas(access.areas);
  const [isOpen, setOpen] = useState(false);
  const all = areas.flatMap((area) => area.rights);
  const rolesGiving = (right: Right) => roles.filter(({ key }) => key in right.holders).map(({ label }) => label);
  return (
    <details
      onToggle={(event) => {
        setOpen(event.currentTarget.open);
      }}
    >
      <summary>
        {t.access.rightCount({ held: all.filter((right) => rolesGiving(right).length > 0).length, total: all.length })}
      </summary>
      {isOpen &&
        areas.map((area) => (
          <div key={area.key} className={classes.rights}>
            <b>{area.label}</b>
            {area.rights.map((right) =>
              rolesGiving(right).length === 0 ? (
                <div key={right.name} className="muted">
                  {t.access.denied({ right: right.label })}
                </div>
              ) : (
                <Item
                  key={right.name}
                  note={remarks(
                    rolesGiving(right).join(', '),
                    right.inheritedFrom !== undefined && t.roles.follows({ right: right.inheritedFrom }),
                  )}
                >
                  {t.access.allowed({ right: right.label })}
                </Item>
              ),
            )}
          </div>
        ))}
    </details>
  );
}
