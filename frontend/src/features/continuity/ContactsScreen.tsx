import { Button } from '@mantine/core';
import { IconAlertTriangle, IconPhoneCall } from '@tabler/icons-react';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { continuityQueries } from '@/bridge/continuity';
import type { EmergencyContact } from '@/bridge/api.gen';
import { useText } from '@/state/language';
import { ConfirmContact } from '@/entities/continuity/ConfirmContact';
import { ContactLine } from '@/entities/continuity/ContactLine';
import { ContinuityPage } from '@/entities/continuity/ContinuityNav';
import { Table } from '@/ui/Table';
import { mayCreate, useKind } from '@/records/kinds';
import { RecordLink } from '@/records/links';
import { ToneBadge } from '@/ui/badges';
import { Empty, Loaded } from '@/ui/states';

const maxIndent = 6;

/**
 * Shows the call tree: each emergency role with its holder, deputy, phone numbers and the role that calls it, flagging unconfirmed
 * contacts. Users can also confirm their own contact details and, if permitted, add a role.
 */
export function ContactsScreen() {
  const t = useText();
  const query = useQuery(continuityQueries.contacts());
  const { role, holder, deputy, calledBy, tabs } = t.continuity;
  const contactCell = (reach: EmergencyContact | undefined, hotline = '') => (
    <>
      <ContactLine contact={reach} />
      <span className="num">{hotline}</span>{' '}
      {reach?.stale === true && <ToneBadge tone="risk" icon={IconAlertTriangle} label={t.continuity.unconfirmed} />}
    </>
  );
  const actions = mayCreate(useKind('plan_role')) && (
    <Button component={Link} to="/continuity/contacts/new">
      {t.continuity.newRole}
    </Button>
  );
  return (
    <ContinuityPage title={tabs.contacts} actions={actions}>
      <Loaded query={query}>
        {({ contacts, own }) => (
          <>
            {own !== undefined && <ConfirmContact contact={own} />}
            {contacts.length === 0 ? (
              <Empty icon={IconPhoneCall} title={t.continuity.noRoles} hint={t.continuity.noRolesHint} />
            ) : (
              <Table
                scrollable
                label={tabs.contacts}
                columns={[role, holder, deputy, calledBy].map((label) => ({ label }))}
                rows={contacts.map((contact) => ({
                  key: contact.role.id,
                  cells: [
                    <RecordLink
                      key="role"
                      record={contact.role}
                      style={{ marginLeft: Math.min(contact.depth, maxIndent) * 16 }}
                    />,
                    contactCell(contact.holder, contact.hotline),
                    contactCell(contact.deputy),
                    contact.calledBy?.title,
                  ],
                }))}
              />
            )}
          </>
        )}
      </Loaded>
    </ContinuityPage>
  );
}
