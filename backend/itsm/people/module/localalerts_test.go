package module_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	pagingservice "holdfast/backend/itsm/paging/service"
	peopleapi "holdfast/backend/itsm/people/httpapi"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/paging"
	peopleservice "holdfast/backend/itsm/people/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// leaderAndLaptop returns a leader and Ben's laptop, which is up to date. Ben is on call, followed by the leader's user Ana.
func leaderAndLaptop(t *testing.T, configuration map[string]string) (ana, ben *apptest.App) {
	ana = apptest.New(t, apptest.Joinable(), apptest.FrozenAt(apptest.OfficeStart), apptest.WithSite(apptest.Office))
	for name, text := range configuration {
		ana.PublishFile(t, name, text)
	}
	ben = ana.AddDesktop(t, "Ben")
	waittest.True(t, "Ben to reach the leader", func() bool { return ana.Has(ben.Actor().Person) })
	createRota(t, ana, ben.Actor().Person, ana.Actor().Person)
	ben.CatchUpWith(t, ana)
	return ana, ben
}

func createRota(t testing.TB, p *apptest.App, members ...record.ID) {
	p.Create(t, "rota", apptest.Fields{
		"title": "Nights", "members": members, "first_hand_over": p.Clock.Now().Add(-time.Hour), "zone": "UTC",
	})
	p.Settle(t)
	p.Clock.Advance(time.Minute)
}

func reportCritical(t testing.TB, p *apptest.App) string {
	return p.Create(t, "incident", apptest.Fields{
		"title": "All down", "caller_name": "Eva", "channel": "phone", "impact": "1", "urgency": "1",
	})
}

func notificationsOf(t *testing.T, p *apptest.App) peopleservice.Notifications {
	t.Helper()
	p.AwaitLists(t.Context())
	return apptest.Get[peopleservice.Notifications](t, p, "/notifications")
}

func answersOf(t *testing.T, p *apptest.App) []peopleservice.PageAnswer {
	t.Helper()
	p.AwaitLists(t.Context())
	return apptest.Get[peopleservice.PageAnswers](t, p, "/pages/answers").Answers
}

// pageNotes returns the texts of an incident's committed notes, which in these tests are all pages.
func pageNotes(t *testing.T, p *apptest.App, id string) string {
	var texts []string
	for _, note := range p.CommittedRecord(t, id).Fields[trait.FieldNotes].Items {
		texts = append(texts, note.Value.AsNamed()[trait.ItemText].AsText())
	}
	return strings.Join(texts, " ")
}

func TestLaptopPagesAndEscalatesWithoutALeader(t *testing.T) {
	ana, ben := leaderAndLaptop(t, nil)
	ben.GoOffline(t)
	anaOnLaptop := ben.As(ana.Actor().Person.String())
	unanswered, answered := reportCritical(t, ben), reportCritical(t, ben)
	if got := notificationsOf(t, ben); len(got.Pages) != 2 || len(got.News) != 2 || got.News[0].Occasion != notification.Page {
		t.Fatalf("the person on call is told %+v", got)
	}
	if got := notificationsOf(t, anaOnLaptop).Pages; len(got) > 0 {
		t.Fatalf("the next person is paged at once: %+v", got)
	}

	changes := ben.Changes(t.Context())
	ben.Clock.Advance(16 * time.Minute)
	waittest.True(t, "a change event for the escalation", func() bool {
		select {
		case event := <-changes:
			return len(event.IDs) == 0 && slices.Contains(event.Kinds, "incident")
		default:
			return false
		}
	})
	result := apptest.Post[peopleapi.PageAcknowledgement](t, ben, "/pages/"+answered+"/acknowledge", nil)
	before, escalated := notificationsOf(t, ben).Pages, notificationsOf(t, anaOnLaptop).Pages
	if result.Assignee == nil || result.Assignee.Title != "Ben" || len(before) != 1 || len(escalated) != 1 ||
		escalated[0].Record.ID != unanswered {
		t.Fatalf("after one acknowledgement (%+v), Ben has %+v and Ana %+v", result, before, escalated)
	}

	var texts []string
	for _, candidate := range pagingservice.PageCandidates(ben.Desk().Records(), nil, ben.Clock.Now()) {
		texts = append(texts, candidate.Text)
	}
	apptest.AssertContains(
		t, strings.Join(texts, " "), "Ben, you are being paged because this incident is unassigned.",
		"Ana, you are being paged because Ben has not acknowledged the page.",
	)

	ben.Clock.Advance(5 * time.Minute)
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	for _, id := range []string{unanswered, answered} {
		waittest.Equal(t, "the recorded pages", "Ben has been paged (Nights). Ana has been paged (Nights).", func() string {
			return pageNotes(t, ana, id)
		})
	}
	ben.CatchUpWith(t, ana)
	for p, want := range map[*apptest.App]peopleservice.OpenPage{ben: before[0], ana: escalated[0]} {
		if got := notificationsOf(t, p); len(got.Pages) != 1 || got.Pages[0].ID != want.ID || len(got.News) != 1 {
			t.Errorf("want only the page %s that was given offline, got %+v", want.ID, got)
		}
	}
	_, next := peopleservice.OpenPages(ana.Desk().Records(), ana.Clock.Now())
	if want := before[0].At.Add(30 * time.Minute); !next.Equal(want) {
		t.Errorf("the next page is due at %s, want %s", next, want)
	}
	apptest.AssertContains(t, ana.Body(t, "/records/"+answered+"/history"), "Page acknowledged by Ben")
	ben.AwaitLists(t.Context())
	apptest.AssertContains(t, ben.Body(t, "/mentions"), unanswered)
	apptest.Post[peopleapi.PageAcknowledgement](t, ben, "/pages/"+unanswered+"/acknowledge", nil)
	apptest.AssertOmits(t, ben.Body(t, "/mentions"), unanswered, answered)
}

