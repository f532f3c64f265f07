package program

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/gateway"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	changeapi "holdfast/backend/itsm/change/httpapi"
	"holdfast/backend/itsm/change/release"
)

// changeFor is a change of a service that has all that its approval asks for, planned for tomorrow.
func changeFor(t *testing.T, p *Program, kind, service string, more map[string]any) string {
	t.Helper()
	start := p.config.Wall().Add(30 * time.Hour)
	facts := map[string]any{
		"title": "New firmware", "type": kind, "services": []string{service}, "start": start, "end": start.Add(time.Hour), "implementer": p.site.actor().Person,
		"risk": "high", "plan": "Load it", "test_plan": "Call", "backout_plan": "Load the old one", "outage": true, "clash_reason": "Known",
	}
	maps.Copy(facts, more)
	return made(t, p, "change", facts)
}

func changeOn(t *testing.T, p *Program, id string, change map[string]any) {
	t.Helper()
	asked[api.RecordView](t, p, "POST", "/records/"+id+"/changes", map[string]any{"changes": []any{change}})
}

func takeSteps(t *testing.T, p *Program, id string, states ...string) {
	t.Helper()
	for _, to := range states {
		changeOn(t, p, id, map[string]any{"op": "transition", "to": to})
	}
}

// untilIn waits until programs list a record in a state.
func untilIn(t *testing.T, id, status string, programs ...*Program) {
	t.Helper()
	for _, p := range programs {
		until(t, p, func() bool {
			state, err := p.site.store.View(uuid.MustParse(id))
			return err == nil && state != nil && state.Shown("status").AsText() == status
		})
		p.site.feed.catchUp(t.Context())
	}
}

// approveWhatWaits answers the one thing that a person is asked, once it is there.
func approveWhatWaits(t *testing.T, p *Program) api.ApprovalView {
	t.Helper()
	var waiting []api.AskedOf
	until(t, p, func() bool {
		waiting = asked[api.AskedOfYou](t, p, "GET", "/approvals", nil).Records
		return len(waiting) == 1
	})
	asked[api.RecordView](t, p, "POST", "/records/"+waiting[0].Record.ID+"/vote", map[string]any{"approve": true, "round": waiting[0].Approval.Round})
	return waiting[0].Approval
}

func TestABoardDecidesInItsMeetingForThoseWhoAreThere(t *testing.T) {
	ana, ben, cem, _ := office(t)
	writeConfig(t, ana, "approvals/change.yaml", "groups: [{label: Board, people: [Ana, Cem], quorum: all}]\n")
	publish(t, ana)
	service := made(t, ana, "service", map[string]any{"title": "Telephony"})
	held := made(t, ana, "meeting", map[string]any{"title": "Board", "chair": ana.site.actor().Person, "least_risk": "high"})
	takeSteps(t, ana, held, "in_session")
	untilIn(t, held, "in_session", ben, cem)
	slight, grave := changeFor(t, ben, "normal", service, map[string]any{"risk": "low"}), changeFor(t, ben, "normal", service, nil)
	takeSteps(t, ben, slight, "assess", "authorize")
	takeSteps(t, ben, grave, "assess", "authorize")
	agreed(t, ben)
	untilIn(t, grave, "authorize", ana)
	agenda := func() changeapi.Agenda {
		return asked[changeapi.Agenda](t, ana, "GET", "/meetings/"+held+"/agenda", nil)
	}
	if items := agenda().Items; len(items) != 1 || items[0].Change.ID != grave || items[0].Part != "decide" || len(items[0].SpeakFor) > 0 {
		t.Fatalf("the agenda is %+v", items)
	}
	forCem := func(id string) error {
		_, err := ana.site.desk.Vote(t.Context(), ana.site.actor(), uuid.MustParse(id), desk.Ballot{Yes: true, Seat: cem.site.actor().Person, Meeting: uuid.MustParse(held)})
		return err
	}
	if !fault.Is(forCem(grave), fault.Forbidden) {
		t.Fatal("the chair answers for a member who is not there")
	}
	asked[api.RecordView](t, cem, "POST", "/meetings/"+held+"/attendance", map[string]any{"present": true})
	agreed(t, cem)
	asked[api.RecordView](t, ana, "POST", "/records/"+grave+"/vote", map[string]any{"approve": true, "meeting": held})
	asked[api.RecordView](t, ana, "POST", "/meetings/"+held+"/minutes", map[string]any{"change": grave, "text": "Agreed: at night"})
	takeSteps(t, ana, held, "held")
	untilIn(t, grave, "scheduled", ana, ben)
	if items := agenda().Items; len(items) != 1 || items[0].Part != "discussed" || !slices.Equal(items[0].Minutes, []string{"Agreed: at night"}) {
		t.Errorf("the minutes are %+v", items)
	}
	if !fault.Is(forCem(slight), fault.Forbidden) {
		t.Error("the chair answers for a member after the meeting")
	}
}

