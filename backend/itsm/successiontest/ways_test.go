package successiontest

import (
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/site"
)

type fields = apptest.Fields

// office is a running site with the test that uses it.
type office struct {
	*apptest.App
	t *testing.T
}

// way is one way of retiring a record.
type way struct {
	name                             string
	onlyPeople, hasSuccessor, merges bool
	retire                           func(o office, old, successor string)
}

var ways = []way{
	{name: "archived by a script", retire: func(o office, old, _ string) { o.archive(old) }},
	{name: "deactivated by a script", onlyPeople: true, retire: func(o office, old, _ string) { o.Set(o.t, old, "active", false) }},
	{name: "deactivated by a directory", onlyPeople: true, retire: func(o office, old, _ string) {
		person := o.Record(o.t, old)
		o.save(desk.SystemDraft(person.Space, desk.ActionDirectory, []record.Mutation{person.SetMutation("active", record.Flag(false))}))
	}},
	{name: "archived with a successor", hasSuccessor: true, retire: func(o office, old, to string) { o.retire(old, to, "archive") }},
	{name: "deactivated with a successor", onlyPeople: true, hasSuccessor: true, retire: func(o office, old, to string) {
		o.retire(old, to, "deactivate")
	}},
	{name: "given a successor later", onlyPeople: true, hasSuccessor: true, retire: func(o office, old, to string) {
		o.archive(old)
		o.finish()
		o.retire(old, to, "")
	}},
	{name: "merged", hasSuccessor: true, merges: true, retire: func(o office, old, to string) {
		state := o.Record(o.t, old)
		choice, err := o.Desk().ChooseSuccessor(o.Actor(), state, uuid.MustParse(to), succession.Everything)
		if err != nil {
			o.t.Fatal(err)
		}
		o.Mutate(o.t, state.ID, choice, record.Mutation{Op: record.OpArchive})
	}},
}

func (o office) archive(id string) { o.Edit(o.t, id, fields{"op": "archive"}) }

func (o office) retire(old, successor, by string) {
	apptest.Post[site.RecordView](o.t, o.App, "/records/"+old+"/retire", site.Retirement{Successor: successor, By: by})
}

func (o office) uses(id string) site.Uses {
	return apptest.Get[site.Uses](o.t, o.App, "/records/"+id+"/uses")
}

// isReported reports whether administrators are asked for a record's successor.
func (o office) isReported(id string) bool {
	return slices.ContainsFunc(apptest.Get[site.Vacancies](o.t, o.App, "/vacancies").Records, func(r site.Ref) bool { return r.ID == id })
}

func (o office) save(drafts ...record.Draft) {
	for batch := range slices.Chunk(drafts, 200) {
		if _, err := o.Store().Append(o.t.Context(), batch...); err != nil {
			o.t.Fatal(err)
		}
	}
	o.Settle(o.t)
}

// finish runs the leader's job until it changes nothing.
func (o office) finish() {
	waittest.For(o.t, "the end of the reassignments", func() (bool, bool) {
		before := o.Store().Revision()
		o.RunJobs(o.t, "reassignments")
		return true, o.Store().Revision() == before
	})
}

// creation returns the id and the draft of a record that has only a title, a status and the given values. The id is zero if a finished
// one is wanted of a kind that can neither be closed nor end.
func (o office) creation(kindName, title string, finished bool, values ...record.Mutation) (record.ID, record.Draft) {
	kind, _ := o.Desk().Kinds().Kind(kindName)
	c := desk.Creation{Kind: kindName, Action: desk.ActionImport, Fields: map[string]record.Value{kind.Title: record.Text(title)}}
	if title == "New site" { // only a site with a code can succeed a closed one
		c.Fields["code"] = record.Text("NEW")
	}
	if machine, hasWorkflow := o.Desk().Workflow(kindName); hasWorkflow && finished {
		status := slices.IndexFunc(kind.Fields, func(f record.Definition) bool { return f.Rule == record.RuleState })
		for _, state := range machine.States() {
			if state.Phase == "closed" {
				c.Fields[kind.Fields[status].Name] = record.Text(state.Key)
			}
		}
	}
	if _, hasEnd := kind.Field("end"); finished && hasEnd && len(c.Fields) == 1 { // such as a visit, which has no status
		c.Fields["end"] = record.Instant(clock.At(o.Clock.Now().AddDate(0, 0, -2)))
	}
	if finished && len(c.Fields) == 1 {
		return record.ID{}, record.Draft{}
	}
	draft, id, err := o.Desk().CreationDraft(desk.Actor{Site: "LYO"}, c)
	if err != nil {
		o.t.Fatal(kindName, err)
	}
	for _, m := range values {
		m.Record = id
		draft.Mutations = append(draft.Mutations, m)
	}
	return id, draft
}

// pair is a record that is going to be retired, and its possible successor.
type pair struct{ old, successor record.ID }

// newPairs creates the records "Old <kind>" and "New <kind>" of each kind.
func (o office) newPairs(kinds []string) map[string]pair {
	pairs := map[string]pair{}
	var drafts []record.Draft
	for _, kind := range kinds {
		if _, exists := pairs[kind]; !exists {
			old, first := o.creation(kind, "Old "+kind, false)
			successor, second := o.creation(kind, "New "+kind, false)
			pairs[kind], drafts = pair{old, successor}, append(drafts, first, second)
		}
	}
	o.save(drafts...)
	return pairs
}
