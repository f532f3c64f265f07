package mailer

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/maillayout"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/itsm/mail/mailcontent"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/people/notification"
)

// policyNotices returns the request to acknowledge a policy's current version for each person who still has to. There are none without a
// portal, in which they could.
func policyNotices(records *desk.RecordCache, policy *record.State) (notices []notification.Notice) {
	version := governance.CurrentPolicyVersion(policy)
	if version.ID == (record.ID{}) || policy.Archived || accessservice.ActivePortal(records) == nil {
		return nil
	}
	for _, person := range governanceservice.PendingReaders(records, policy) {
		if identity.MayRead(records.Reader(), person, policy) {
			notices = append(notices, notification.Notice{
				Origin: version.Origin, Person: person, Occasion: notification.Policy, Source: policy.ID, Item: version.ID,
			})
		}
	}
	return notices
}

// addPolicyDeliveries queues an email to the people whom an edit of a record obliges to acknowledge a policy: it publishes a version, adds
// required readers, or makes them members of a team. Everybody gets at most one for each version.
func (b deliveryBatch) addPolicyDeliveries(state *record.State, edit record.EditID, mailboxes []*record.State) {
	var policies []*record.State
	var people []record.ID // nil means all required readers
	switch state.Kind {
	case governance.KindPolicy:
		if governance.CurrentPolicyVersion(state).Edit != edit {
			people = addedBy(state, governance.FieldReaders, edit)
			for _, team := range addedBy(state, governance.FieldTeams, edit) {
				people = append(people, b.Records.MembersOf(team)...)
			}
			if len(people) == 0 {
				return
			}
		}
		policies = []*record.State{state}
	case identity.Team:
		if people = addedBy(state, identity.FieldMembers, edit); len(people) > 0 {
			policies = b.Records.Find(governance.KindPolicy, nil)
		}
	case identity.Person:
		if people = []record.ID{state.ID}; state.Origin(identity.FieldTeam).Edit == edit {
			policies = governanceservice.PoliciesFor(b.Records, state.ID)
		}
	}
	for _, policy := range policies {
		for _, notice := range policyNotices(b.Records, policy) {
			if (people == nil || slices.Contains(people, notice.Person)) && mailservice.ShouldMail(b.Records, &notice, policy) {
				id := connectionservice.MailDeliveryID(&notice)
				b.Add(b.mailboxFor(policy, mailboxes), policy, id, notice.Person, notice.Key())
			}
		}
	}
}

// addedBy returns the records that an edit added to a set of references.
func addedBy(state *record.State, field string, edit record.EditID) (added []record.ID) {
	for _, element := range state.Fields[field].Elements {
		if slices.Contains(element.Adds, edit) {
			added = append(added, element.Value.AsRef())
		}
	}
	return added
}

// composePolicy builds the email that asks a person to acknowledge a policy in the portal.
func (s *mailSender) composePolicy(records *desk.RecordCache, notice *pendingNotice) *mail.Outgoing {
	locale, title := i18n.For(s.language(notice), "en"), notice.about.Text(trait.FieldTitle)
	content := &maillayout.Message{
		Locale: locale, Heading: title, Signature: s.signature(records, locale, record.ID{}, ""),
		Greeting: mailcontent.Greeting(locale, notice.to.Text(identity.FieldTitle)),
		Sections: []maillayout.Section{{Body: locale.Text(i18n.T(
			"portal.policyMail",
			"The policy “{{.title}}” applies to you. Please read the current version in the self-service portal and acknowledge it there.",
			"title", markdown.Escape(title),
		))}},
	}
	if portal := accessservice.ActivePortal(records); portal != nil && access.PortalAddress(portal) != "" {
		content.Links = []maillayout.Link{{
			Label:   locale.Text(i18n.T("portal.policyMailLink", "Read policy")),
			Address: access.PortalAddress(portal) + "policies/" + notice.about.ID.String(),
		}}
	}
	subject := locale.Text(i18n.T("portal.policyMailSubject", "Please read and acknowledge: {{.title}}", "title", title))
	message := s.newMail(records, s.Connection, subject, content)
	message.To = []mail.Address{{Name: notice.to.Text(identity.FieldTitle), Email: identity.Address(notice.to)}}
	// The id does not lead back to the policy, so a reply becomes a ticket.
	message.ID = mail.MessageID("", uuid.NewSHA1(notice.delivery.ID, nil), message.From.Email)
	return message
}