func TestAnApprovalWhoseTimeIsOverGoesToThoseAbove(t *testing.T) {
	ana, ben, _, now := office(t)
	writeConfig(t, ana, "approvals/change.yaml", "days: 2\ngroups: [{label: Board, people: [Cem]}]\n")
	publish(t, ana)
	service := made(t, ana, "service", map[string]any{"title": "Telephony"})
	untilIn(t, service, "", ben)
	id := changeFor(t, ben, "normal", service, nil)
	takeSteps(t, ben, id, "assess", "authorize")
	agreed(t, ben)
	untilIn(t, id, "authorize", ana)
	if early := asked[api.AskedOfYou](t, ana, "GET", "/approvals", nil).Records; len(early) > 0 {
		t.Fatalf("she is asked while Cem has time: %+v", early)
	}
	now.now.Add((49 * time.Hour).Milliseconds())
	if !approveWhatWaits(t, ana).Escalated {
		t.Error("nothing says why she is asked")
	}
	agreed(t, ana)
	untilIn(t, id, "scheduled", ana)

	changeOn(t, ana, id, map[string]any{"op": "add", "field": "assets", "value": made(t, ana, "asset", map[string]any{"name": "pbx", "class": "server"})})
	untilIn(t, id, "authorize", ana)
	if since := asked[api.RecordDetail](t, ana, "GET", "/records/"+id, nil).SinceDecided; len(since) != 1 || since[0].Now != "pbx" {
		t.Errorf("as the difference it shows %+v", since)
	}
}

func TestAnArticleIsPublishedByThoseWhoAreAsked(t *testing.T) {
	ana, ben, _, _ := office(t)
	writeConfig(t, ana, "workflows/kinds/article.yaml", `kind: article
states: [{key: draft, label: Draft, phase: open, initial: true}, {key: review, label: Review, phase: open}, {key: published, label: Published, phase: open},
  {key: retired, label: Retired, phase: closed}]
transitions:
  - {from: draft, to: review, label: Ask}
  - {from: review, to: published, label: Publish, roles: [administrator]}
  - {from: published, to: retired, label: Retire}
`)
	writeConfig(t, ana, "approvals/article.yaml", "groups: [{label: Editors, people: [Ben]}]\n")
	publish(t, ana)
	id := made(t, ana, "article", map[string]any{"title": "VPN", "body": "Start it anew"})
	takeSteps(t, ana, id, "review")
	approveWhatWaits(t, ben)
	untilIn(t, id, "published", ana)
}

