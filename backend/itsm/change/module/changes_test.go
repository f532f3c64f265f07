package module_test

import (
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/app/gateway"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/release"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// createChange creates a change of a service that starts in 30 hours and has every field that its approval requires. more overrides
// those fields.
func createChange(t *testing.T, p *apptest.App, kind, service string, more map[string]any) string {
	t.Helper()
	start := p.Clock.Now().Add(30 * time.Hour)
	fields := apptest.Fields{
		"title": "New firmware", "type": kind, "services": []string{service}, "start": start, "end": start.Add(time.Hour),
		"implementer": p.Actor().Person, "risk": "high", "plan": "Load it", "test_plan": "Call", "backout_plan": "Load the old one",
		"outage": true, "clash_reason": "Known",
	}
	maps.Copy(fields, more)
	return p.Create(t, "change", fields)
}

func TestCABChairVotesOnlyForAttendingMembers(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	ana.PublishFile(t, "approvals/change.yaml", "groups: [{label: Board, people: [Ana, Cem], quorum: all}]\n")
	ana.Publish(t)
	service := ana.Create(t, "service", map[string]any{"title": "Telephony"})
	meeting := ana.Create(t, "meeting", map[string]any{"title": "Board", "chair": ana.Actor().Person, "least_risk": "high"})
	ana.Transition(t, meeting, "in_session")
	ben.WaitForStatus(t, meeting, "in_session")
	cem.WaitForStatus(t, meeting, "in_session")
	lowRisk, highRisk := createChange(t, ben, "normal", service, map[string]any{"risk": "low"}),
		createChange(t, ben, "normal", service, nil)
	ben.Transition(t, lowRisk, "assess", "authorize")
	ben.Transition(t, highRisk, "assess", "authorize")
	ben.WaitCommitted(t)
	ana.WaitForStatus(t, highRisk, "authorize")
	agenda := func() changeservice.Agenda {
		return apptest.Get[changeservice.Agenda](t, ana, "/meetings/"+meeting+"/agenda")
	}
	if items := agenda().Items; len(items) != 1 || items[0].Change.ID != highRisk || items[0].Part != "decide" ||
		len(items[0].SpeakFor) > 0 {
		t.Fatalf("the agenda is %+v", items)
	}
	forCem := func(id string) error {
		_, err := approvals.Vote(t.Context(), ana.Desk(), ana.Actor(), uuid.MustParse(id), approvals.Ballot{
			Yes: true, Seat: cem.Actor().Person, Meeting: uuid.MustParse(meeting),
		})
		return err
	}
	if !fault.Is(forCem(highRisk), fault.Forbidden) {
		t.Fatal("the chair answers for a member who is not there")
	}
	apptest.Post[site.RecordView](t, cem, "/meetings/"+meeting+"/attendance", map[string]any{"present": true})
	cem.WaitCommitted(t)
	apptest.Post[site.RecordView](t, ana, "/records/"+highRisk+"/vote", map[string]any{"approve": true, "meeting": meeting})
	apptest.Post[site.RecordView](t, ana, "/meetings/"+meeting+"/minutes", map[string]any{"change": highRisk, "text": "Agreed: at night"})
	ana.Transition(t, meeting, "held")
	ana.WaitForStatus(t, highRisk, "scheduled")
	ben.WaitForStatus(t, highRisk, "scheduled")
	if items := agenda().Items; len(items) != 1 || items[0].Part != "discussed" ||
		!slices.Equal(items[0].Minutes, []string{"Agreed: at night"}) {
		t.Errorf("the minutes are %+v", items)
	}
	if !fault.Is(forCem(lowRisk), fault.Forbidden) {
		t.Error("the chair answers for a member after the meeting")
	}
}

func TestOverdueApprovalIsEscalated(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	ana.PublishFile(t, "approvals/change.yaml", "days: 2\ngroups: [{label: Board, people: [Cem]}]\n")
	ana.Publish(t)
	service := ana.Create(t, "service", map[string]any{"title": "Telephony"})
	ben.WaitForStatus(t, service, "")
	id := createChange(t, ben, "normal", service, nil)
	ben.Transition(t, id, "assess", "authorize")
	ben.WaitCommitted(t)
	ana.WaitForStatus(t, id, "authorize")
	if early := apptest.Get[site.PendingApprovals](t, ana, "/approvals").Records; len(early) > 0 {
		t.Fatalf("she is asked while Cem has time: %+v", early)
	}
	ana.Clock.Advance(49 * time.Hour)
	if !ana.ApprovePending(t).Escalated {
		t.Error("nothing says why she is asked")
	}
	ana.WaitCommitted(t)
	ana.WaitForStatus(t, id, "scheduled")

	ana.Edit(t, id, map[string]any{
		"op": "add", "field": "assets", "value": ana.Create(t, "asset", map[string]any{"name": "pbx", "class": "server"}),
	})
	ana.WaitForStatus(t, id, "authorize")
	if since := apptest.Get[api.RecordDetail](t, ana, "/records/"+id).SinceDecided; len(since) != 1 || since[0].Now != "pbx" {
		t.Errorf("as the difference it shows %+v", since)
	}
}

func TestRiskCanBeChosenOnlyUntilItIsCalculated(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	id := createChange(t, p, "normal", p.Create(t, "service", apptest.Fields{"title": "Files"}), nil)
	p.Set(t, id, "risk", "moderate")
	p.WaitForField(t, id, "risk", "moderate")

	answers := map[string]int{}
	for _, question := range change.DefaultRiskModel().Questions {
		answers[question.Key] = 0
	}
	apptest.Post[changeservice.RiskView](t, p, "/changes/"+id+"/risk", apptest.Fields{"answers": answers})
	expectReplacedRisks(t, p, id, "Low", "Moderate")
	for _, risk := range []string{"high", "low", "high"} {
		p.Set(t, id, "risk", risk)
		expectReplacedRisks(t, p, id, "Low", "Moderate", "High")
	}
}

// expectReplacedRisks waits until a change has the calculated risk, and exactly one note for each chosen one. All are given as labels.
func expectReplacedRisks(t *testing.T, p *apptest.App, id, calculated string, chosen ...string) {
	t.Helper()
	p.WaitCommitted(t)
	notes := waittest.Len(t, "notes", len(chosen), func() []record.Item { return p.Record(t, id).Fields["notes"].Items })
	for i, note := range notes {
		apptest.AssertContains(t, note.Value.AsNamed()["text"].AsText(), "“Risk” to “"+calculated+"” instead of “"+chosen[i]+"”")
	}
	p.WaitForField(t, id, "risk", strings.ToLower(calculated))
}

func TestAReplacedRiskIsExplainedWhoeverGaveIt(t *testing.T) {
	p := apptest.New(t)
	service := p.Create(t, "service", apptest.Fields{"title": "Payroll", catalog.FieldContinuityClass: "critical"})
	expectReplacedRisks(t, p, createChange(t, p, "normal", service, nil), "High")
	expectReplacedRisks(t, p, createChange(t, p, "normal", service, apptest.Fields{"risk": "low"}), "High", "Low")

	p.ImportTable(t, "change", "title,type,services,outage,risk\nImported,normal,Payroll,yes,low\n", imports.ImportCorrections{})
	p.Settle(t)
	expectReplacedRisks(t, p, p.Services().Tables.For("change").FindByTitle("Imported")[0].String(), "High", "Low")

	p.PublishFile(t, "automation/risk.yaml", "label: Risk\nkinds: [change]\nwhen: [created]\nthen: {fields: {risk: moderate}}\n")
	expectReplacedRisks(t, p, createChange(t, p, "normal", service, nil), "High", "Moderate")
}

func TestIncidentCausedByChangeRaisesRiskOfTheNext(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	p.PublishFile(
		t, "templates/kinds/disk.yaml",
		"label: Disk\nkind: change\nfields: {type: standard, reason: One has failed}\ntasks: [{title: Swap it}]\n",
	)
	p.Publish(t)
	mia := p.Create(t, "person", map[string]any{"title": "Mia", "email": "mia@example.org"})
	service := p.Create(t, "service", map[string]any{"title": "Files"})
	server := p.Create(t, "asset", map[string]any{"name": "srv-1", "class": "server"})
	guest := p.Create(t, "asset", map[string]any{"name": "vm-1", "class": "virtual_machine", "user": mia})
	link := func(from, as, to string) {
		apptest.Post[site.LinkList](t, p, "/records/"+from+"/links", map[string]any{"as": as, "to": to})
		p.WaitCommitted(t)
		p.AwaitLists(t.Context())
	}
	link(guest, "runs_on", server)
	incident := func(hoursLater time.Duration) string {
		p.Clock.Advance(hoursLater * time.Hour)
		id := p.Create(t, "incident", map[string]any{"title": "Slow", "caller": mia, "channel": "phone"})
		link(id, "relates_to", guest)
		return id
	}
	disk := func() string {
		return createChange(t, p, "standard", service, map[string]any{
			"procedure": "disk", "assets": []string{server}, "close_code": "successful", "timing_reason": "Early",
		})
	}
	incident(0)
	id := disk()
	for _, step := range [][2]string{
		{"scheduled", "Unavailable during this time: Files.\n\nReason: One has failed"}, {"implement", "has started"},
		{"review", "has been completed"},
	} {
		p.Transition(t, id, step[0])
		notice := apptest.Get[changeservice.ChangeNotice](t, p, "/changes/"+id+"/notice")
		if notice.Sent || !strings.Contains(notice.Text, step[1]) || !slices.Equal(notice.Addresses, []string{"mia@example.org"}) {
			t.Errorf("the notice in %s is %+v", step[0], notice)
		}
		apptest.Post[site.RecordView](t, p, "/changes/"+id+"/notice", map[string]any{"text": notice.Text})
	}
	soon, late := incident(71), incident(2)
	if tasks, _ := p.Desk().Tasks(uuid.MustParse(id)); len(tasks) != 1 {
		t.Errorf("its procedure brought %d tasks", len(tasks))
	}
	found := apptest.Get[changeservice.ChangeOutcome](t, p, "/changes/"+id+"/aftermath").Suspects
	if len(found) != 1 || found[0].ID != soon {
		t.Errorf("proposed are %+v", found)
	}
	for ticket, want := range map[string]int{soon: 1, late: 0} {
		if got := apptest.Get[changeservice.RecentChanges](t, p, "/tickets/"+ticket+"/recent-changes").Changes; len(got) != want {
			t.Errorf("a ticket is offered %+v, want %d", got, want)
		}
	}
	for range 2 {
		p.Transition(t, disk(), "scheduled", "implement", "review")
	}
	link(soon, "caused_by", id)
	risk := apptest.Post[changeservice.RiskView](t, p, "/changes/"+disk()+"/risk", map[string]any{"answers": map[string]int{"history": 0}})
	if history := risk.Questions[4]; *history.Answer != 2 || history.Past.By != "procedure" {
		t.Errorf("two of three count as %d: %+v", *history.Answer, history.Past)
	}
	p.Edit(t, id, apptest.Fields{"op": "text", "field": change.FieldResult, "value": "The wrong disk was replaced."})
	tasks, _ := p.Desk().Tasks(uuid.MustParse(id))
	p.Transition(t, tasks[0].ID.String(), "done")
	p.Transition(t, id, "closed")
	p.Settle(t)
	if got := apptest.Get[struct{ Text string }](t, p, "/reports/change_success").Text; !strings.HasPrefix(got, "0") {
		t.Errorf("the only closed change caused an incident, and the report says %s", got)
	}
	if got := apptest.Get[changeservice.TrackRecordView](t, p, "/changes/success"); got != (changeservice.TrackRecordView{Done: 1}) {
		t.Errorf("the list's success rate is %+v", got)
	}
}

func TestACalendarSubscribesToChangesAndWindows(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	p.PublishFile(
		t, "changes/periods/night.yaml", "label: Night\nevery: month\ndays: [last sunday]\nhours: 01:00-04:00\nzone: Europe/Berlin\n",
	)
	p.Publish(t)
	id := createChange(
		t, p, "normal", p.Create(t, "service", map[string]any{"title": "Files"}), map[string]any{"cancel_reason": "Not needed"},
	)
	p.Transition(t, id, "cancelled")
	p.WaitForStatus(t, id, "cancelled")
	answer, err := http.Get(p.ServeGateway(t, map[string]http.Handler{"changes.ics": gateway.ChangeCalendar(p.Handler())})["changes.ics"])
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	file, _ := io.ReadAll(answer.Body)
	for _, want := range []string{
		"UID:" + id, "DTSTART:20261024T180000Z", "STATUS:CANCELLED",
		// four hours when summer time ends, two when it begins
		"DTSTART:20261024T230000Z\r\nDTEND:20261025T030000Z", "DTSTART:20270328T000000Z\r\nDTEND:20270328T020000Z",
	} {
		if !strings.Contains(string(file), want) {
			t.Errorf("the calendar lacks %q:\n%s", want, file)
		}
	}
}

func TestImplementationNeedsApprovalAndItsPlannedWindow(t *testing.T) {
	p := apptest.New(t, apptest.WithSite(apptest.Office), apptest.FrozenAt(apptest.OfficeStart))
	p.AllowSelfApproval(t)
	p.PublishFile(t, "changes/periods/freeze.yaml", "label: Freeze\nblackout: true\ntimes: [{from: 2026-10-23, to: 2026-10-23}]\n")
	p.Publish(t)
	refused := func(path string, in any, want string) {
		t.Helper()
		if answer := p.Request(t, "POST", path, in); answer.Code == http.StatusOK || !strings.Contains(answer.Body.String(), want) {
			t.Errorf("%d %.300s, want %q", answer.Code, answer.Body, want)
		}
	}
	step := func(id, to, want string) {
		t.Helper()
		refused("/records/"+id+"/changes", map[string]any{"changes": []any{map[string]any{"op": "transition", "to": to}}}, want)
	}
	refused(
		"/records/change",
		apptest.CreateBody("title", "x", "type", "normal", "start", "2026-12-30T00:00:00Z", "end", "2026-12-28T00:00:00Z"),
		"“End” cannot be before “Start”",
	)
	id := createChange(t, p, "normal", p.Create(t, "service", map[string]any{"title": "Files"}), nil)
	if mine := apptest.Get[changeservice.ScheduleConflicts](t, p, "/changes/"+id+"/clashes"); len(mine.Clashes) > 0 {
		t.Fatalf("it is planned into %+v", mine)
	}
	rollout := p.Create(t, "release", map[string]any{
		"title": "5.2", "changes": []string{id}, "start": p.Clock.Now(), "end": p.Clock.Now(), "backout_plan": "5.1",
	})
	p.Transition(t, rollout, release.Build, release.Test, release.Approve, release.Ready)
	step(rollout, release.Deploy, "approved or removed from the release first: New firmware.")
	p.Transition(t, id, "assess", "authorize", "scheduled")
	step(rollout, release.Deploy, "Only emergency changes are allowed during the change freeze “Freeze”")
	step(id, "implement", "Only emergency changes are allowed during the change freeze “Freeze”")
	p.Clock.Advance(20 * time.Hour)
	step(id, "implement", "outside the planned window")
	p.Clock.Advance(10 * time.Hour)
	p.Transition(t, rollout, release.Deploy)
	p.Transition(t, id, "implement")
}

func TestStaleVoteIsParkedUntilItIsCastAgain(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	ana.PublishFile(t, "approvals/change.yaml", "groups: [{label: Board, people: [Ben]}]\n")
	ana.Publish(t)
	id := createChange(t, ana, "normal", ana.Create(t, "service", map[string]any{"title": "Files"}), nil)
	ana.Transition(t, id, "assess", "authorize")
	waittest.Equal(t, "the number of Ben's pending approvals", 1, func() int {
		return len(apptest.Get[site.PendingApprovals](t, ben, "/approvals").Records)
	})
	ben.GoOffline(t)
	ben.ApprovePending(t)
	ana.Rename(t, uuid.MustParse(id), "Other firmware")
	ana.WaitCommitted(t)
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	parked := func() []conflict.ParkedEdit { return apptest.Get[api.RecordDetail](t, ben, "/records/"+id).Parked }
	if got := parked(); len(got) != 1 || len(got[0].Changed) != 1 || got[0].Changed[0].Now != "Other firmware" {
		t.Fatalf("parked is %+v", got)
	}
	ben.ApprovePending(t)
	ben.WaitCommitted(t)
	ben.WaitForStatus(t, id, "scheduled")
	if got := parked(); len(got) > 0 {
		t.Errorf("still parked is %+v", got)
	}
}

func TestEmergencyCABApprovesOfflineAndReviewIsDueInFiveWorkingDays(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	dora := ana.AddDesktop(t, "Dora")
	ana.PublishFile(t, "approvals/change.yaml", "groups: [{label: Emergency board, people: [Ana, Cem, Dora], quorum: \"2\"}]\n")
	ana.Publish(t)
	service := ana.Create(t, "service", map[string]any{"title": "Telephony"})
	configurationCommit := func(p *apptest.App) string {
		status, err := p.Parts().Config.Status(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return status.Commit
	}
	for _, p := range []*apptest.App{ben, cem, dora} {
		p.WaitForStatus(t, service, "")
		waittest.Equal(t, "the configuration in force", configurationCommit(ana), func() string { return configurationCommit(p) })
	}
	ana.GoOffline(t)
	id := createChange(t, ben, "emergency", service, map[string]any{
		"start": ana.Clock.Now(), "end": ana.Clock.Now().Add(time.Hour), "close_code": "successful",
	})
	ben.Transition(t, id, "authorize")
	cem.ApprovePending(t)
	cem.WaitForStatus(t, id, "authorize")
	dora.WaitForStatus(t, id, "authorize")
	waittest.Equal(t, "the number of votes that Dora sees", 1, func() int {
		return apptest.Get[api.RecordDetail](t, dora, "/records/"+id).Approval.Groups[0].Yes
	})
	dora.ApprovePending(t)
	ben.WaitForStatus(t, id, "scheduled")
	ben.Transition(t, id, "implement", "review")
	if heard, _ := ana.Store().View(uuid.MustParse(id)); heard != nil {
		t.Fatal("the node was not away")
	}

	ana.GoOnline(t)
	ben.WaitCommitted(t)
	if detail := apptest.Get[api.RecordDetail](t, ben, "/records/"+id); len(detail.Parked) > 0 || detail.Approval.Outcome != "approved" {
		t.Errorf("the node comes to %+v, and parks %+v", detail.Approval, detail.Parked)
	}
	if due := apptest.Get[changeservice.DueReviews](t, ben, "/changes/reviews").Reviews; len(due) != 1 ||
		due[0].By.Format(time.DateOnly) != "2026-10-30" {
		t.Errorf("to be reviewed are %+v", due)
	}
}

func TestTransitionAcceptsOneValueForASetField(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	service := p.Create(t, "service", apptest.Fields{"title": "Telephony"})
	id := createChange(t, p, "normal", service, apptest.Fields{"services": []string{}})
	p.Edit(t, id, apptest.Fields{"op": "transition", "to": "assess", "with": apptest.Fields{"services": service}})
	p.WaitCommitted(t)
	if state, _ := p.Store().View(uuid.MustParse(id)); state.Shown("status").AsText() != "assess" || len(state.Refs("services")) != 1 {
		t.Errorf("it is %s with %v", state.Shown("status").AsText(), state.Refs("services"))
	}
}
