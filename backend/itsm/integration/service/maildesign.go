package service

import (
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/site"
)

// TestMail is the state of the latest test email.
type TestMail struct {
	ID       string    `json:"id"`
	State    string    `json:"state" enum:"none,waiting,sent,failed" doc:"waiting means that no leader has answered yet"`
	To       string    `json:"to"`
	Reason   i18n.Text `json:"reason,omitzero"`
	Response string    `json:"response,omitempty" doc:"the server's response"`
}

// ReaderZone returns the time zone of the user's site.
func ReaderZone(r *site.ReadContext) *time.Location {
	if me := r.Cache.Get(r.Actor.Person); me != nil {
		return r.ZoneOfSite(r.Cache.SiteOf(me, r.Actor.Site))
	}
	return r.ZoneOfSite(r.Actor.Site)
}

// ComposeCheckedExample checks the name of the template and composes its example, from the mailbox that would send the test.
func ComposeCheckedExample(r *site.ReadContext, example *connection.ExampleMail) (*Example, error) {
	if !slices.Contains(notification.CustomizableTemplates(), example.Template) {
		return nil, fault.New(fault.Invalid, "api.previewMail", i18n.T(
			"integration.unknownTemplate", "There is no such email template. Use one of these: {{.templates}}.",
			"templates", strings.Join(notification.CustomizableTemplates(), ", "),
		))
	}
	return ComposeExample(
		r.Config.Published().Configuration(), r.Cache, SendingMailbox(r.Cache), example, r.Now().In(ReaderZone(r)),
	), nil
}

// GetTestMail returns the state of the test email that was requested last.
func GetTestMail(_ context.Context, r *site.ReadContext) (TestMail, error) {
	mailbox := SendingMailbox(r.Cache)
	if mailbox == nil {
		return TestMail{State: "none"}, nil
	}
	progress := func(job string) *record.State { return r.Cache.Get(connection.ProgressID(mailbox.ID, job)) }
	request := connection.DecodePosition[connection.ExampleRequest](progress(connection.ExampleRequestJob))
	result := connection.DecodePosition[connection.ExampleResult](progress(connection.ExampleResultJob))
	test := TestMail{ID: request.ID, State: "sent", To: request.To}
	switch {
	case request.ID == "":
		test.State = "none"
	case result.Request != request.ID:
		test.State = "waiting"
	case result.English != "":
		test.State, test.Reason, test.Response = "failed", i18n.Decode(result.Message, result.English), result.Response
	}
	return test, nil
}