func TestWhatFollowsAChangeCountsAgainstTheNextOne(t *testing.T) {
	p, now := dated(t)
	writeConfig(t, p, "templates/kinds/disk.yaml", "label: Disk\nkind: change\nfields: {type: standard, reason: One has failed}\ntasks: [{title: Swap it}]\n")
	publish(t, p)
	mia := made(t, p, "person", map[string]any{"title": "Mia", "email": "mia@example.org"})
	service := made(t, p, "service", map[string]any{"title": "Files"})
	server := made(t, p, "asset", map[string]any{"name": "srv-1", "class": "server"})
	guest := made(t, p, "asset", map[string]any{"name": "vm-1", "class": "virtual_machine", "user": mia})
	link := func(from, as, to string) {
		asked[api.LinkList](t, p, "POST", "/records/"+from+"/links", map[string]any{"as": as, "to": to})
		agreed(t, p)
		p.site.feed.catchUp(t.Context())
	}
	link(guest, "runs_on", server)
	incident := func(hoursLater time.Duration) string {
		now.now.Add((hoursLater * time.Hour).Milliseconds())
		id := made(t, p, "incident", map[string]any{"title": "Slow", "caller": mia, "channel": "phone"})
		link(id, "relates_to", guest)
		return id
	}
	disk := func() string {
		return changeFor(t, p, "standard", service, map[string]any{"procedure": "disk", "assets": []string{server}, "close_code": "successful", "timing_reason": "Early"})
	}
	incident(0)
	id := disk()
	for _, step := range [][2]string{{"scheduled", "Not available meanwhile: Files.\n\nWhy: One has failed"}, {"implement", "has begun"}, {"review", "is done"}} {
		takeSteps(t, p, id, step[0])
		notice := asked[changeapi.ChangeNotice](t, p, "GET", "/changes/"+id+"/notice", nil)
		if notice.Sent || !strings.Contains(notice.Text, step[1]) || !slices.Equal(notice.Addresses, []string{"mia@example.org"}) {
			t.Errorf("the notice in %s is %+v", step[0], notice)
		}
		asked[api.RecordView](t, p, "POST", "/changes/"+id+"/notice", map[string]any{"text": notice.Text})
	}
	soon, late := incident(71), incident(2)
	if tasks, _ := p.site.desk.Tasks(uuid.MustParse(id)); len(tasks) != 1 {
		t.Errorf("its procedure brought %d tasks", len(tasks))
	}
	if found := asked[changeapi.Aftermath](t, p, "GET", "/changes/"+id+"/aftermath", nil).Suspects; len(found) != 1 || found[0].ID != soon {
		t.Errorf("proposed are %+v", found)
	}
	for ticket, want := range map[string]int{soon: 1, late: 0} {
		if got := asked[changeapi.RecentChanges](t, p, "GET", "/tickets/"+ticket+"/recent-changes", nil).Changes; len(got) != want {
			t.Errorf("a ticket is offered %+v, want %d", got, want)
		}
	}
	for range 2 {
		takeSteps(t, p, disk(), "scheduled", "implement", "review")
	}
	link(soon, "caused_by", id)
	if got := asked[changeapi.TrackRecordView](t, p, "GET", "/changes/success", nil); got != (changeapi.TrackRecordView{Done: 3, Successful: 2}) {
		t.Errorf("the success rate is %+v", got)
	}
	risk := asked[changeapi.RiskView](t, p, "POST", "/changes/"+disk()+"/risk", map[string]any{"answers": map[string]int{"history": 0}})
	if history := risk.Questions[4]; *history.Answer != 2 || history.Past.By != "procedure" {
		t.Errorf("two of three count as %d: %+v", *history.Answer, history.Past)
	}
}

func TestACalendarSubscribesToChangesAndWindows(t *testing.T) {
	p, _, _, _ := office(t)
	writeConfig(t, p, "changes/periods/night.yaml", "label: Night\nevery: month\ndays: [last sunday]\nhours: 01:00-04:00\nzone: Europe/Berlin\n")
	publish(t, p)
	id := changeFor(t, p, "normal", made(t, p, "service", map[string]any{"title": "Files"}), map[string]any{"cancel_reason": "Not needed"})
	takeSteps(t, p, id, "cancelled")
	untilIn(t, id, "cancelled", p)
	answer, err := http.Get(servedAt(t, p, map[string]http.Handler{"changes.ics": gateway.ChangeCalendar(p.Handler())})["changes.ics"])
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	file, _ := io.ReadAll(answer.Body)
	for _, want := range []string{
		"UID:" + id, "DTSTART:20261024T180000Z", "STATUS:CANCELLED",
		"DTSTART:20261024T230000Z\r\nDTEND:20261025T030000Z", "DTSTART:20270328T000000Z\r\nDTEND:20270328T020000Z", // four hours, and two
	} {
		if !strings.Contains(string(file), want) {
			t.Errorf("the calendar lacks %q:\n%s", want, file)
		}
	}
}

