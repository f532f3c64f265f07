package portal

import (
	"crypto/rand"
	"crypto/subtle"
	"html/template"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/atom"
	"holdfast/backend/itsm/connection"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/site"
)

// serviceChoice is a service that the visitor can subscribe to.
type serviceChoice struct {
	ID     record.ID
	Title  string
	Chosen bool
}

// statusPage shows the service status in the visitor's language and time zone, followed by their subscription.
func (v *visit) statusPage() error {
	html, _, err := continuityservice.StatusHTML(v.services, v.records.HomeSite(v.person), v.Locale, v.zone())
	if err != nil {
		return err
	}
	person := v.records.Get(v.person.ID) // with tentative edits, so that a node without a leader shows what was just saved
	v.NoticeInPage = v.ErrorMessage.IsZero()
	return v.render("status", v.Localize(i18n.T("portal.status", "Status")), map[string]any{
		"Status": template.HTML(extentClasses.Replace(html)), "Services": v.serviceChoices(person), "Feed": v.feedAddress(person),
		"Address": identity.Address(person), "ByMail": person.Shown(identity.FieldStatusMail).AsFlag(),
	})
}

// extentClasses gives the headings and cells of the status page a class for the symbol that they begin with.
var extentClasses = func() *strings.Replacer {
	var pairs []string
	for sign, class := range map[string]string{"✓": "operational", "△": "degraded", "◇": "maintenance", "✗": "down"} {
		for _, element := range []string{"h2", "td"} {
			pairs = append(pairs, "<"+element+">"+sign+" ", "<"+element+` class="extent `+class+`">`+sign+" ")
		}
	}
	return strings.NewReplacer(pairs...)
}()

// currentOutages returns the titles of the ongoing outages, or none if the visitor is not a member.
func (v *visit) currentOutages() (titles []string, err error) {
	if v.IsMember() {
		_, titles, err = continuityservice.StatusHTML(v.services, v.records.HomeSite(v.person), i18n.Locale{}, time.UTC)
	}
	return titles, err
}

// serviceChoices returns the live services and any others that a person subscribes to, sorted by name.
func (v *visit) serviceChoices(person *record.State) (choices []serviceChoice) {
	r, chosen := v.services.NewReadContext(), person.Refs(identity.FieldStatusServices)
	for _, service := range continuityservice.ServicesInUse(r) {
		if subscribed := slices.Contains(chosen, service.ID); subscribed || continuityservice.IsLive(r, service.ID) {
			choices = append(choices, serviceChoice{service.ID, v.serviceText(service, trait.FieldTitle), subscribed})
		}
	}
	v.records.Fail(r.Cache.Err())
	slices.SortFunc(choices, func(a, b serviceChoice) int { return v.compareNames(a.Title, b.Title) })
	return choices
}

// feedAddress returns the URL of a person's feed in the visitor's language, or "" if they have not created one.
func (v *visit) feedAddress(person *record.State) string {
	token := identity.FeedToken(person)
	if token == "" {
		return ""
	}
	return v.baseURL() + "status/feed/" + person.ID.String() + "/" + token + "?language=" + v.Locale.Tag()
}

// submitSubscription saves from the posted form whether the visitor wants status updates by email, and for which services, and redirects to
// the status page. If a selected service is unknown, it saves nothing and shows the page with an error.
func (v *visit) submitSubscription() error {
	person := v.records.Get(v.person.ID)
	var chosen []record.ID
	for _, choice := range v.serviceChoices(person) {
		if slices.Contains(v.r.Form["service"], choice.ID.String()) {
			chosen = append(chosen, choice.ID)
		}
	}
	if len(chosen) != len(v.r.Form["service"]) { // ignoring a service could widen the subscription to all of them
		v.ErrorMessage = i18n.T("portal.unknownService", "One of the selected services is no longer available. Please select again.")
		return v.statusPage()
	}
	return v.saveOwnSubscription(person, continuityservice.SubscriptionMutations(person, v.FormValue("mail") != "", chosen), "subscription")
}

