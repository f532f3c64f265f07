package offlinetest

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/maintenance"
)

// office is a leader with three laptops. Every sequence starts from its founding state.
type office struct {
	*desktest.Harness
	laptops []*laptop
	founded map[record.ID]*record.State
	starter *desk.Rulebook
	service record.ID
}

func newOffice(t *testing.T) *office {
	o := &office{Harness: desktest.New(t)}
	o.laptops = []*laptop{admit(o.Harness, "Eva"), admit(o.Harness, "Max"), admit(o.Harness, "Tom")}
	o.service = o.NewService()
	o.Device = "a" // the node
	tree, err := config.Starter()
	desktest.Must(t, err)
	o.Rules.Configuration, _ = itsm.ConfigSchema().Load(tree)
	o.founded, o.starter = maps.Clone(o.States), o.Rules
	return o
}

func (o *office) reset() {
	rules := *o.starter
	o.States, o.Outcomes, o.Rules = maps.Clone(o.founded), nil, &rules
	for _, l := range o.laptops {
		l.takeEdits()
	}
}

// subject is the record that a sequence works on.
type subject struct {
	id     record.ID
	kind   *record.Kind
	status string // the name of its status field
}

func subjectOf(kind *record.Kind, id record.ID) subject {
	at := slices.IndexFunc(kind.Fields, func(f record.Definition) bool { return f.Rule == record.RuleState })
	return subject{id, kind, kind.Fields[at].Name}
}

// create commits a record in any status of its workflow.
func (o *office) create(r *rapid.T, kind *record.Kind) subject {
	machine, _ := o.Workflow(kind.Name)
	return o.createIn(kind, rapid.SampledFrom(machine.States()).Draw(r, "first status").Key)
}

func (o *office) createIn(kind *record.Kind, status string) subject {
	s := subjectOf(kind, desktest.NewID(o.T))
	fields := map[string]record.Value{kind.Title: record.Text("Plotter"), s.status: record.Text(status)}
	creation := desk.Creation{ID: s.id, Kind: kind.Name, Action: desk.ActionImport, Fields: fields}
	switch kind.Name {
	case governance.KindPrivacyRequest: // nobody can close it before the leader has searched
		fields[governance.FieldProgress] = governance.PrivacyProgress{Day: "2026-01-01", IsFinal: true}.Value()
	case maintenance.KindPlan: // nobody can activate or resume it without assets and an interval
		fields[asset.FieldClass], fields[maintenance.FieldInterval] = record.Text("printer"), record.Integer(1)
	case maintenance.KindInspection: // it neither passes nor fails without a result
		result := maintenance.InspectionResult{InspectionItem: maintenance.FormOf(nil, nil)[0]}
		creation.Items = map[string][]record.Value{maintenance.FieldResults: {result.Entry()}}
	}
	draft, _, err := o.CreationDraft(desk.Actor{Site: "LYO"}, creation)
	desktest.Must(o.T, err)
	o.CommitAsLeader(draft)
	return s
}

// value returns one of at most two values for a field, so that people often choose the same.
func (o *office) value(kind string, field record.Definition, variant int) record.Value {
	choices := slices.Concat(o.starter.Choices(kind, field.Name), field.Choices)
	switch {
	case field.Type == record.TypeChoice && len(choices) > 0:
		return record.Text(choices[variant%len(choices)].Key)
	case field.Target == "person":
		return record.Ref(desktest.Ben)
	case field.Type == record.TypeRef:
		return record.Ref(o.service)
	case field.Type == record.TypeInstant:
		return record.Instant(clock.At(time.Date(2030, 1, 1, 9, 0, 0, 0, time.UTC)))
	case field.Type == record.TypeInteger || field.Type == record.TypeMoney:
		return record.Integer(int64(1 + variant))
	}
	return record.Text(fmt.Sprint("Text ", variant))
}

// action is a change of status as its author understands it.
type action struct {
	by       *laptop
	from, to string
	values   map[string]record.Value
	edit     *record.Edit
}

func (a action) String() string {
	return fmt.Sprintf("%s: %s to %s with %q", a.by.name, a.from, a.to, a.values)
}

func (a action) mutation(s subject) record.Mutation {
	m := record.Mutation{Op: record.OpTransition, Field: s.status, From: a.from, Value: record.Text(a.to)}
	for _, field := range slices.Sorted(maps.Keys(a.values)) {
		m.With = append(m.With, record.Pair{Field: field, Value: a.values[field]})
	}
	return m
}

// changeStatus takes one of the transitions that a laptop offers. It reports false if there is none or the laptop refuses it.
func (o *office) changeStatus(r *rapid.T, l *laptop, s subject) (action, bool) {
	shown := l.shown(s.id)
	offered, err := l.OfferedTransitions(shown, s.status, l.actor.Person)
	desktest.Must(o.T, err)
	if offered = slices.DeleteFunc(offered, func(step desk.OfferedTransition) bool { return !step.Allowed }); len(offered) == 0 {
		return action{}, false
	}
	step, variant := offered[rapid.IntRange(0, len(offered)-1).Draw(r, "transition")], rapid.IntRange(0, 1).Draw(r, "values")
	a := action{by: l, from: shown.Text(s.status), to: step.To, values: map[string]record.Value{}}
	for _, field := range step.Required {
		if field.Rule == record.RuleSet {
			return a, false
		}
		a.values[field.Name] = o.value(s.kind.Name, field, variant)
	}
	saved := len(l.tentative)
	intent := desk.Intent{Record: s.id, Action: "transition", Mutations: []record.Mutation{a.mutation(s)}}
	if _, err := l.Edit(o.T.Context(), l.actor, intent); err != nil {
		return a, false
	}
	a.edit = l.tentative[saved]
	r.Log(a)
	return a, true
}

// save saves an edit on a laptop, which must accept it.
func (o *office) save(r *rapid.T, l *laptop, id record.ID, mutations ...record.Mutation) {
	if _, err := l.Edit(o.T.Context(), l.actor, desk.Intent{Record: id, Mutations: mutations}); err != nil {
		r.Fatal(err)
	}
}