func TestAnAgentWhoMayNotAssignGetsTheIncidentThatTheyAcknowledge(t *testing.T) {
	_, ben := leaderAndLaptop(t, map[string]string{"roles.yaml": `roles:
  - {key: requester, label: Requester, may: [ticket.create]}
  - {key: technician, label: Technician, may: [ticket.create, ticket.edit]}
  - {key: service-owner, label: Service owner, may: ["ticket.*"]}
  - {key: finance, label: Finance, may: [ticket.create]}
  - {key: change-manager, label: Change manager, may: [ticket.create]}
  - {key: auditor, label: Auditor, may: [ticket.create]}
  - {key: privacy-officer, label: Privacy officer, may: [ticket.create]}
  - {key: service-manager, label: Service manager, may: ["ticket.*"]}
  - {key: administrator, label: Administrator, may: ["*"]}
`})
	ben.GoOffline(t)
	id := reportCritical(t, ben)
	apptest.Post[peopleapi.PageAcknowledgement](t, ben, "/pages/"+id+"/acknowledge", nil)
	if got := answersOf(t, ben); len(got) != 1 || got[0].Incident != id || got[0].Person.Title != "Ben" || got[0].Major != nil {
		t.Errorf("until the leader assigns the incident, the answers are %+v", got)
	}
	ben.GoOnline(t)
	waittest.Equal(t, "the assignee", ben.Actor().Person, func() record.ID { return ben.Record(t, id).Ref(trait.FieldAssignee) })
}

func TestAPageIsNotedInTheOrganisationsLanguage(t *testing.T) {
	site := apptest.Office
	site.Language = "de"
	p := apptest.New(t, apptest.Frozen(), apptest.WithSite(site))
	ben := p.Create(t, "person", apptest.Fields{"title": "Ben", "language": "en", "roles": []string{"technician"}})
	createRota(t, p, uuid.MustParse(ben))
	id := reportCritical(t, p)
	p.WaitCommitted(t)
	waittest.Equal(t, "the recorded page", "Ben wird alarmiert (Nights).", func() string { return pageNotes(t, p, id) })
	if own, none := p.Desk().LocaleFor(p.Record(t, ben)), p.Desk().LocaleFor(&record.State{}); own.Tag() != "en" || none.Tag() != "de" {
		t.Errorf("texts for Ben are in %q, and for a person without a language in %q", own.Tag(), none.Tag())
	}
}

func TestWhatEndsAndRestartsPaging(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	me := p.Actor().Person
	createRota(t, p, me)
	service := p.Create(t, "service", apptest.Fields{"title": "Mail"})
	expectPages := func(when string, want int) []peopleservice.OpenPage {
		t.Helper()
		p.Settle(t)
		p.Clock.Advance(time.Second)
		got := notificationsOf(t, p).Pages
		if len(got) != want {
			t.Fatalf("%s: got %+v, want %d pages", when, got, want)
		}
		return got
	}
	id := reportCritical(t, p)
	first := expectPages("new", 1)[0]

	acknowledged := paging.Entry{Event: paging.Acknowledged, Person: me}.Mutation(uuid.MustParse(id), uuid.New())
	p.CommitMutations(t, uuid.MustParse(id), acknowledged)
	expectPages("acknowledged by link", 0)
	waittest.Equal(t, "the assignee", me, func() record.ID { return p.CommittedRecord(t, id).Ref(trait.FieldAssignee) })
	if news := notificationsOf(t, p).News; len(news) > 0 {
		t.Errorf("the person who acknowledged is told %+v", news)
	}
	p.Clock.Advance(time.Second)
	p.Set(t, id, "assignee", nil)
	if again := expectPages("unassigned", 1)[0]; again.ID == first.ID {
		t.Error("the new page has the id of the old one, so that nobody would be notified")
	}

	p.Set(t, id, "urgency", "3")
	expectPages("of lower priority", 0)
	p.Set(t, id, "urgency", "1")
	expectPages("critical again", 1)

	major := p.Create(t, "major_incident", apptest.Fields{"title": "All down", "of_incident": id})
	expectPages("proposed as a major incident", 1)
	p.Set(t, major, "major_lead", me)
	expectPages("led", 0)
	if got := answersOf(t, p); len(got) != 1 || got[0].Person.ID != me.String() || got[0].Major == nil || got[0].Major.ID != major {
		t.Errorf("while the major incident is led, the answers are %+v", got)
	}
	p.Transition(t, major, "rejected")
	expectPages("not a major incident", 1)
	if got := answersOf(t, p); len(got) > 0 {
		t.Errorf("while paging continues, the answers are %+v", got)
	}

	apptest.Post[peopleapi.PageAcknowledgement](t, p, "/pages/"+id+"/acknowledge", nil)
	p.Resolve(t, id, service)
	expectPages("resolved", 0)
	if answer := p.Request(t, "POST", "/pages/"+service+"/acknowledge", nil); answer.Code != 404 {
		t.Errorf("acknowledging a service is answered with %d", answer.Code)
	}
}

