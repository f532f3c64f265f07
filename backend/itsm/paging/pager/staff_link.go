package pager

import (
	"cmp"
	"context"
	"crypto/hmac"
	"net/http"
	"path"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/staffalert"
	staffservice "holdfast/backend/itsm/staffalert/service"
)

// linkAnswer is a button on the page of a staff alert's link.
type linkAnswer struct{ Digit, Label string }

// answerStaffLink returns the response to a recipient's link, or false if the link is not that of a staff alert. A POST with the digit of
// an option, from a button or a voice call, saves the answer.
func (p *Pager) answerStaffLink(r *http.Request, digit string) (ackResponse, bool) {
	records, token := p.Desk.Records(), path.Base(r.URL.Path)
	id, _ := outbound.TicketOfToken(token)
	if state := records.Get(id); state == nil || state.Kind != staffalert.Kind {
		return ackResponse{}, false
	}
	a, answer := staffservice.Read(records, records.Get(id)), staffalert.Answer{At: p.Now()}
	for _, via := range a.Channels {
		key := p.ackKey(records, via)
		isTheirs := func(person record.ID) bool {
			return hmac.Equal([]byte(token), []byte(outbound.AckToken(key, id, id, person)))
		}
		if at := slices.IndexFunc(a.People, isTheirs); key != nil && at >= 0 {
			answer.Person, answer.Channel = a.People[at], via
		}
	}
	if answer.Person == (record.ID{}) || !a.Collects(answer.At) || records.Get(id).Archived {
		locale := i18n.For(r.Header.Get("Accept-Language"), p.Desk.Locale().Tag())
		return ackResponse{
			status: http.StatusNotFound, locale: locale,
			heading: locale.Text(i18n.T("pager.linkInvalidHeading", "This link does not work")),
			text:    i18n.T("staffAlert.linkInvalid", "The link is incomplete or has expired. Please call the service desk."),
		}, true
	}
	locale := p.Desk.LocaleFor(records.Get(answer.Person))
	response := ackResponse{status: http.StatusOK, locale: locale, heading: a.Heading(locale), text: i18n.Verbatim(a.Message)}
	for _, option := range staffalert.Options {
		response.answers = append(response.answers, linkAnswer{option.Digit, locale.Text(option.Label)})
		if r.Method != http.MethodPost || option.Digit != digit {
			continue
		}
		var err error
		answer.Choice = option.Choice
		if answer.ID, err = p.Desk.NewID(); err == nil {
			err = p.saveLinkAnswer(r.Context(), records, a, answer)
		}
		response.text = i18n.T("staffAlert.answerSaved", "Thank you. Your answer has been recorded: {{.answer}}.", "answer", option.Label)
		if err != nil {
			p.Log.Error("an answer to a staff alert cannot be saved", "error", err)
			response.status = http.StatusServiceUnavailable
			response.text = i18n.T("staffAlert.answerNotSaved", "Your answer could not be saved. Try again, or call the service desk.")
		}
	}
	return response, true
}

// saveLinkAnswer saves an answer wherever it changes something, so that a reloaded page adds nothing.
func (p *Pager) saveLinkAnswer(ctx context.Context, records *desk.RecordCache, answered *staffalert.Alert, answer staffalert.Answer) error {
	alerts := slices.DeleteFunc(staffservice.Collecting(records, answer.At), func(a *staffalert.Alert) bool {
		return a.ID == answered.ID || staffalert.Current(a.Answers[answer.Person]) == answer.Choice
	})
	given := answered.Answers[answer.Person]
	if last := len(given) - 1; last < 0 || given[last].IsCopy || given[last].Choice != answer.Choice {
		alerts = append(alerts, answered)
	}
	if mutations := answerMutations(alerts, answered, answer); len(mutations) > 0 {
		return cmp.Or(p.saveForStaffAlert(ctx, mutations), records.Err())
	}
	return records.Err()
}
