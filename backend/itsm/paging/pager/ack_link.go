package pager

import (
	"crypto/hmac"
	"encoding/xml"
	"html/template"
	"net/http"
	"path"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/outbound"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/remote/channels"
)

const formBytesMax = 16 << 10

var ackPage = template.Must(template.New("").Parse(`<!doctype html>
<html lang="{{.Language}}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Holdfast</title>
<style>
body { font: 1.125rem/1.5 system-ui, sans-serif; max-width: 30rem; margin: 2rem auto; padding: 0 1rem; overflow-wrap: anywhere }
h1 { font-size: 1.375rem; line-height: 1.3 }
button { font: inherit; font-weight: 600; width: 100%; padding: 1rem; border: 0; border-radius: .5rem; color: #fff; background: #1864ab }
</style>
<main>
<h1>{{.Heading}}</h1>
<p>{{.Text}}</p>
{{if .Button}}<form method="post"><button>{{.Button}}</button></form>{{end}}
{{range .Answers}}<form method="post"><p><button name="answer" value="{{.Digit}}">{{.Label}}</button></p></form>{{end}}
</main>
`))

// ackResponse is what the link of a page shows, or what a voice call says after a key press.
type ackResponse struct {
	status       int
	locale       i18n.Locale
	heading      string
	text, button i18n.Text
	answers      []linkAnswer
}

// ServeHTTP serves the acknowledgement links below outbound.AckPath. GET only shows a button, because chat and mail programs fetch links
// for previews. POST acknowledges the page. If it carries a voice call's Digits, only ackDigit acknowledges, and the response is TwiML.
func (p *Pager) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !slices.Contains([]string{http.MethodGet, http.MethodHead, http.MethodPost}, r.Method) {
		w.Header().Set("Allow", "GET, HEAD, POST")
		w.WriteHeader(http.StatusMethodNotAllowed)
		return
	}
	r.Body = http.MaxBytesReader(w, r.Body, formBytesMax)
	digits := r.PostFormValue("Digits")
	isCall := r.PostForm.Has("Digits")
	response, isStaffAlert := p.answerStaffLink(r, digits+r.PostFormValue("answer"))
	if !isStaffAlert {
		response = p.answerLink(r, r.Method == http.MethodPost && (!isCall || digits == ackDigit))
	}
	w.Header().Set("Cache-Control", "no-store")
	if isCall {
		response.writeTwiML(w)
	} else {
		response.writeHTML(w)
	}
}

// ackDigit is the key that a voice call asks its recipient to press.
const ackDigit = "1"

// answerLink checks the token in a request for an on-call page's acknowledgement link, and returns what to show. If isConfirmed, it
// acknowledges the page; otherwise it offers the button for that. The response also covers an invalid link (404), a page that is no longer
// open, and a failure to save (503).
func (p *Pager) answerLink(r *http.Request, isConfirmed bool) ackResponse {
	records := p.Desk.Records()
	incident, sent := p.pageOfToken(records, path.Base(r.URL.Path))
	if incident == nil {
		locale := i18n.For(r.Header.Get("Accept-Language"), p.Desk.Locale().Tag())
		return ackResponse{
			status: http.StatusNotFound, locale: locale,
			heading: locale.Text(i18n.T("pager.linkInvalidHeading", "This link does not work")),
			text:    i18n.T("pager.linkInvalid", "The link is incomplete or has expired. Acknowledge the page in Holdfast or by replying."),
		}
	}
	locale := p.Desk.LocaleFor(records.Get(sent.Person))
	response := ackResponse{
		status: http.StatusOK, locale: locale,
		heading: strings.TrimSpace(p.Desk.NumberOf(incident) + " " + pagingservice.PageTitle(incident, locale)),
	}
	isOpen, err := p.isPaged(records, incident, sent.Person), records.Err()
	if isOpen && isConfirmed {
		isOpen, err = p.acknowledge(r.Context(), incident.ID, sent, sent.Channel)
	}
	switch {
	case err != nil:
		p.Log.Error("an acknowledgement cannot be saved", "error", err)
		response.status = http.StatusServiceUnavailable
		response.text = i18n.T("pager.notSaved", "The acknowledgement could not be saved. Try again, or acknowledge the page in Holdfast.")
	case !isOpen:
		response.text = i18n.T("pager.alreadyAnswered", "This page has already been acknowledged or is no longer open.")
	case isConfirmed:
		response.text = i18n.T("pager.acknowledged", "You have acknowledged the page. Nobody else will be paged for this incident.")
	default:
		name := p.Desk.NameOf(sent.Person)
		response.text = i18n.T(
			"pager.notAcknowledged", "The page to {{.name}} is not acknowledged yet. Acknowledging it assigns the incident to {{.name}}.",
			"name", name,
		)
		if !p.Desk.IsAgent(sent.Person) {
			response.text = i18n.T(
				"pager.notAcknowledgedByNonAgent",
				"The page to {{.name}} is not acknowledged yet. Acknowledging it stops the paging, so make sure an agent takes the incident.",
				"name", name,
			)
		}
		response.button = i18n.T("pager.acknowledge", "Acknowledge page")
	}
	return response
}

// pageOfToken returns the incident that a link's token belongs to, and the log entry of the message that carried it. The incident is nil
// if the token is malformed, has a wrong signature or is older than outbound.AgeMax. A failed message counts too, because a provider
// may deliver what it did not confirm.
func (p *Pager) pageOfToken(records *desk.RecordCache, token string) (*record.State, paging.Entry) {
	id, ok := outbound.TicketOfToken(token)
	if !ok || records.Get(id) == nil {
		return nil, paging.Entry{}
	}
	for _, entry := range p.logOf(records, records.Get(id)) {
		if entry.Event == paging.Acknowledged || p.Now().Sub(entry.At) > outbound.AgeMax {
			continue
		}
		key := p.ackKey(records, entry.Channel)
		if key != nil && hmac.Equal([]byte(token), []byte(outbound.AckToken(key, id, entry.Alert, entry.Person))) {
			return records.Get(id), entry
		}
	}
	return nil, paging.Entry{}
}

// writeHTML writes the response to an acknowledgement link as a small web page for a phone, with its status and security headers.
func (a ackResponse) writeHTML(w http.ResponseWriter) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'")
	w.Header().Set("Referrer-Policy", "no-referrer")
	w.WriteHeader(a.status)
	_ = ackPage.Execute(w, map[string]any{ // it fails only if the client has gone
		"Language": a.locale.Tag(), "Heading": a.heading, "Text": a.locale.Text(a.text), "Button": a.locale.Text(a.button),
		"Answers": a.answers,
	})
}

// writeTwiML writes the response's text as TwiML, the XML that tells a voice provider what to say before the call ends. The status is
// always 200, or the provider would play its own error.
func (a ackResponse) writeTwiML(w http.ResponseWriter) {
	type say struct {
		Language string `xml:"language,attr"`
		Text     string `xml:",chardata"`
	}
	w.Header().Set("Content-Type", "text/xml; charset=utf-8")
	_ = xml.NewEncoder(w).Encode(struct { // it fails only if the client has gone
		XMLName xml.Name `xml:"Response"`
		Say     say
	}{Say: say{channels.SpeechLanguage(a.locale.Tag()), a.locale.Text(a.text)}})
}
