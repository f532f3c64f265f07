package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/staffalert"
	"holdfast/backend/site"
)

// StaffAlertProgress says who has received and answered a staff alert.
type StaffAlertProgress struct {
	State      string                `json:"state" enum:"sending,sent,stopped,ended" doc:"sent: no message waits; ended: answers are no longer fetched"`
	Title      string                `json:"title" doc:"as recipients see it in the site's language"`
	Message    string                `json:"message"`
	IsExercise bool                  `json:"isExercise"`
	Rounds     int                   `json:"rounds"`
	OrderedAt  time.Time             `json:"orderedAt,omitzero" doc:"of the latest round"`
	OrderedBy  string                `json:"orderedBy"`
	Channels   []string              `json:"channels" doc:"the ids of the latest round's channels"`
	Waiting    int                   `json:"waiting" doc:"the messages that have not been tried yet"`
	Warnings   []i18n.Text           `json:"warnings"`
	Recipients []StaffAlertRecipient `json:"recipients" doc:"by name"`
	Rooms      []StaffAlertDelivery  `json:"rooms" doc:"the posts to chat rooms"`
	Unmatched  []StaffAnswer         `json:"unmatched" doc:"the replies from numbers that no recipient has, or several"`
	MayResend  bool                  `json:"mayResend"`
	MayStop    bool                  `json:"mayStop"`
	MayAnswer  bool                  `json:"mayAnswer"`
}

// StaffAlertRecipient is one person's part in a staff alert.
type StaffAlertRecipient struct {
	StaffAlertContact
	Status     string               `json:"status" enum:"need_help,cannot_work,other,can_work,silent,unreached" doc:"unreached: no answer, and no message has arrived or is on its way"`
	Deliveries []StaffAlertDelivery `json:"deliveries" doc:"empty if no channel has an address for them"`
	Answers    []StaffAnswer        `json:"answers" doc:"oldest first"`

	HasAnswered bool `json:"hasAnswered" doc:"false if their answers are only copies, or from a shared number"`
	IsMissing   bool `json:"isMissing,omitempty" doc:"this device lacks the person's record, and so their name and addresses"`
}

// StaffAlertDelivery is the fate of the latest message through one channel.
type StaffAlertDelivery struct {
	Channel string    `json:"channel" doc:"its name"`
	Status  string    `json:"status" enum:"waiting,unsent,sent,delivered,undelivered,failed" doc:"unsent: stopped or too late"`
	Reason  i18n.Text `json:"reason,omitzero"`
}

// StaffAnswer is one answer to a staff alert.
type StaffAnswer struct {
	ID         string    `json:"id"`
	Choice     string    `json:"choice" enum:"need_help,cannot_work,other,can_work"`
	Text       string    `json:"text,omitempty"`
	At         time.Time `json:"at"`
	Channel    string    `json:"channel,omitempty" doc:"its name"`
	RecordedBy string    `json:"recordedBy,omitempty" doc:"who entered an answer that came another way"`
	Owners     []string  `json:"owners,omitempty" doc:"the names of the recipients who have the number, if it is not known who wrote"`
	IsCopy     bool      `json:"isCopy,omitempty" doc:"it answers another staff alert"`
}

const (
	waiting, unsent   = "waiting", "unsent"
	silent, unreached = "silent", "unreached"
)

// GetProgress returns a staff alert's recipients with their messages and answers.
func GetProgress(_ context.Context, r *site.ReadContext, state *record.State) (StaffAlertProgress, error) {
	a := Read(r.Cache, state)
	view := progressOf(r, a)
	slices.SortStableFunc(view.Recipients, func(x, y StaffAlertRecipient) int { return r.CompareNames(x.Name, y.Name) })
	may, err := r.Desk.May(r.Actor.Person, []string{staffalert.PermissionSend, staffalert.PermissionStop, policy.TicketEdit})
	view.MayResend, view.MayAnswer = may[staffalert.PermissionSend] && a.CanResend(r.AsOf), may[policy.TicketEdit]
	view.MayStop = may[staffalert.PermissionStop] && a.CanResend(r.AsOf)
	return view, err
}

