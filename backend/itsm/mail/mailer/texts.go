package mailer

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailcontent"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/peopleconfig"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/form"
)

// templates returns the notification templates of the published configuration.
func (s *mailSender) templates() notification.Templates {
	return peopleconfig.Wording(s.Config.Published().Configuration())
}

// language returns the language of the recipient, or else of their site, the mailbox or the organisation. An organisation that has custom
// texts only in English keeps English as its default, so that those texts are used. A report's own language comes first, so that the mail
// matches its file.
func (s *mailSender) language(notice *pendingNotice) string {
	if about := notice.about; about != nil && about.Kind == reporting.KindReport && about.Text(identity.FieldLanguage) != "" {
		return about.Text(identity.FieldLanguage)
	}
	if chosen := cmp.Or(s.Desk.Records().LanguageOf(notice.to), s.Connection.Text(identity.FieldLanguage)); chosen != "" {
		return chosen
	}
	own, custom := s.Desk.Locale().Tag(), s.templates()
	if len(custom[own]) == 0 && len(custom["en"]) > 0 {
		return "en"
	}
	return own
}

// find returns the envelope's first notice of a type, or nil.
func (e envelope) find(occasion string) *pendingNotice {
	if at := slices.IndexFunc(e, func(notice pendingNotice) bool { return notice.Occasion == occasion }); at >= 0 {
		return &e[at]
	}
	return nil
}

// content collects from the records what the mail for an envelope says.
func (s *mailSender) content(records *desk.RecordCache, e envelope) *mailcontent.Content {
	first, primary := &e[0], e.primaryNotice()
	localizer := s.localizerFor(records, first)
	c := &mailcontent.Content{
		Locale: localizer.Locale, Zone: localizer.Location, Now: s.Now(), Templates: s.templates(),
		Mailbox: s.Connection.Text(trait.FieldTitle), Recipient: first.to.Text(identity.FieldTitle), Primary: primary.Occasion,
	}
	described := map[*record.State]*mailcontent.Record{}
	for i := range e {
		if described[e[i].about] == nil {
			described[e[i].about] = &mailcontent.Record{}
		}
		s.describe(records, c.Locale, &e[i], described[e[i].about])
		c.Items = append(c.Items, s.item(records, c.Locale, &e[i], described[e[i].about]))
	}
	if c.IsDigest() {
		return c
	}
	about := first.about
	c.AcceptsReplies = ticket.IsTicket(about.Kind) && slices.Contains(connection.Jobs(s.Connection), connection.Inbound)
	c.Watches = primary.Occasion == notification.Reply && about.Ref(trait.FieldAssignee) != first.to.ID &&
		slices.Contains(about.Refs(trait.FieldWatchers), first.to.ID)
	c.FollowsUp = c.AcceptsReplies && ticketservice.NeedsFollowUp(s.Desk, ticketservice.CurrentTicket(records, about))
	c.Reopens, c.History = s.replyReopens(records, e), s.history(records, c.Locale, e)
	return c
}

// item returns a notice with the name and signature of its author. An SLA warning sets the due time of its record to that of its clock.
func (s *mailSender) item(
	records *desk.RecordCache, locale i18n.Locale, notice *pendingNotice, about *mailcontent.Record,
) mailcontent.Item {
	item := mailcontent.Item{
		Notice: notice.Notice, About: about, By: s.Desk.NameOf(notice.Author), Signature: ownSignature(records, notice.Author),
	}
	switch notice.Occasion {
	case notification.Approval:
		item.Text = s.Desk.FormOf(notice.about).Display(notice.Text, locale)
		if explanation, isResubmitted := approvals.Resubmitted(s.Desk, notice.about); isResubmitted {
			note := locale.Text(i18n.T("notification.resubmitted", "This request was rejected earlier and has been resubmitted."))
			item.Text = note + "\n\n" + form.WithDetails(item.Text, explanation)
		}
		if status := approvals.Of(s.Desk, notice.about, notice.to.ID); status != nil && status.Round.Until != 0 {
			about.DecisionDue = status.Round.Until.Time()
		}
	// A requester may create, resolve or close a ticket, but does not sign for the service desk.
	case notification.Receipt, notification.Resolved, notification.Approved, notification.Survey:
		if notice.Author == notice.to.ID || !s.Desk.IsAgent(notice.Author) {
			item.By, item.Signature = "", ""
		}
	case notification.SLAWarning:
		now := s.Now()
		if c, running := peopleservice.WarnedClock(s.Desk, notice.about, &notice.Notice, now); running {
			item.Breached, about.Due = c.Deadline.IsMissedAt(now), c.Deadline.Due
			item.SLATarget = locale.Text(i18n.Join(" · ", ticketservice.ClockLabels[string(c.Metric)], i18n.Verbatim(c.PartyName)))
		}
	}
	return item
}

