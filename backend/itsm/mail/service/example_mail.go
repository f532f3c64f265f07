package service

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/branding"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/mail/mailconfig"
	"holdfast/backend/itsm/mail/mailcontent"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/peopleconfig"
)

// SenderOf returns the name and address under which a mailbox sends. For nil, it returns an example.
func SenderOf(mailbox *record.State) mail.Address {
	if mailbox == nil {
		return mail.Address{Name: "IT Service Desk", Email: "help@example.org"}
	}
	return mail.Address{Name: mailbox.Text(trait.FieldTitle), Email: mailbox.Text(identity.FieldEmail)}
}

// Example is a mail about an invented ticket, without an ID or recipients.
type Example struct {
	*mail.Outgoing
	Brand   branding.Branding
	Problem i18n.Text // what would keep the template or the branding from being published
}

// ComposeExample returns an example mail from a mailbox, which may be nil. now is in the time zone that the mail uses.
func ComposeExample(
	c *config.Configuration, records *desk.RecordCache, mailbox *record.State, example *mailmodel.ExampleMail, now time.Time,
) *Example {
	var problem i18n.Text
	locale, settings := i18n.For(example.Language, "en"), mailconfig.Branding(c)
	message := &mail.Outgoing{From: SenderOf(mailbox), Date: now, Submitted: mail.Generated}
	base := mailcontent.Content{
		Locale: locale, Zone: now.Location(), Now: now, Templates: peopleconfig.Wording(c), Mailbox: message.From.Name,
	}
	if example.Texts != nil {
		base.Templates = notification.Templates{locale.Tag(): example.Texts}
	}
	if text := example.Texts[example.Template]; text != "" {
		problem = notification.ValidateTemplate(example.Template, text)
	}
	if example.Branding != nil {
		var problems map[string]i18n.Text
		if settings, problems = mailconfig.WrittenBranding(*example.Branding).Parse(); len(problems) > 0 {
			problem = problems[slices.Min(slices.Collect(maps.Keys(problems)))]
		}
	}
	addresses := PublicAddresses(records)
	if example.Template == notification.Link { // the template must be seen even before there is a portal
		addresses.Portal = cmp.Or(addresses.Portal, "https://help.example.org"+access.PortalPath)
	}
	content := base.Example(example.Template, func(about *mailcontent.Record, toAgent bool) {
		if toAgent {
			about.BrowserLink, about.AppLink = addresses.ForAgents(about.Number)
		} else {
			about.PortalLink = addresses.PortalTicket(about.Number)
		}
	})
	message.Subject = content.Subject()
	brand := CompleteBranding(settings, c, records)
	content.Message().Fill(message, brand)
	return &Example{message, brand, problem}
}