func progressOf(r *site.ReadContext, a *staffalert.Alert) StaffAlertProgress {
	view := StaffAlertProgress{
		State: "sent", Title: a.Heading(r.Desk.Locale()), Message: a.Message, IsExercise: a.IsExercise, Rounds: a.Round.Number + 1,
		OrderedBy: r.Desk.NameOf(a.Round.Author), Channels: []string{}, Warnings: []i18n.Text{}, Recipients: []StaffAlertRecipient{},
	}
	if !a.Started.IsZero() {
		view.OrderedAt = a.Round.When().Time()
	}
	var channels []channel.Config
	for _, id := range a.Channels {
		if state := r.Cache.Get(id); state != nil {
			channels = append(channels, channel.ConfigOf(state))
		}
	}
	waitingFor := map[record.ID]int{}
	deliveries := func(person record.ID) (all []StaffAlertDelivery, isReached bool) {
		all = []StaffAlertDelivery{}
		for _, c := range channels {
			if delivery, hasArrived := deliveryOf(r, a, person, c); delivery.Status != "" {
				all, isReached = append(all, delivery), isReached || hasArrived || delivery.Status == waiting
				if delivery.Status == waiting {
					waitingFor[c.ID]++
				}
			}
		}
		return all, isReached
	}
	view.Rooms, _ = deliveries(record.ID{})
	owners, shared := matchNumbers(r, a, channels)
	view.Unmatched = answerViews(r, a.Answers[record.ID{}], owners)
	for _, id := range a.People {
		person, answers := r.Cache.Get(id), slices.Concat(a.Answers[id], shared[id])
		slices.SortStableFunc(answers, func(x, y staffalert.Answer) int { return x.At.Compare(y.At) })
		row := StaffAlertRecipient{
			StaffAlertContact: contactOf(id, person), Status: staffalert.Current(answers), Answers: answerViews(r, answers, owners),
			HasAnswered: a.HasAnswered(id), IsMissing: person == nil,
		}
		var isReached bool
		row.Deliveries, isReached = deliveries(id)
		if row.Status == "" && isReached {
			row.Status = silent
		} else if row.Status == "" {
			row.Status = unreached
		}
		view.Recipients = append(view.Recipients, row)
	}
	for _, c := range channels {
		view.Waiting += waitingFor[c.ID]
		view.Warnings = append(view.Warnings, channelWarnings(r, a, c, waitingFor[c.ID] > 0)...)
		if slices.Contains(a.Round.Channels, c.ID) {
			view.Channels = append(view.Channels, c.ID.String())
		}
	}
	switch {
	case a.IsStopped:
		view.State = "stopped"
	case !a.Collects(r.AsOf):
		view.State = "ended"
	case view.Waiting > 0:
		view.State = "sending"
	}
	return view
}

// matchNumbers looks up the numbers of the replies that have no person. owners holds, by answer, the names of the recipients who have its
// number. shared holds, by person, the replies that need attention: any of those people may be in trouble, whereas a "1" clears nobody.
func matchNumbers(
	r *site.ReadContext, a *staffalert.Alert, channels []channel.Config,
) (owners map[record.ID][]string, shared map[record.ID][]staffalert.Answer) {
	unmatched := a.Answers[record.ID{}]
	if len(unmatched) == 0 {
		return nil, nil
	}
	owners, shared = map[record.ID][]string{}, map[record.ID][]staffalert.Answer{}
	book := staffalert.NewAddressBook(a.People, r.Cache.Get, channels...)
	for _, kept := range unmatched {
		number, answer := kept.SplitNumber()
		for _, person := range book.Owners(number) {
			owners[answer.ID] = append(owners[answer.ID], r.Cache.Get(person).Text(identity.FieldTitle))
			if answer.NeedsAttention() {
				shared[person] = append(shared[person], answer)
			}
		}
		slices.SortFunc(owners[answer.ID], r.CompareNames)
	}
	return owners, shared
}

// deliveryOf returns what has become of a person's latest message through a channel, without a status if they were to get none.
// hasArrived says that one of any round may have reached them. The zero id stands for a chat room.
func deliveryOf(r *site.ReadContext, a *staffalert.Alert, id record.ID, c channel.Config) (delivery StaffAlertDelivery, hasArrived bool) {
	var last paging.Entry
	latest := -1
	for key := (staffalert.Key{Person: id, Channel: c.ID}); key.Round <= a.Round.Number; key.Round++ {
		if outcome, isTried := a.Outcomes[key]; isTried {
			last, latest = outcome, key.Round
			hasArrived = hasArrived || outcome.Event == paging.Sent || outcome.Event == paging.Delivered
		}
	}
	delivery = StaffAlertDelivery{Channel: c.Name, Status: string(last.Event), Reason: last.Reason}
	person, isRoom := r.Cache.Get(id), id == record.ID{} && c.Type.IsChat()
	address := staffalert.AddressOf(person, c)
	isOwed := (isRoom || address != "" && !a.HasAnswered(id)) && slices.Contains(a.Round.Channels, c.ID)
	switch {
	case last.Event != paging.Failed && last.Event != paging.Undelivered:
	case last.AddressMark == staffalert.NoRecord && (person == nil || address != ""):
		delivery.Reason = missingRecordReason(r, last.Device, person)
	case person == nil, last.AddressMark == "", last.AddressMark == staffalert.AddressMark(address):
	case address == "":
		delivery = StaffAlertDelivery{}
	default:
		delivery.Reason = i18n.T(
			"staffAlert.earlierAddress", "This message was for an earlier number or address. Resend to use the new one.",
		)
		if last.Event == paging.Failed && isOwed && a.Sends(r.AsOf) {
			delivery.Status, delivery.Reason = waiting, i18n.Text{}
		}
	}
	if isOwed && latest < a.Round.Number && a.Sends(r.AsOf) {
		delivery.Status, delivery.Reason = waiting, i18n.Text{}
	} else if isOwed && latest < 0 {
		delivery.Status = unsent
	}
	return delivery, hasArrived
}

