package service

import (
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/paging/channel"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/staffalert"
	"holdfast/backend/site"
)

// StaffAlertOptions is what somebody can choose for a new staff alert.
type StaffAlertOptions struct {
	Sites       []site.Choice       `json:"sites"`
	Departments []site.Choice       `json:"departments"`
	Services    []site.Choice       `json:"services"`
	Channels    []StaffAlertChannel `json:"channels"`
	TextBytes   int                 `json:"textBytes" doc:"the limit for the title and the message together, in UTF-8"`
}

// StaffAlertChannel is an active notification channel.
type StaffAlertChannel struct {
	ID          string    `json:"id"`
	Name        string    `json:"name"`
	Answers     string    `json:"answers" enum:"reply,button,link,room" doc:"how recipients answer; a chat room gets one post and no answers"`
	IsSuggested bool      `json:"isSuggested"`
	Warning     i18n.Text `json:"warning,omitzero" doc:"why nothing can be sent through it at present"`
}

// ListOptions returns the audiences and channels for a staff alert. It suggests one channel each for SMS, ntfy and email.
func ListOptions(_ context.Context, r *site.ReadContext) (StaffAlertOptions, error) {
	options := StaffAlertOptions{
		Sites: []site.Choice{}, Departments: []site.Choice{}, Services: []site.Choice{}, Channels: []StaffAlertChannel{},
		TextBytes: staffalert.TextBytesMax,
	}
	for _, state := range r.Cache.Find(identity.Site, nil) {
		if code := state.Text(identity.FieldCode); r.Cache.OpenSite(code) == code {
			options.Sites = append(options.Sites, site.Choice{Key: code, Label: state.Text(trait.FieldTitle)})
		}
	}
	isListed := map[string]bool{"": true}
	for _, person := range activePeople(r) {
		if name := person.Text(identity.FieldDepartment); !isListed[strings.ToLower(name)] {
			isListed[strings.ToLower(name)], options.Departments = true, append(options.Departments, site.Choice{Key: name, Label: name})
		}
	}
	for _, state := range r.Cache.Find(catalog.Service, nil) {
		options.Services = append(options.Services, site.Choice{Key: state.ID.String(), Label: state.Text(trait.FieldTitle)})
	}
	for _, choices := range [][]site.Choice{options.Sites, options.Departments, options.Services} {
		slices.SortFunc(choices, func(a, b site.Choice) int { return r.CompareNames(a.Label, b.Label) })
	}
	active := channel.Active(r.Cache.Find(channel.Kind, nil))
	slices.SortStableFunc(active, func(a, b channel.Config) int { return answerRank(a) - answerRank(b) })
	isCovered := map[channel.Type]bool{}
	for _, c := range active {
		view := StaffAlertChannel{ID: c.ID.String(), Name: c.Name, Answers: answerWays[answerRank(c)], Warning: obstacle(r, c.ID)}
		medium := c.Type
		if medium.IsSMS() {
			medium = channel.TwilioSMS
		}
		view.IsSuggested = view.Warning.IsZero() && !isCovered[medium] && !medium.IsChat() && !medium.IsVoice()
		isCovered[medium], options.Channels = isCovered[medium] || view.IsSuggested, append(options.Channels, view)
	}
	return options, nil
}

var answerWays = []string{"reply", "button", "link", "room"}

// answerRank returns the position in answerWays of the way in which a channel's recipients answer.
func answerRank(c channel.Config) int {
	return slices.Index([]bool{staffalert.ReceivesSMS(c), c.Type == channel.Ntfy, !c.Type.IsChat(), true}, true)
}

// obstacle says why no device can send through a channel at present, or returns the empty text.
func obstacle(r *site.ReadContext, id record.ID) i18n.Text {
	committed := r.Desk.CommittedRecords()
	active := channel.Active(committed.OfKind(channel.Kind, []record.ID{id}))
	r.Cache.Fail(committed.Err())
	if len(active) == 0 {
		return i18n.T("staffAlert.channelInactive", "This channel is paused, archived or not synced yet. Use another channel.")
	}
	senders := pagingservice.SendersOf(committed, active[0])
	if (r.IsOutage() || active[0].Type == channel.Modem) && len(r.NamesInReach(senders)) == 0 {
		return i18n.T(
			"staffAlert.noSender",
			"No device that can send through this channel is connected. Use another channel, or one of its emergency senders.",
		)
	}
	return i18n.Text{}
}