func TestNothingIsDoneAtATimeOrWithAChangeThatNobodyApproved(t *testing.T) {
	p, _, _, now := office(t)
	writeConfig(t, p, "changes/periods/freeze.yaml", "label: Freeze\nblackout: true\ntimes: [{from: 2026-10-23, to: 2026-10-23}]\n")
	publish(t, p)
	refused := func(path string, in any, want string) {
		t.Helper()
		if answer := ask(t, p, "POST", path, in); answer.Code == http.StatusOK || !strings.Contains(answer.Body.String(), want) {
			t.Errorf("%d %.300s, want %q", answer.Code, answer.Body, want)
		}
	}
	step := func(id, to, want string) {
		t.Helper()
		refused("/records/"+id+"/changes", map[string]any{"changes": []any{map[string]any{"op": "transition", "to": to}}}, want)
	}
	refused("/records/change", fields("title", "x", "type", "normal", "start", "2026-12-30T00:00:00Z", "end", "2026-12-28T00:00:00Z"), "before the start")
	id := changeFor(t, p, "normal", made(t, p, "service", map[string]any{"title": "Files"}), nil)
	if mine := asked[changeapi.ClashList](t, p, "GET", "/changes/"+id+"/clashes", nil); len(mine.Clashes) > 0 {
		t.Fatalf("it is planned into %+v", mine)
	}
	rollout := made(t, p, "release", map[string]any{"title": "5.2", "changes": []string{id}, "start": now.wall(), "end": now.wall(), "backout_plan": "5.1"})
	takeSteps(t, p, rollout, release.Build, release.Test, release.Approve, release.Ready)
	step(rollout, release.Deploy, "approved first, or taken out: New firmware.")
	takeSteps(t, p, id, "assess", "authorize", "scheduled")
	takeSteps(t, p, rollout, release.Deploy)
	step(id, "implement", "Nothing is changed during “Freeze”")
	now.now.Add((20 * time.Hour).Milliseconds())
	step(id, "implement", "outside of the planned time")
	now.now.Add((10 * time.Hour).Milliseconds())
	takeSteps(t, p, id, "implement")
}

func TestAVoteThatWasOutrunShowsWhatChangedUntilItIsGivenAnew(t *testing.T) {
	ana, ben, _, _ := office(t)
	writeConfig(t, ana, "approvals/change.yaml", "groups: [{label: Board, people: [Ben]}]\n")
	publish(t, ana)
	id := changeFor(t, ana, "normal", made(t, ana, "service", map[string]any{"title": "Files"}), nil)
	takeSteps(t, ana, id, "assess", "authorize")
	until(t, ben, func() bool { return len(asked[api.AskedOfYou](t, ben, "GET", "/approvals", nil).Records) == 1 })
	asked[api.SyncStatus](t, ben, "POST", "/sync/pause", nil)
	approveWhatWaits(t, ben)
	rename(t, ana, uuid.MustParse(id), "Other firmware")
	agreed(t, ana)
	asked[api.SyncStatus](t, ben, "POST", "/sync/resume", nil)
	agreed(t, ben)
	parked := func() []api.Parked { return asked[api.RecordDetail](t, ben, "GET", "/records/"+id, nil).Parked }
	if got := parked(); len(got) != 1 || len(got[0].Changed) != 1 || got[0].Changed[0].Now != "Other firmware" {
		t.Fatalf("parked is %+v", got)
	}
	approveWhatWaits(t, ben)
	agreed(t, ben)
	untilIn(t, id, "scheduled", ben)
	if got := parked(); len(got) > 0 {
		t.Errorf("still parked is %+v", got)
	}
}

