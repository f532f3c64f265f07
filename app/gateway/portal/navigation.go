package portal

import (
	"net/http"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/access"
)

// navigationItem is an entry of the main navigation.
type navigationItem struct {
	Path, Icon, Label string
	Current           bool
}

// Navigation returns the entries of the main navigation that the visitor may open.
func (v *visit) Navigation() (items []navigationItem) {
	add := func(path, icon string, label i18n.Text, templates ...string) {
		items = append(items, navigationItem{access.PortalPath + path, icon, v.Localize(label), slices.Contains(templates, v.Template)})
	}
	add("", "home", i18n.T("portal.navHome", "Home"), "home")
	if v.IsMember() {
		add("order", "catalogue", i18n.T("portal.navCatalogue", "Catalogue"), "catalogue", "order")
		add("articles", "book", i18n.T("portal.navArticles", "Articles"), "articles", "article")
	}
	add("tickets", "ticket", i18n.T("portal.tickets", "Tickets"), "tickets", "record")
	if v.IsMember() {
		add("status", "pulse", i18n.T("portal.status", "Status"), "status")
	}
	return items
}

// LanguageLink returns the address of the current page in another language. A page that answers a form leads to the home page instead.
func (v *visit) LanguageLink(tag string) string {
	if v.r.Method != http.MethodGet {
		return access.PortalPath + "?language=" + tag
	}
	query := v.r.URL.Query()
	query.Del("sent")
	query.Set("language", tag)
	return "?" + query.Encode()
}

// formActions are the suffixes that forms add to the path of their page.
var formActions = []string{"/vote", "/survey", "/solved", "/withdraw", "/resubmit", "/feed"}

// openFormsPage redirects from the address of a record's form, which a browser shows after an error, to the record.
func (v *visit) openFormsPage() error {
	if !slices.Contains(formActions, "/"+v.r.PathValue("form")) {
		return errPageNotFound
	}
	return v.redirect(strings.TrimPrefix(pageOfRequest(v.r), access.PortalPath))
}

// pageOfRequest returns the address of the page that a request opens, or whose form it submits.
func pageOfRequest(r *http.Request) string {
	for _, action := range formActions {
		if page, found := strings.CutSuffix(r.URL.EscapedPath(), action); found {
			return page
		}
	}
	return r.URL.EscapedPath() + ratingQuery(r)
}

// ratingQuery returns the query with which a link in the survey email preselects a rating, or "" if the request has none.
func ratingQuery(r *http.Request) string {
	if score := r.URL.Query().Get("rating"); len(score) == 1 && strings.Contains("12345", score) {
		return "?rating=" + score
	}
	return ""
}

// Confirmation returns the message for the submission that has led to this page, or "" if none has.
func (v *visit) Confirmation() string {
	return v.Localize(map[string]i18n.Text{
		"1":            i18n.T("portal.submitted", "Thank you. We have received your message."),
		"rating":       i18n.T("portal.rated", "Thank you for your rating."),
		"order":        i18n.T("portal.ordered", "Thank you. We have received your request."),
		"approved":     i18n.T("portal.approved", "Thank you. We have recorded your approval."),
		"rejected":     i18n.T("portal.rejected", "Thank you. We have recorded your rejection and its reason."),
		"withdrawn":    i18n.T("portal.withdrawn", "Your request has been withdrawn."),
		"cancelled":    i18n.T("portal.decisionNotNeeded", "Thank you. Your decision is no longer needed."),
		"subscription": i18n.T("portal.subscriptionSaved", "Your subscription has been saved."),
		"feed":         i18n.T("portal.feedSaved", "Your feed is available at the new address below."),
		"follow-up": i18n.T(
			"portal.followUpCreated",
			"The earlier ticket is closed and cannot be reopened. We have created this follow-up ticket with your message.",
		),
		"solved":   i18n.T("portal.closed", "Thank you for letting us know. We have closed your ticket."),
		"reopened": i18n.T("portal.reopened", "We have reopened your ticket and will get back to you."),
		"policy":   i18n.T("portal.acknowledged", "Thank you. We have recorded your acknowledgement."),
	}[v.FormValue("sent")])
}
