package inbound

import (
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/itsm/ticket"
)

// guardMail keeps outsiders from diverting a team's restricted mail, by a connection's settings or by the stored records of mail.
func guardMail(c *desk.GuardContext) (*record.Reason, error) {
	if c.IsAdministrator {
		return nil, nil
	}
	for i := range c.Mutations {
		switch m := &c.Mutations[i]; c.KindOf(m.Record) {
		case connection.KindMailbox, connection.KindAPIImport:
			if divertsRestricted(c, m) {
				return desk.Forbidden(i18n.T(
					"integration.restrictedSource",
					"Tickets from this source are restricted to a team. Only a member of the team or an administrator can change this setting.",
				)), nil
			}
		case mailmodel.KindMail, connection.KindDelivery:
			if forgesMail(c, m) {
				return desk.Forbidden(i18n.T(
					"integration.mailBySystem", "The records of received and sent email are kept by the sync nodes and cannot be edited.",
				)), nil
			}
		}
	}
	return nil, nil
}

// divertsRestricted reports whether a mutation changes the restriction or source of another team's connection, or points a second mailbox
// at its address, which the stored credential of a whole tenant could read.
func divertsRestricted(c *desk.GuardContext, m *record.Mutation) bool {
	isOfOtherTeam := func(conn *record.State) bool {
		team := conn.Ref(mailmodel.FieldRestrictTo)
		return team != record.ID{} && !identity.IsMember(c.Reader, c.Author, team)
	}
	conn := c.Existing(m.Record)
	if conn == nil {
		return false // a new connection has no stored credential
	}
	if isOfOtherTeam(conn) {
		return m.Writes(mailmodel.FieldRestrictTo, mailmodel.FieldAliases) || m.Writes(accessservice.SourceFields...)
	}
	return slices.ContainsFunc(c.Records.Find(connection.KindMailbox, nil), func(other *record.State) bool {
		return isOfOtherTeam(other) && slices.ContainsFunc(m.Pairs(), func(pair record.Pair) bool {
			return (pair.Field == identity.FieldEmail || pair.Field == connection.FieldUser) &&
				slices.Contains(mailmodel.AddressesOf(other), strings.ToLower(strings.TrimSpace(pair.Value.AsText())))
		})
	})
}

// threadFields are the fields of a mail or delivery that decide which ticket an answer joins, and where a ticket's email goes.
var threadFields = []string{
	connection.FieldAbout, connection.FieldConnection, connection.FieldRecipient, connection.FieldTopic, mailmodel.FieldSender,
	mailmodel.FieldMessageID, mailmodel.FieldOutcome, connection.FieldDisclosed,
}

// forgesMail reports whether anything but a mailbox writes threadFields. A channel's test message, which is about no record, and the
// imported mail of an unrestricted record are allowed, and guardSpam judges a release.
func forgesMail(c *desk.GuardContext, m *record.Mutation) bool {
	if m.Op.Redacts() || c.IsAutomated && c.Action == desk.ActionMail {
		return false
	}
	if c.Existing(m.Record) != nil {
		return m.Writes(threadFields...) && !isRelease(m)
	}
	return slices.ContainsFunc(m.Pairs(), func(pair record.Pair) bool {
		if pair.Field != connection.FieldAbout {
			return false
		}
		about, err := c.Desk.Store().Committed(pair.Value.AsRef())
		return err != nil || c.Action != desk.ActionImport || about != nil && about.RestrictedTo() != record.ID{}
	})
}

// withinAuthority returns a mail's edits on behalf of the mailbox's responsible person. What that person may not do is left out, and a
// note on the record says so. A rating stays the system's edit, because it is the statement of the requester who received the survey.
func (r *mailRouter) withinAuthority(drafts []record.Draft) (limited []record.Draft) {
	authority := accessservice.AuthorityOf(r.records, r.Mailbox)
	for _, draft := range drafts {
		var held []record.Mutation
		if !slices.ContainsFunc(draft.Mutations, func(m record.Mutation) bool { return m.Field == ticket.FieldRatings }) {
			draft, held = authority.Limit(draft)
		}
		if len(draft.Mutations) > 0 {
			limited = append(limited, draft)
		}
		if len(held) == 0 {
			continue
		}
		if about := r.records.Get(held[0].Record); about != nil && about.Kind != identity.Person {
			limited = append(limited, AssigneeNote(about, uuid.NewSHA1(r.id, []byte("held")), r.desk.LocaleFor(r.Mailbox).Text(i18n.T(
				"integration.mailPartlyApplied",
				"An email was received, but its mailbox may not make all resulting changes to this record. "+
					"Check the email. An administrator can confirm the mailbox under Configuration → Automation review.",
			))))
		}
	}
	return limited
}