func TestTwoOfAnEmergencyBoardApproveWithoutANodeAndTheReviewIsDueInFiveWorkingDays(t *testing.T) {
	ana, ben, cem, now := office(t)
	dora := atNoon(t, now)
	if _, err := dora.Join(t.Context(), api.Joining{Invite: inviteFor(t, ana, "desktop"), Person: "Dora"}); err != nil {
		t.Fatal(err)
	}
	writeConfig(t, ana, "approvals/change.yaml", "groups: [{label: Emergency board, people: [Ana, Cem, Dora], quorum: \"2\"}]\n")
	publish(t, ana)
	service := made(t, ana, "service", map[string]any{"title": "Telephony"})
	for _, p := range []*Program{ben, cem, dora} {
		untilIn(t, service, "", p)
		until(t, p, func() bool { return len(p.site.config.rulebook().Approvals["change"].Groups) == 1 })
	}
	asked[api.SyncStatus](t, ana, "POST", "/sync/pause", nil)
	id := changeFor(t, ben, "emergency", service, map[string]any{"start": now.wall(), "end": now.wall().Add(time.Hour), "close_code": "successful"})
	takeSteps(t, ben, id, "authorize")
	approveWhatWaits(t, cem)
	untilIn(t, id, "authorize", cem, dora)
	until(t, dora, func() bool {
		return asked[api.RecordDetail](t, dora, "GET", "/records/"+id, nil).Approval.Groups[0].Yes == 1
	})
	approveWhatWaits(t, dora)
	untilIn(t, id, "scheduled", ben)
	takeSteps(t, ben, id, "implement", "review")
	if heard, _ := ana.site.store.View(uuid.MustParse(id)); heard != nil {
		t.Fatal("the node was not away")
	}

	asked[api.SyncStatus](t, ana, "POST", "/sync/resume", nil)
	agreed(t, ben)
	if detail := asked[api.RecordDetail](t, ben, "GET", "/records/"+id, nil); len(detail.Parked) > 0 || detail.Approval.Outcome != "approved" {
		t.Errorf("the node comes to %+v, and parks %+v", detail.Approval, detail.Parked)
	}
	if due := asked[changeapi.DueReviews](t, ben, "GET", "/changes/reviews", nil).Reviews; len(due) != 1 || due[0].By.Format(time.DateOnly) != "2026-10-30" {
		t.Errorf("to be reviewed are %+v", due)
	}
}

// BenchmarkChanges asks for what the schedule and the page of a change show, with 5,000 open changes in a year and with ten times as many.
func BenchmarkChanges(b *testing.B) {
	p := founded(b, b.TempDir())
	defer shutAt(b, p)
	first := time.Now().UTC().Truncate(time.Hour)
	changes := drafted(p, func(n int) desk.Creation {
		start := clock.At(first.Add(time.Duration(n*7%(365*24)) * time.Hour))
		return desk.Creation{Kind: "change", Elements: map[string][]record.Value{"assets": {record.Ref(record.ID{1, byte(n % 200)})}}, Fields: map[string]record.Value{
			"title": record.Text(fmt.Sprint("Change ", n)), "type": record.Text("normal"), "start": record.Instant(start), "end": record.Instant(start.Add(2 * time.Hour)),
			"implementer": record.Ref(record.ID{2, byte(n % 10)}),
		}}
	})
	quarter := "from=" + first.Format(time.RFC3339) + "&to=" + first.AddDate(0, 3, 0).Format(time.RFC3339)
	made := 0
	for _, count := range []int{5_000, 50_000} {
		fillWith(b, p, made, count-made, changes)
		made = count
		p.site.feed.catchUp(b.Context())
		b.Run(fmt.Sprint(count, "/quarter"), timing(p, "/changes/schedule?by=assets&"+quarter))
		b.Run(fmt.Sprint(count, "/clashes"), timing(p, "/changes/"+p.site.tables.For("change").Having(nil)[0].String()+"/clashes"))
		b.Run(fmt.Sprint(count, "/calendar"), timing(p, changeapi.ChangeCalendarPath))
	}
}

func TestAStepTakesOneMemberOfASetAlong(t *testing.T) {
	p, _ := dated(t)
	service := made(t, p, "service", facts{"title": "Telephony"})
	id := changeFor(t, p, "normal", service, facts{"services": []string{}})
	changeOn(t, p, id, facts{"op": "transition", "to": "assess", "with": facts{"services": service}})
	agreed(t, p)
	if state, _ := p.site.store.View(uuid.MustParse(id)); state.Shown("status").AsText() != "assess" || len(state.Refs("services")) != 1 {
		t.Errorf("it is %s with %v", state.Shown("status").AsText(), state.Refs("services"))
	}
}