// StaffAlertAudience says to whom and how a staff alert is sent.
type StaffAlertAudience struct {
	Audience string   `json:"audience" enum:"site,department,service,everybody"`
	Group    string   `json:"group,omitempty" maxLength:"500" doc:"the site's code, the department's name or the service's id"`
	Channels []string `json:"channels" maxItems:"20"`
}

// StaffAlertPreview says whom a staff alert would reach.
type StaffAlertPreview struct {
	Recipients  int                 `json:"recipients"`
	Unreachable []StaffAlertContact `json:"unreachable" doc:"the recipients who have no address for any of the channels"`
	Unassigned  int                 `json:"unassigned" doc:"the active people who are left out because they have no site or department"`
	Messages    int                 `json:"messages"`
	Minutes     int                 `json:"minutes" doc:"how long the slowest channel needs, rounded up"`
	IsTooSlow   bool                `json:"isTooSlow" doc:"the rest would not be sent, because it would leave too late"`

	MissingSites site.MissingSites `json:"missingSites,omitempty" doc:"the sites that this device does not sync; people stored there are left out"`
}

// StaffAlertContact is a recipient.
type StaffAlertContact struct {
	ID    string `json:"id"`
	Name  string `json:"name"`
	Phone string `json:"phone,omitempty"`
}

func contactOf(id record.ID, person *record.State) StaffAlertContact {
	contact := StaffAlertContact{ID: id.String()}
	if person != nil {
		contact.Name, contact.Phone = person.Text(trait.FieldTitle), append(identity.PhoneNumbers(person), "")[0]
	}
	return contact
}

// Preview returns whom a staff alert would reach, and how long that would take.
func Preview(ctx context.Context, r *site.ReadContext, in *StaffAlertAudience) (StaffAlertPreview, error) {
	found, err := findAudience(ctx, r, in.Audience, in.Group)
	if err != nil {
		return StaffAlertPreview{}, err
	}
	channels, err := findChannels(r, in.Channels)
	preview := StaffAlertPreview{Recipients: len(found.people), Unreachable: []StaffAlertContact{}, Unassigned: found.unassigned}
	preview.MissingSites = r.MissingSites()
	isReached := map[record.ID]bool{}
	for _, c := range channels {
		count := 0
		for _, person := range found.people {
			if staffalert.AddressOf(person, c) != "" {
				count, isReached[person.ID] = count+1, true
			}
		}
		if c.Type.IsChat() {
			count = 1
		}
		duration := time.Duration(count) * staffalert.Interval(c)
		preview.Messages += count
		preview.Minutes = max(preview.Minutes, int((duration+time.Minute-1)/time.Minute))
		preview.IsTooSlow = preview.IsTooSlow || duration > staffalert.SendTime
	}
	for _, person := range found.people {
		if !isReached[person.ID] {
			preview.Unreachable = append(preview.Unreachable, contactOf(person.ID, person))
		}
	}
	slices.SortFunc(preview.Unreachable, func(a, b StaffAlertContact) int { return r.CompareNames(a.Name, b.Name) })
	return preview, err
}

// findChannels returns the active channels with the ids, each once.
func findChannels(r *site.ReadContext, ids []string) ([]channel.Config, error) {
	chosen := slices.DeleteFunc(channel.Active(r.Cache.Find(channel.Kind, nil)), func(c channel.Config) bool {
		return !slices.Contains(ids, c.ID.String())
	})
	if len(chosen) < len(slices.Compact(slices.Sorted(slices.Values(ids)))) {
		return nil, fault.New(fault.Invalid, op, i18n.T(
			"staffAlert.unknownChannel", "One of the channels is paused or no longer exists. Select another channel.",
		))
	}
	return chosen, nil
}
