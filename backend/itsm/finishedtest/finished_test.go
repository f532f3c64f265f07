package finishedtest

import (
	"bytes"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/format/pdf/pdftest"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// newFinishedOffice returns the sample organisation, and at least one finished record of every finishable kind.
func newFinishedOffice(t *testing.T) (o *office, finished []*record.State) {
	o = newOffice(t, apptest.WithSample())
	o.Clock.Advance(time.Minute)
	o.AllowSelfApproval(t)
	o.addEvidence()
	for _, name := range registry.Having(trait.Finishable) {
		count := len(finished)
		if kind, _ := registry.Kind(name); len(o.all(name)) == 0 {
			o.Create(t, name, o.required(kind))
		}
		o.Settle(t)
		for _, state := range o.all(name)[:min(len(o.all(name)), 4)] {
			id := state.ID.String()
			for passed := []string{state.Text(trait.FieldStatus)}; !o.Desk().IsFinal(state) && o.advance(id, passed...); {
				o.Settle(t)
				state = o.Record(t, id)
				passed = append(passed, state.Text(trait.FieldStatus))
			}
			if o.Desk().IsFinal(state) {
				finished = append(finished, state)
			}
		}
		if len(finished) == count {
			t.Errorf("no record of the kind %s could be finished", name)
		}
	}
	o.runJobs()
	return o, finished
}

// addEvidence begins the work whose result consists of other records.
func (o *office) addEvidence() {
	t, me := o.t, o.Actor().Person
	round := o.Create(t, "stocktake", object{"location": "Attic"})
	for i := range 4 {
		asset := o.Create(t, "asset", object{"name": o.text(), "class": "laptop", "location": pick(o, "Attic", "Attic", "Cellar")})
		if o.Settle(t); i%2 == 0 {
			apptest.Post[any](t, o.App, "/records/"+round+"/scans", object{"asset": asset})
		}
	}
	o.Create(t, "audit", object{
		"title": "Annual", "owner": me, "auditor": me, "audited_from": o.Clock.Day(-300), "audited_until": o.Clock.Day(300),
		"sample_lists": []string{"incident", "asset"}, "sample_seed": "1",
	})
	inspection, _ := registry.Kind("inspection")
	results := object{"id": uuid.NewString(), "answers": object{"check": object{"value": "pass"}}}
	apptest.Post[any](t, o.App, "/inspections/"+o.Create(t, inspection.Name, o.required(inspection))+"/results", results)
	meeting := o.Create(t, "meeting", object{"title": "Board", "chair": me})
	change := o.Create(t, "change", object{"title": "Firmware", "type": "normal"})
	apptest.Post[any](t, o.App, "/records/"+meeting+"/links", object{"as": "relates_to", "to": change})
	roles := object{"major_lead": me, "major_technical": me, "major_communication": me, "major_scribe": me}
	major := apptest.Post[site.RecordView](t, o.App, "/tickets/"+o.CreateIncident(t, object{})+"/major", nil).ID
	o.Edit(t, major, transition("active", roles))
	plan := o.Create(t, "plan", object{"title": "Power"})
	step := o.Create(t, "plan_step", object{"of_plan": plan, "title": "Boot", "step_minutes": 10})
	o.Settle(t)
	event := apptest.Post[site.RecordView](t, o.App, "/plans/"+plan+"/start", object{"occasion": "exercise"}).ID
	apptest.Post[any](t, o.App, "/continuity/events/"+event+"/ticks", object{"step": step, "what": "done"})
	o.Settle(t)
}

func (o *office) runJobs() {
	for range 2 {
		o.Settle(o.t)
		if err := o.RunDueJobs(o.t.Context()); err != nil {
			o.t.Fatal(err)
		}
	}
	o.Settle(o.t)
}

// livePages lead to other records or help with further work, and are no part of what a finished record says.
var livePages = regexp.MustCompile(`/(links|uses|replies|macros|double-work|clashes|suspects|similar|notice)$`)

// datedPages say when they were made.
var datedPages = regexp.MustCompile(`/(paper|report|pack)$`)

// pageRoutes returns every GET route that needs only an id.
func (o *office) pageRoutes() (routes []string) {
	type operation struct{ Parameters []struct{ Required bool } }
	paths := apptest.Get[struct {
		Paths map[string]map[string]*operation
	}](o.t, o.App, "/openapi.json").Paths
	for _, path := range slices.Sorted(maps.Keys(paths)) {
		if get := paths[path]["get"]; get != nil && strings.Contains(path, "{id}") && !livePages.MatchString(path) &&
			len(slices.DeleteFunc(get.Parameters, func(p struct{ Required bool }) bool { return !p.Required })) == 1 {
			routes = append(routes, strings.TrimPrefix(path, web.Base))
		}
	}
	return routes
}

// ignored matches the form for reopening, and the signed log at the end of an audit pack.
var ignored = regexp.MustCompile(`(?s)"required":\[[^]]*"reopen_reason"[^]]*\],"expired":[^]]*|</main>.*`)

// pages returns what the routes show of some records, by path.
func (o *office) pages(routes []string, of ...*record.State) map[string]string {
	pages := map[string]string{}
	for _, state := range of {
		for _, route := range routes {
			path := strings.Replace(route, "{id}", state.ID.String(), 1)
			status, body := o.Fetch(o.t, path)
			if bytes.HasPrefix(body, []byte("%PDF")) {
				body = []byte(pdftest.Text(body))
			}
			if status == http.StatusOK {
				pages[state.Kind+" "+path] = ignored.ReplaceAllString(string(body), "")
			}
		}
	}
	return pages
}

func (o *office) assertSame(before, after map[string]string) {
	o.t.Helper()
	for _, page := range slices.Sorted(maps.Keys(before)) {
		if was, is, at := before[page], after[page], 0; was != is {
			for at < min(len(was), len(is)) && was[at] == is[at] {
				at++
			}
			o.t.Errorf("%s has changed\nfrom …%.260s\nto   …%.260s", page, was[max(0, at-160):], is[max(0, at-160):])
		}
	}
}

// surroundingKinds are those of which finished records show something.
var surroundingKinds = []string{"asset", "change", "incident", "service", "plan", "plan_step", "maintenance_plan", "access_right"}

// work makes a random edit of a record that is not finished. It renames nothing, because references show the present names.
func (o *office) work(kind *record.Kind) bool {
	open := slices.DeleteFunc(o.all(kind.Name), o.Desk().IsFinal)
	if len(open) == 0 {
		return false
	}
	id, field := pick(o, open...).ID.String(), pick(o, o.editable(kind)...)
	switch o.random.IntN(8) {
	case 0:
		return o.post("/records/"+kind.Name, object{"fields": o.required(kind)})
	case 1:
		return o.edit(id, object{"op": "archive"})
	case 2, 3:
		return kind.Has(trait.HasWorkflow) && o.advance(id)
	}
	return field.Name != kind.Title && o.edit(id, set(field.Name, o.value(kind.Name, field)))
}

func TestOtherWorkNeverChangesAFinishedRecord(t *testing.T) {
	o, finished := newFinishedOffice(t)
	routes := o.pageRoutes()
	undated := slices.DeleteFunc(slices.Clone(routes), datedPages.MatchString)
	before := o.pages(undated, finished...)
	o.Clock.AdvanceDays(40)
	o.runJobs()
	o.assertSame(before, o.pages(undated, finished...))

	before, done := o.pages(routes, finished...), 0
	for range 3 {
		for range 25 {
			for _, name := range surroundingKinds {
				if kind, _ := registry.Kind(name); o.work(kind) {
					done++
				}
			}
		}
		for _, asset := range o.all("asset") {
			if place := asset.Text("location"); place == "Attic" || place == "Cellar" {
				o.edit(asset.ID.String(), set("location", pick(o, "Attic", "Cellar")))
			}
		}
		o.runJobs()
	}
	if o.assertSame(before, o.pages(routes, finished...)); done < 200 {
		t.Errorf("only %d edits were possible", done)
	}
}

func TestAFinishedRecordIsReadOnlyOnEveryRouteUntilItIsReopened(t *testing.T) {
	o, finished := newFinishedOffice(t)
	o.Clock.Advance(time.Hour)
	roles := []string{"technician", "change-manager", "auditor", "privacy-officer"}
	agent, phone := o.As(o.Create(t, "person", object{"title": "Tom", "roles": roles})), o.OnPhone(o.Actor().Person.String())
	o.Settle(t)
	values := func(state *record.State) map[string]string {
		o.Settle(t)
		shown := map[string]string{}
		for name := range o.Record(t, state.ID.String()).Fields {
			shown[state.Kind+" "+name] = string(o.Record(t, state.ID.String()).Shown(name))
		}
		return shown
	}
	for _, state := range slices.CompactFunc(finished, func(a, b *record.State) bool { return a.Kind == b.Kind }) {
		id, before := state.ID.String(), values(state)
		kind, _ := registry.Kind(state.Kind)
		for _, field := range o.editable(kind) {
			if o.Desk().IsOpenWhenFinal(state, field.Name) {
				continue
			}
			change := set(field.Name, o.value(kind.Name, field))
			o.edit(id, change)
			o.post("/records/changes", object{"records": []string{id}, "changes": []object{change}})
			action := phone.NewAction("set", id, object{"field": field.Name, "value": change["value"], "saw": object{}})
			phone.Request(t, http.MethodPost, action.Path(), action)
		}
		if number := state.Text("number"); number != "" {
			o.ImportTable(t, kind.Name, "Number,Title\n"+number+",Imported\n", imports.ImportCorrections{})
		}
		offered, _ := o.Desk().OfferedTransitions(state, trait.FieldStatus, o.Actor().Person)
		if len(offered) == 0 {
			t.Fatalf("a finished %s cannot be reopened", kind.Name)
		}
		to, path := offered[0].To, "/records/"+id+"/changes"
		o.AssertRefused(t, path, apptest.TransitionBody(to, object{}), "eason for reopening")
		agent.Request(t, http.MethodPost, path, apptest.TransitionBody(to, object{trait.FieldReopenReason: "A mistake"}))
		o.assertSame(values(state), before)
		if !o.advance(id) {
			t.Fatalf("the reopening of a %s is refused", kind.Name)
		}
		o.Set(t, id, kind.Title, "Corrected")
		if now := o.CommittedRecord(t, id); o.Desk().IsFinal(now) || now.Text(kind.Title) != "Corrected" {
			t.Errorf("a reopened %s is %s, with the title %q", kind.Name, now.Text(trait.FieldStatus), now.Text(kind.Title))
		}
	}
}
