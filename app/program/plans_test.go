package program

import (
	"cmp"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/api"
	"holdfast/backend/format/pdf/pdftest"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
)

type facts = map[string]any

// shownBy asks once the lists have all that was written.
func shownBy[T any](t *testing.T, p *Program, path string) T {
	t.Helper()
	p.site.feed.catchUp(t.Context())
	return asked[T](t, p, "GET", path, nil)
}

func refusedWith(t *testing.T, p *Program, path string, in any, words string) {
	t.Helper()
	p.site.feed.catchUp(t.Context())
	if answer := ask(t, p, "POST", path, in); answer.Code < http.StatusBadRequest || !strings.Contains(answer.Body.String(), words) {
		t.Errorf("%s: %d %.300s, want %q", path, answer.Code, answer.Body, words)
	}
}

func saysAll(t *testing.T, text string, wanted ...string) {
	t.Helper()
	text = strings.Join(strings.Fields(text), " ")
	for _, words := range wanted {
		if !strings.Contains(text, words) {
			t.Errorf("%q is not in %.2000s", words, text)
		}
	}
}

func oneChange(change facts) facts { return facts{"changes": []any{change}} }

func planStep(t *testing.T, p *Program, plan, title string, minutes int, more facts) string {
	t.Helper()
	fields := facts{"of_plan": plan, "title": title, "step_minutes": minutes}
	maps.Copy(fields, more)
	return made(t, p, "plan_step", fields)
}

func started(t *testing.T, p *Program, plan string) string {
	t.Helper()
	p.site.feed.catchUp(t.Context())
	return asked[api.RecordView](t, p, "POST", "/plans/"+plan+"/start", facts{"occasion": "exercise"}).ID
}

func TestAPlanSaysWhatIsWrongWithIt(t *testing.T) {
	p, _ := dated(t)
	me, role := p.site.actor().Person, made(t, p, "plan_role", facts{"title": "Servers"})
	inner := made(t, p, "plan", facts{"title": "Basics"})
	planStep(t, p, inner, "Network", 60, nil)
	planStep(t, p, inner, "Storage", 45, nil)
	outer := made(t, p, "plan", facts{"title": "Data centre", "owner": me, "lead_role": role})
	declare := planStep(t, p, outer, "Declare", 15, nil)
	basics := planStep(t, p, outer, "Basics", 0, facts{"includes": inner, "step_after": []string{declare}})
	database := planStep(t, p, outer, "Database", 140, facts{"step_after": []string{basics}})

	refusedWith(t, p, "/records/"+declare+"/changes", oneChange(facts{"op": "add", "field": "step_after", "value": database}),
		"Database → Basics → Declare → Database. Do not let “Declare” wait for “Database”.")
	refusedWith(t, p, "/records/plan_step", facts{"fields": facts{"title": "All", "of_plan": inner, "includes": outer}}, "These plans include each other")
	refusedWith(t, p, "/records/"+outer+"/changes", oneChange(facts{"op": "transition", "to": "in_force"}), "holds the role “Servers”")
	changeOn(t, p, role, facts{"op": "set", "field": "held_by", "value": me})
	takeSteps(t, p, outer, "in_force")
	view := shownBy[continuityapi.PlanView](t, p, "/plans/"+outer+"/course")
	if view.Recovery != 260 || len(view.Findings) != 2 || !slices.Equal(view.Steps[3].After, []int{2, 3}) {
		t.Fatalf("%+v", view)
	}
	saysAll(t, view.Findings[1].Sentence, "has both “Network” and “Storage”, which waits 60 min")

	changeOn(t, p, basics, facts{"op": "archive"})
	if view = shownBy[continuityapi.PlanView](t, p, "/plans/"+outer+"/course"); view.Recovery != 155 || !slices.Equal(view.Steps[1].After, []int{1}) {
		t.Errorf("without the step between: %+v", view)
	}

	for _, runbook := range shownBy[api.Runbooks](t, p, "/plans/runbooks").Runbooks {
		id := asked[api.RecordView](t, p, "POST", "/plans/from-runbook", facts{"path": runbook.Path}).ID
		steps := shownBy[continuityapi.PlanView](t, p, "/plans/"+id+"/course").Steps
		if len(steps) == 0 || steps[len(steps)-1].HTML == "" || runbook.Path == "holdfast/lost-majority.md" && len(steps) != 5 {
			t.Errorf("%s gives %+v", runbook.Path, steps)
		}
	}
}