// missingRecordReason says what to do about a sender that lacks a person's record. person is nil if this device lacks it too.
func missingRecordReason(r *site.ReadContext, sender record.DeviceID, person *record.State) i18n.Text {
	device := r.Desk.NameOf(identity.DeviceRecord(sender))
	if person != nil && person.Space.Site() != "" {
		return i18n.T(
			"staffAlert.senderLacksSite",
			"The sending device “{{.device}}” lacks this person's record, which is stored at {{.site}}. Start an emergency sender that "+
				"syncs that site, or add the site to the device under Administration → Devices.",
			"device", device, "site", r.SiteName(person.Space.Site()),
		)
	}
	return i18n.T(
		"staffAlert.senderLacksRecord",
		"The sending device “{{.device}}” lacks this person's record. Start an emergency sender that syncs all sites, or add the missing "+
			"sites to the device under Administration → Devices.",
		"device", device,
	)
}

// channelWarnings says why a channel's waiting messages cannot leave, and why its replies are missing.
func channelWarnings(r *site.ReadContext, a *staffalert.Alert, c channel.Config, hasWaiting bool) (warnings []i18n.Text) {
	if why := obstacle(r, c.ID); !why.IsZero() && (hasWaiting || c.Type.HasReplies() && a.Collects(r.AsOf)) {
		warnings = append(warnings, i18n.Join(": ", i18n.Verbatim(c.Name), why))
	}
	if reason, hasFailed := a.ReplyFailures[c.ID]; hasFailed && a.Collects(r.AsOf) {
		warnings = append(warnings, i18n.T(
			"staffAlert.repliesFail",
			"Replies through “{{.channel}}” cannot be fetched, so answers may be missing. Holdfast keeps trying. {{.reason}}",
			"channel", c.Name, "reason", reason,
		))
	}
	return warnings
}

func answerViews(r *site.ReadContext, answers []staffalert.Answer, owners map[record.ID][]string) []StaffAnswer {
	views := []StaffAnswer{}
	for _, answer := range answers {
		view := StaffAnswer{
			ID: answer.ID.String(), Choice: answer.Choice, Text: answer.Text, At: answer.At, Owners: owners[answer.ID],
			IsCopy: answer.IsCopy,
		}
		if via := r.Cache.Get(answer.Channel); via != nil {
			view.Channel = via.Text(identity.FieldTitle)
		} else if author := r.Cache.Get(answer.Author); author != nil {
			view.RecordedBy = author.Text(identity.FieldTitle)
		}
		views = append(views, view)
	}
	return views
}

// failureChecks tells agents of each current staff alert whose messages or replies have failed. People without an address are no failure,
// because the sender saw them beforehand.
func failureChecks(r *site.ReadContext) (checks []site.Check) {
	if !r.Desk.IsAgent(r.Actor.Person) {
		return nil
	}
	for _, state := range Recent(r.Cache, r.AsOf) {
		a := Read(r.Cache, state)
		if !a.CanResend(r.AsOf) {
			continue
		}
		view := progressOf(r, a)
		hasFailed := slices.ContainsFunc(view.Recipients, func(row StaffAlertRecipient) bool {
			return row.Status == unreached && len(row.Deliveries) > 0
		})
		if hasFailed || len(view.Warnings) > 0 {
			checks = append(checks, site.Check{Name: "staff_alert", About: a.Title, Sentence: i18n.T(
				"staffAlert.check",
				"Messages or replies of the staff alert “{{.title}}” have failed. Resend or stop it under Continuity → Staff alerts.",
				"title", a.Title,
			)})
		}
	}
	return checks
}