func TestLaptopAlertsKeepTheirIDsWhenCommitted(t *testing.T) {
	ana, ben := leaderAndLaptop(t, map[string]string{
		"approvals/change.yaml": "groups: [{label: Board, people: [Ana]}]\n",
		"sla/standard.yaml": "label: Standard\nkind: incident\ndefault: true\npromises:\n" + strings.Join([]string{
			`  - {priority: "1", resolution: 1 hour}`, `  - {priority: "2", resolution: 1 hour}`, `  - {priority: "3", resolution: 1 hour}`,
			`  - {priority: "4", resolution: 1 hour}`, `  - {priority: "5", resolution: 1 hour}`,
		}, "\n"),
		"levels/standard.yaml": "keep_informed: true\n",
	})
	service := ana.Create(t, "service", apptest.Fields{"title": "Files"})
	ana.WaitCommitted(t)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	person, now := ana.Actor().Person, ben.Clock.Now()
	anaOnLaptop := ben.As(person.String())
	fields := apptest.Fields{"title": "Slow", "caller_name": "Eva", "channel": "phone"}
	mentioned := ben.Create(t, "incident", fields)
	ben.Mutate(t, uuid.MustParse(mentioned), desk.SystemNote(uuid.MustParse(mentioned), uuid.New(), "@Ana", person)...)
	fields["assignee"] = person
	assigned := ben.Create(t, "incident", fields)
	major := ben.Create(t, "major_incident", apptest.Fields{
		"title": "Slow", "of_incident": assigned, "major_communication": person, "major_scribe": person,
	})
	ben.Create(t, "change", apptest.Fields{
		"title": "Firmware", "type": "normal", "start": now.Add(30 * time.Hour), "end": now.Add(31 * time.Hour), "risk": "high",
		"services": []string{service}, "implementer": ben.Actor().Person,
		"plan": "Load it", "test_plan": "Call", "backout_plan": "Load the old one", "outage": true,
	}, "assess", "authorize")
	alerts := func(p *apptest.App) (occasions, ids []string) {
		for _, one := range notificationsOf(t, p).News {
			if one.Occasion != notification.Shifts {
				occasions, ids = append(occasions, one.Occasion), append(ids, one.ID)
			}
		}
		for _, one := range apptest.Get[ticketservice.SLANotices](t, p, "/clock-notices").Notices {
			occasions, ids = append(occasions, "clock "+one.Step), append(ids, one.ID)
		}
		slices.Sort(occasions)
		slices.Sort(ids)
		return occasions, ids
	}
	ben.Clock.Advance(31 * time.Minute)
	if got, _ := alerts(anaOnLaptop); fmt.Sprint(got) != "[approval assigned clock 50% mention role]" {
		t.Fatalf("offline, Ana is told %q", got)
	}
	apptest.AssertContains(t, anaOnLaptop.Body(t, "/notifications"), `"role":"Communications lead, Scribe"`)
	ben.Clock.Advance(30 * time.Minute)
	occasions, offline := alerts(anaOnLaptop)
	if fmt.Sprint(occasions) != "[approval assigned clock  mention role]" {
		t.Fatalf("after the breach, Ana is told %q", occasions)
	}

	ben.GoOnline(t)
	ben.WaitCommitted(t)
	ana.Settle(t)
	ana.RunJobs(t, "sla-reminders", "sla-breaches")
	ana.Settle(t)
	state := ana.CommittedRecord(t, assigned)
	if len(state.Fields[trait.FieldReminders].Items) == 0 || len(state.Fields[trait.FieldBreaches].Items) == 0 {
		t.Fatalf("the leader has recorded no reminder or no breach: %+v", state.Fields)
	}
	if occasions, committed := alerts(ana); !slices.Equal(committed, offline) {
		t.Errorf("once committed, the alerts %q have the ids %q instead of %q", occasions, committed, offline)
	}
	if slices.ContainsFunc(peopleservice.CurrentNotices(ana.Desk().Records(), state, ana.Clock.Now()), func(n notification.Notice) bool {
		return n.Occasion == notification.SLAWarning
	}) {
		t.Error("a warning would be mailed after the breach")
	}
	ana.ApprovePending(t)
	ana.Transition(t, major, "rejected")
	if got, _ := alerts(ana); slices.Contains(got, notification.Approval) || slices.Contains(got, notification.Role) {
		t.Errorf("after the vote and the end of the major incident, Ana is still told %q", got)
	}
}