// describe adds to about what a notice tells its recipient of its record. Requesters and watchers get a link to the portal, and those who
// work on the record get its main facts and links into Holdfast.
func (s *mailSender) describe(records *desk.RecordCache, locale i18n.Locale, notice *pendingNotice, about *mailcontent.Record) {
	state, addresses := notice.about, mailservice.PublicAddresses(records)
	kind, _ := s.Desk.Kinds().Kind(state.Kind)
	about.Number, about.Title = state.Text(trait.FieldNumber), state.Text(cmp.Or(kind, &record.Kind{}).Title)
	about.IsReport, about.IsOrder = state.Kind == reporting.KindReport, state.Kind == ticket.Request
	if mailcontent.RepeatsDescription(notice.Occasion) {
		about.Description = s.Desk.FormOf(state).Display(state.Text(trait.FieldDescription), locale)
	}
	isParticipant := ticket.IsTicket(state.Kind) && ticketservice.IsParticipant(state, notice.to.ID)
	if isParticipant && about.Number != "" {
		about.PortalLink = addresses.PortalTicket(about.Number)
	} else if (isParticipant || notice.Occasion == notification.Approval) && addresses.Portal != "" {
		about.PortalLink = addresses.Portal + "records/" + state.ID.String()
	}
	if notification.IsForRequester(notice.Occasion) {
		return
	}
	isAgent := s.Desk.IsAgent(notice.to.ID)
	if isAgent && about.Number != "" {
		about.BrowserLink, about.AppLink = addresses.ForAgents(about.Number)
	}
	worksOnIt := isAgent || notice.Occasion == notification.Assigned || notice.Occasion == notification.SLAWarning
	if worksOnIt || notice.Occasion == notification.Approval {
		about.Requester = s.Desk.NameOf(state.Ref(trait.FieldCaller))
	}
	if priority := state.Text(trait.FieldPriority); worksOnIt && priority != "" {
		about.Priority = locale.Term(s.Label(state.Kind, trait.FieldPriority, priority))
	}
	if worksOnIt && about.Due.IsZero() && notice.Occasion != notification.Approval { // an approver has the approval's own deadline
		about.Due = clock.TimeOrZero(ticketservice.NextDue(s.Desk, state))
	}
}

// ownSignature returns the signature that a person has written, or "".
func ownSignature(records *desk.RecordCache, author record.ID) string {
	if person := records.Get(author); person != nil {
		return strings.TrimSpace(person.Text(identity.FieldSignature))
	}
	return ""
}

// signature returns the author's own or default signature for their text, as Markdown. author is zero if no person wrote it.
func (s *mailSender) signature(records *desk.RecordCache, locale i18n.Locale, author record.ID, text string) string {
	mailbox := s.Connection.Text(trait.FieldTitle)
	return mailcontent.SignatureBelow(text, locale, ownSignature(records, author), s.Desk.NameOf(author), mailbox)
}

// replyReopens reports whether a mail announces the resolution of a ticket that its requester can still reopen.
func (s *mailSender) replyReopens(records *desk.RecordCache, e envelope) bool {
	resolved := e.find(notification.Resolved)
	if resolved == nil {
		return false
	}
	state := records.Get(resolved.Source)
	return state != nil && desk.ReplyReopens(s.Desk, state)
}