func TestAPlanStartedApartIsOneEvent(t *testing.T) {
	ana, ben, cem, now := office(t)
	service := made(t, ana, "service", facts{"title": "Shop", "continuity_class": "critical"})
	role := made(t, ana, "plan_role", facts{"title": "Servers", "held_by": ben.site.actor().Person})
	plan := made(t, ana, "plan", facts{"title": "Power", "owner": ana.site.actor().Person, "lead_role": role, "restores": []string{service}})
	call, boot := planStep(t, ana, plan, "Call", 10, nil), planStep(t, ana, plan, "Boot", 30, nil)
	if unproven := shownBy[continuityapi.Readiness](t, ana, "/continuity/readiness").Unproven; len(unproven) != 1 || !unproven[0].Planned {
		t.Errorf("never exercised: %+v", unproven)
	}
	takeSteps(t, ana, plan, "in_force")
	untilIn(t, plan, "in_force", ben, cem)
	sharing := func(how string) {
		ask(t, ben, "POST", "/sync/"+how, nil)
		ask(t, cem, "POST", "/sync/"+how, nil)
	}
	sharing("pause")
	now.now.Add((72 * time.Hour).Milliseconds())
	changeOn(t, ben, boot, facts{"op": "add", "field": "step_after", "value": call})
	changeOn(t, cem, call, facts{"op": "add", "field": "step_after", "value": boot})
	extra := planStep(t, cem, plan, "Air the room", 70, nil)
	tick := func(p *Program, event, step, text string, after time.Duration) {
		now.now.Add(after.Milliseconds())
		asked[continuityapi.EventView](t, p, "POST", "/continuity/events/"+event+"/ticks", facts{"step": step, "what": "done", "text": text})
	}
	bens := started(t, ben, plan)
	tick(ben, bens, call, "", 10*time.Minute)
	cems := started(t, cem, plan)
	tick(cem, cems, call, "", time.Minute)
	tick(cem, cems, extra, "", 0)
	tick(ben, bens, boot, "No key for the rack", 54*time.Minute)
	sharing("resume")
	agreed(t, ben)
	agreed(t, cem)

	view := shownBy[continuityapi.EventView](t, ana, "/continuity/events/"+cems)
	if len(view.Records) != 2 || len(view.Timeline) != 6 || view.Open != 0 || len(view.Steps[0].People) != 2 || started(t, ana, plan) != bens {
		t.Fatalf("%+v", view)
	}
	takeSteps(t, ana, bens, "cancelled")
	if left := shownBy[continuityapi.EventView](t, ana, "/continuity/events/"+cems); !left.Ended.IsZero() || len(left.Timeline) != 6 {
		t.Errorf("after a double was called off: %+v", left)
	}
	takeSteps(t, ana, bens, "active")
	takeSteps(t, ana, cems, "validated")
	changeOn(t, ana, cems, facts{"op": "transition", "to": "closed", "with": facts{"result": "Hang a key by the door"}})
	agreed(t, ana)
	untilIn(t, bens, "closed", ana)
	saysAll(t, pdftest.Text(ask(t, ana, "GET", "/continuity/events/"+bens+"/report", nil).Body.Bytes()),
		"1 h 5 min", "1 h, missed by 5 min", "2. Boot Ben 25 min", "No key for the rack", "Hang a key by the door")
	if ready := shownBy[continuityapi.Readiness](t, ana, "/continuity/readiness"); len(ready.Unproven) > 0 || ready.Plans[0].Due.Year() != ana.config.Wall().Year()+1 {
		t.Errorf("after the exercise: %+v", ready)
	}

	// The circle that both closed is named, and stops nobody.
	saysAll(t, shownBy[continuityapi.PlanView](t, ana, "/plans/"+plan+"/course").Findings[0].Sentence, "wait for each other")
	now.now.Add(time.Hour.Milliseconds())
	if next := shownBy[continuityapi.EventView](t, ana, "/continuity/events/"+started(t, ana, plan)); len(next.Records) != 1 || next.Open != 3 {
		t.Errorf("the next event: %+v", next)
	}

	asked[api.RecordView](t, ana, "POST", "/plans/"+plan+"/start", facts{"occasion": "real"})
	if current := shownBy[continuityapi.StatusBoard](t, ana, "/continuity/status").Current; len(current) != 1 || current[0].Expected.Sub(current[0].Start) != 110*time.Minute {
		t.Errorf("the status in an exercise and an emergency: %+v", current)
	}

	for op, role := range map[string]string{"add": "requester", "remove": "technician"} {
		changeOn(t, ana, cem.site.actor().Person.String(), facts{"op": op, "field": "roles", "value": role})
	}
	agreed(t, ana)
	caughtUp(t, cem, ana)
	fromPaper := facts{"step": extra, "what": "done", "by": ben.site.actor().Person}
	view = asked[continuityapi.EventView](t, cem, "POST", "/continuity/events/"+started(t, cem, plan)+"/ticks", fromPaper)
	if line := view.Timeline[1]; line.By.Title != "Ben" || line.EnteredBy.Title != "Cem" {
		t.Errorf("a requester enters what Ben did: %+v", line)
	}
	refusedWith(t, cem, "/records/plan_step", facts{"fields": facts{"title": "Go home", "of_plan": plan}}, "forbidden")

	asksBen := func() bool { return shownBy[continuityapi.Emergencies](t, ben, "/continuity/now").Confirm != nil }
	before := asksBen()
	asked[api.RecordView](t, ben, "POST", "/continuity/contacts/confirm", facts{"phone": "0170 555"})
	agreed(t, ben)
	after := asksBen()
	refusedWith(t, cem, "/records/"+ben.site.actor().Person.String()+"/changes", oneChange(facts{"op": "set", "field": "emergency_phone", "value": "1"}), "forbidden")
	now.now.Add((185 * 24 * time.Hour).Milliseconds())
	if !before || after || !asksBen() {
		t.Errorf("Ben is asked for his number at first: %v, then: %v, after half a year: %v", before, after, asksBen())
	}
}

func TestAnAnalysisNamesWhatContradictsIt(t *testing.T) {
	p, _ := dated(t)
	database := made(t, p, "service", facts{"title": "Database", "continuity_class": "essential"})
	stock := made(t, p, "service", facts{"title": "Stock", "depends_on": []string{database}})
	shop := made(t, p, "service", facts{"title": "Shop", "depends_on": []string{stock}})
	made(t, p, "bia", facts{"title": "Stock", "service": stock, "rpo_minutes": 30})
	id := made(t, p, "bia", facts{"title": "Shop", "service": shop, "rto_minutes": 60, "rpo_minutes": 0, "law_unbearable": "15"})
	var got []string
	for _, one := range shownBy[continuityapi.Analysis](t, p, "/continuity/analyses/"+id).Contradictions {
		got = append(got, fmt.Sprintf("%s %s %d %d", one.Kind, cmp.Or(one.On, &one.Analysis).Title, one.Wanted, one.Promised))
	}
	if want := []string{"harm Shop 15 60", "rpo Stock 0 30", "rto Database 60 480"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}