// resetFeed creates the visitor's status feed or gives it a new address, which invalidates the previous one, and redirects to the status
// page.
func (v *visit) resetFeed() error {
	person := v.records.Get(v.person.ID)
	return v.saveOwnSubscription(person, []record.Mutation{identity.FeedTokenMutation(person, rand.Text())}, "feed")
}

// saveOwnSubscription saves mutations of the visitor's own record and redirects to the status page. It counts against their rate limit, and
// fails with fault.Invalid beyond it.
func (v *visit) saveOwnSubscription(person *record.State, mutations []record.Mutation, confirmation string) error {
	if !v.portal.limiter.Allow(person.ID.String(), messagesMax, v.services.Now()) {
		return fault.New(fault.Invalid, "portal", i18n.T("portal.tooManyAttempts", "Too many attempts. Please try again in 15 minutes."))
	}
	if err := v.savePerson(person, mutations); err != nil {
		return err
	}
	return v.redirect("status?sent=" + confirmation + "#sent")
}

// savePerson writes mutations of a person's record as a system edit. It writes nothing if there are none.
func (v *visit) savePerson(person *record.State, mutations []record.Mutation) error {
	if len(mutations) == 0 {
		return nil
	}
	return v.save([]record.Draft{{Space: person.Space, Action: desk.ActionUpsert, Mutations: mutations}}, v.records.Err())
}

// statusFeed serves a person's Atom feed. Feed readers cannot sign in, so the token in the URL stands in for that. It stops working
// when the person is deactivated or is no longer a member of the organisation.
func (v *visit) statusFeed() error {
	person := v.requestedRecord()
	if person == nil || person.Kind != identity.Person || !identity.IsActive(person) || !v.belongsToOrganisation(person) ||
		subtle.ConstantTimeCompare([]byte(identity.FeedToken(person)), []byte(v.r.PathValue("token"))) != 1 {
		return errPageNotFound
	}
	zone := v.services.ZoneOfSite(v.records.SiteOf(person, v.node.SiteFor(v.records, v.settings)))
	feed, err := continuityservice.StatusFeed(v.services.NewReadContext(), site.Localizer{Locale: v.Locale, Location: zone}, person)
	if err != nil {
		return err
	}
	feed.Self, feed.Page = v.feedAddress(person), v.baseURL()+"status"
	v.w.Header().Set("Content-Type", atom.MediaType+"; charset=utf-8")
	_ = feed.Write(v.w) // a failure means that the reader has disconnected
	return nil
}

// unsubscribePage ends the mail subscription of the person to whom a status mail was sent, without signing in. The link contains the id
// of that mail's delivery. A GET only shows a button, because mail scanners follow links.
func (v *visit) unsubscribePage() error {
	id, _ := uuid.Parse(v.r.PathValue("id")) // an invalid id matches no record
	delivery := v.records.Get(id)
	if delivery == nil || delivery.Kind != connection.KindDelivery ||
		notification.OccasionOfKey(delivery.Text(connection.FieldTopic)) != notification.Status {
		return errPageNotFound
	}
	person := v.records.Get(delivery.Ref(connection.FieldRecipient))
	if person == nil {
		return errPageNotFound
	}
	subscribed := person.Shown(identity.FieldStatusMail).AsFlag()
	if subscribed && v.r.Method == http.MethodPost {
		if err := v.savePerson(person, []record.Mutation{person.SetMutation(identity.FieldStatusMail, record.Flag(false))}); err != nil {
			return err
		}
		subscribed = false
	}
	return v.render("unsubscribe", v.Localize(i18n.T("portal.unsubscribeTitle", "Unsubscribe from status updates")), map[string]any{
		"Subscribed": subscribed, "Address": person.Text(identity.FieldEmail),
	})
}
