package ticketapi

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/remote/ticketapi/ticketapitest"
)

// fixture is a connector to a stand-in. It records its pauses instead of waiting.
type fixture struct {
	Connector
	server *ticketapitest.Server
	pauses []time.Duration
}

func connect(t *testing.T, product string, tickets int, settings migration.Settings) *fixture {
	t.Helper()
	f := &fixture{server: ticketapitest.Start(product, tickets)}
	t.Cleanup(f.server.Close)
	settings.Tool, _, _ = strings.Cut(product, "-")
	if settings.URL, settings.Mode, settings.IntervalMinutes = f.server.URL, migration.ModeAll, 1; product != ticketapitest.JiraDataCenter {
		settings.User = "import"
	}
	var err error
	f.Connector, err = New(Options{settings, ticketapitest.Secret, func(_ context.Context, pause time.Duration, _ bool) error {
		f.pauses = append(f.pauses, pause)
		return nil
	}})
	if err == nil {
		_, err = f.Connect(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func eachProduct(t *testing.T, tickets int, test func(*testing.T, *fixture)) {
	for _, product := range []string{ticketapitest.ServiceNow, ticketapitest.Jira, ticketapitest.JiraDataCenter, ticketapitest.Zammad} {
		t.Run(product, func(t *testing.T) { test(t, connect(t, product, tickets, migration.Settings{})) })
	}
}

func (f *fixture) listAll(t *testing.T, afterPage func(read int)) (all []*migration.Ticket) {
	t.Helper()
	for cursor := ""; ; afterPage(len(all)) {
		page, next, err := f.List(t.Context(), cursor)
		if err != nil {
			t.Fatal(err)
		}
		if all, cursor = append(all, page...), next; next == "" {
			return all
		}
	}
}

func TestPagingLosesNothingWhileTicketsChange(t *testing.T) {
	eachProduct(t, 330, func(t *testing.T, f *fixture) {
		for id := 151; id <= 270; id++ { // more than a page within one second, as after a bulk import
			f.server.Edit(id, func(ticket *ticketapitest.Ticket) { ticket.Created = f.server.Ticket(150).Created })
		}
		times := map[string]int{}
		for _, ticket := range f.listAll(t, func(read int) {
			f.server.Delete(1, min(read-20, 140))
			f.server.Edit(300, func(ticket *ticketapitest.Ticket) { ticket.Title += "!" })
		}) {
			times[ticket.Number]++
		}
		for id := 141; id <= 330; id++ {
			if number := f.server.Number(id); times[number] != 1 {
				t.Errorf("%s was listed %d times", number, times[number])
			}
		}
	})
}

func TestThrottledRequestsWaitAndDeletedTicketsAreNoError(t *testing.T) {
	eachProduct(t, 2, func(t *testing.T, f *fixture) {
		f.server.Change(func() { f.server.ThrottleEvery, f.server.RetryAfter = 2, 17 })
		f.server.Edit(1, func(ticket *ticketapitest.Ticket) { ticket.Comments = slices.Repeat(ticket.Comments, 60) })
		listed := f.listAll(t, func(int) {})
		f.server.Delete(2, 2)
		complete, err := f.Complete(t.Context(), listed)
		if err != nil || len(complete[0].Comments) != 120 || len(complete[0].Files) != 120 {
			t.Fatalf("got %v, %v, want 120 comments and files", complete, err)
		}
		if gone, err := f.Get(t.Context(), listed[1].ID); gone != nil || err != nil {
			t.Errorf("a deleted ticket gave %v, %v", gone, err)
		}
		if !slices.Equal(slices.Compact(f.pauses), []time.Duration{17 * time.Second}) {
			t.Errorf("paused for %v", f.pauses)
		}
	})
}

func TestAnExpiredSecretIsNotMistakenForDeletedTickets(t *testing.T) {
	eachProduct(t, 1, func(t *testing.T, f *fixture) {
		listed := f.listAll(t, func(int) {})
		f.server.Change(func() { f.server.Secret = "another" })
		_, _, listErr := f.List(t.Context(), "")
		_, getErr := f.Get(t.Context(), listed[0].ID)
		if !fault.Is(listErr, fault.Forbidden) || !fault.Is(getErr, fault.Forbidden) {
			t.Errorf("got %v and %v", listErr, getErr)
		}
	})
}

func TestBadResponsesFailWithoutRevealingTheSecret(t *testing.T) {
	other := ticketapitest.Start(ticketapitest.Zammad, 0)
	defer other.Close()
	eachProduct(t, 1, func(t *testing.T, f *fixture) {
		for _, body := range []string{"redirect", "<html>" + ticketapitest.Secret, "{}", "null", `[{}]`, `{"result":[{}],"issues":[{}]}`} {
			f.server.Change(func() {
				f.server.Intercept = func(w http.ResponseWriter, r *http.Request) bool {
					if body == "redirect" {
						http.Redirect(w, r, other.URL, http.StatusFound)
					}
					fmt.Fprint(w, body)
					return true
				}
			})
			if _, _, err := f.List(t.Context(), ""); err == nil || strings.Contains(err.Error(), ticketapitest.Secret) {
				t.Errorf("%s gave %v", body, err)
			}
		}
	})
	if other.Requests > 0 {
		t.Error("a redirect was followed")
	}
}

func TestServiceNowTokensAndAccessControl(t *testing.T) {
	f := connect(t, ticketapitest.ServiceNow, 300, migration.Settings{ClientID: "holdfast"})
	f.server.Change(func() {
		f.server.TokenUses, f.server.HidesJournal = 1, true
		for _, ticket := range f.server.Tickets[5:290] {
			ticket.IsProtected = true
		}
	})
	listed := f.listAll(t, func(int) {})
	if len(listed) != 15 {
		t.Errorf("listed %d tickets around empty pages, want 15", len(listed))
	}
	if _, err := f.Complete(t.Context(), listed); !strings.Contains(fault.SentenceOf(err), "sys_journal_field") {
		t.Errorf("hidden comments gave %v", err)
	}
}

func TestAnEmptyServiceNowJournalIsCheckedAgainstTheTickets(t *testing.T) {
	f := connect(t, ticketapitest.ServiceNow, 2, migration.Settings{})
	f.server.Change(func() {
		f.server.Ticket(2).Comments = nil
		f.server.Intercept = func(w http.ResponseWriter, r *http.Request) bool {
			if r.URL.Path == journalAPI {
				fmt.Fprint(w, `{"result":[]}`)
			}
			return r.URL.Path == journalAPI
		}
	})
	listed := f.listAll(t, func(int) {})
	if _, err := f.Complete(t.Context(), listed[:1]); !fault.Is(err, fault.Forbidden) {
		t.Errorf("hidden comments gave %v", err)
	}
	if _, err := f.Complete(t.Context(), listed[1:]); err != nil {
		t.Errorf("a ticket without comments gave %v", err)
	}
}

func TestATicketThatLeavesTheFilterIsNotFollowed(t *testing.T) {
	for product, filter := range map[string]string{
		ticketapitest.ServiceNow: "assignment_group.name=Second Level^EQ", ticketapitest.Zammad: "Second Level",
		ticketapitest.Jira: "", ticketapitest.JiraDataCenter: "project = HELP",
	} {
		f := connect(t, product, 2, migration.Settings{Filter: filter})
		listed := f.listAll(t, func(int) {})
		f.server.Edit(1, func(ticket *ticketapitest.Ticket) { ticket.IsMoved = true })
		for i, wantGone := range []bool{true, false} {
			if got, err := f.Get(t.Context(), listed[i].ID); err != nil || (got == nil) != wantGone {
				t.Errorf("%s: ticket %d gave %v, %v", product, i+1, got, err)
			}
		}
	}
}

func TestTheConfiguredRateSpacesRequests(t *testing.T) {
	f := connect(t, ticketapitest.Zammad, 1, migration.Settings{RequestsPerMinute: 1})
	err := f.Download(t.Context(), migration.File{Path: "/missing"}, func(io.Reader) error { return nil })
	if !fault.Is(err, fault.NotFound) || len(f.pauses) != 2 || f.pauses[0] > 0 || f.pauses[1] <= 0 {
		t.Errorf("got %v after the pauses %v", err, f.pauses)
	}
}

func TestAJiraCommentIsPublicOnlyIfJiraSaysSo(t *testing.T) {
	for response, want := range map[string]bool{
		`{}`: false, `{"jsdPublic":true}`: true, `{"jsdPublic":false,"properties":[]}`: false, `{"properties":[]}`: true,
		`{"properties":[{"key":"sd.allow.public.comment","value":{"allow":false}}]}`:                false,
		`{"properties":[{"key":"sd.allow.public.comment","value":{"allow":true}}]}`:                 true,
		`{"jsdPublic":true,"visibility":{"type":"role","value":"Administrators"}}`:                  false,
		`{"jsdPublic":true,"properties":[{"key":"sd.public.comment","value":{"internal":"true"}}]}`: false,
	} {
		var c jiraComment
		if err := json.Unmarshal([]byte(response), &c); err != nil || c.isPublic() != want {
			t.Errorf("%s: public is %v (%v)", response, c.isPublic(), err)
		}
	}
}

// Whatever a tool returns, the path of a file stays below its address.
func FuzzResponses(f *testing.F) {
	f.Add(`{"id":2,"content_type":"text/html","body":"<img src=\"/api/v1/ticket_attachment/1/2/3\">","attachments":[{"id":4,"size":null}]}`)
	f.Add(`{"id":"1","body":"[^a]","fields":{"attachment":[{"id":7,"filename":"../a"}]}}`)
	f.Add(`{"sys_id":{"value":"../x"},"value":"[code]<b>a</b>[/code]"}`)
	f.Fuzz(func(t *testing.T, response string) {
		row, issue, comment, article := snowRow{}, jiraIssue{}, jiraComment{}, zammadArticle{}
		for _, into := range []any{&row, &issue, &comment, &article} {
			_ = json.Unmarshal([]byte(response), into) // a partly decoded value is a test case too
		}
		row.comment(row.ticket("", incidentTable).Requester)
		_, files := article.comment("1", migration.Person{})
		files = append(append(files, issue.ticket("", false).Files...), row.file(migration.Person{}))
		comment.comment(&migration.Ticket{Files: files})
		for _, file := range files {
			if !strings.HasPrefix(file.Path, "/") || strings.Count(file.Path, "/") > 6 {
				t.Errorf("the path is %q", file.Path)
			}
		}
	})
}
