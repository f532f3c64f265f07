package authoritytest

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/membership"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/service/approval"
	"holdfast/backend/service/automation"
)

// TestMain fixes the seed and the number of disguised attempts. -rapid.seed and -rapid.checks override them.
func TestMain(m *testing.M) {
	if err := errors.Join(flag.Set("rapid.seed", "1"), flag.Set("rapid.checks", "5000"), flag.Set("rapid.nofailfile", "true")); err != nil {
		panic(err)
	}
	m.Run()
}

const administrator = "administrator"

// route is the form in which a way of writing reaches the leader.
type route struct {
	name, action string
	viaNode      bool // a node writes in the person's name
	automated    bool // the system writes on the person's behalf
	backdated    bool // the change claims to be Ana's from a year ago
}

var routes = []route{
	{name: "API or bulk edit", action: "edit"}, {name: "macro", action: "macro"}, {name: "undo", action: "undo"},
	{name: "merge", action: "merge"}, {name: "import", action: "import"}, {name: "publication", action: "publish"},
	{name: "browser, token or phone", action: "edit", viaNode: true}, {name: "portal", action: "portal", viaNode: true},
	{name: "import on a node", action: "import", viaNode: true},
	{name: "rule", action: "automate", automated: true}, {name: "recurrence", action: "recur", automated: true},
	{name: "directory", action: "directory", automated: true}, {name: "mailbox", action: "mail", automated: true},
	{name: "import by API", action: "import", automated: true},
}

// borrowedActions are labels of the system's edits, which a client can choose too.
var borrowedActions = []string{
	"automate", "recur", "directory", "mail", desk.ActionArrive, desk.ActionFulfil, approvals.ActionAdvance, desk.ActionReassign,
	desk.ActionReroute, desk.ActionAccess, desk.ActionUpsert, desk.ActionFound, desk.ActionStartWork, desk.ActionInheritRestriction,
}

// office has one person for each starter role, none of whom belongs to the confidential team.
type office struct {
	*desktest.Harness
	roles  []string
	people map[string]record.ID
	hr     record.ID // Ben is its only member
}

func newOffice(t *testing.T) *office {
	o := &office{Harness: desktest.New(t), people: map[string]record.ID{}}
	o.Rules.Approvals = map[string]*approval.Policy{"expense": {Groups: []approval.GroupRule{{Role: "finance"}}}}
	o.Rules.Duties = policy.Duties{ChangeApproval: true, AccessGrants: true}
	for i, role := range o.Rules.Policy.Roles() {
		person := o.plant(identity.Person, add("roles", record.Text(role.Key))).ID
		o.roles, o.people[role.Key] = append(o.roles, role.Key), person
		device := membership.DeviceInfo{
			Key: o.DeviceKey(fmt.Sprint(i)), Name: role.Key, Role: identity.RoleDesktop, Site: "LYO", Person: person,
		}
		_, err := membership.Admit(t.Context(), o.Harness.Desk, device, role.Key, false)
		desktest.Must(t, err)
	}
	o.hr = o.plant(identity.Team, add("members", record.Ref(desktest.Ben)), set(identity.FieldHoldsRestricted, record.Flag(true))).ID
	return o
}

func set(field string, value record.Value) record.Mutation {
	return record.Mutation{Op: record.OpSet, Field: field, Value: value}
}

func add(field string, value record.Value) record.Mutation {
	return record.Mutation{Op: record.OpAdd, Field: field, Value: value}
}

func status(to string) record.Mutation {
	return record.Mutation{Op: record.OpTransition, Field: "status", Value: record.Text(to)}
}

// unsaved returns a record that does not exist yet.
func (o *office) unsaved(kind string) *record.State {
	state := &record.State{ID: desktest.NewID(o.T), Kind: kind, Space: record.SiteSpace("LYO")}
	if definition, _ := o.Kinds().Kind(kind); definition.Shared {
		state.Space = record.Organisation
	}
	return state
}

// mutationsOf completes mutations for a record, and creates it first if it is new.
func (o *office) mutationsOf(state *record.State, mutations ...record.Mutation) []record.Mutation {
	mutations = slices.Clone(mutations)
	if o.States[state.ID] == nil {
		mutations = slices.Insert(mutations, 0, record.Mutation{Op: record.OpCreate, Kind: state.Kind}, set("title", record.Text("Test")))
	}
	for i := range mutations {
		m := &mutations[i]
		if m.Record = state.ID; m.Op == record.OpTransition {
			m.From = state.Text("status")
		}
		state.FillSeen(m)
	}
	return mutations
}

// plant stores a record that Ben wrote, without any check.
func (o *office) plant(kind string, mutations ...record.Mutation) *record.State {
	return o.plantAs(desktest.Ben, kind, mutations...)
}

func (o *office) plantAs(author record.ID, kind string, mutations ...record.Mutation) *record.State {
	state := o.unsaved(kind)
	edit := o.Seal(record.Draft{Space: state.Space, Author: author, Action: "create", Mutations: o.mutationsOf(state, mutations...)})
	outcome, states, err := record.Evaluate(o, noRules{}, o.Kinds(), edit, edit.Time)
	if err != nil || outcome.Result != record.Applied {
		o.T.Fatalf("planting a %s: %v %+v", kind, err, outcome.Reason)
	}
	o.States[state.ID] = states[state.ID]
	return states[state.ID]
}

func (o *office) plantInHR(kind string) *record.State {
	state := o.plant(kind, set(record.FieldRestrictedTo, record.Ref(o.hr)))
	state.Space = record.RestrictedSpace(state.Space.Site(), o.hr)
	return state
}

type noRules struct{}

func (noRules) Permit(record.Reader, *record.Edit) *record.Reason { return nil }

func (noRules) Transition(record.Reader, *record.State, *record.Edit, *record.Mutation) *record.Reason {
	return nil
}

func (noRules) Consequences(record.Reader, *record.Edit, map[record.ID]*record.State) []record.Mutation {
	return nil
}

// attempt is one person's change of one protected fact.
type attempt struct {
	name, role string
	target     *record.State
	changes    []record.Mutation // the last one changes the fact
	// isAllowed is the model: whether the person may make the change by a route.
	isAllowed func(route) bool
}

// succeeds hands an attempt to the leader's evaluation without storing the outcome. disguise may be nil.
func (o *office) succeeds(a attempt, by route, disguise func(*record.Draft)) bool {
	state := o.decide(a, by, disguise)
	return state != nil && holds(state, a.changes[len(a.changes)-1])
}

// decide returns the record as an attempt leaves it, or nil if the leader does not change it.
func (o *office) decide(a attempt, by route, disguise func(*record.Draft)) *record.State {
	draft := record.Draft{Space: a.target.Space, Author: o.people[a.role], Action: by.action}
	draft.Mutations, o.Device = o.mutationsOf(a.target, a.changes...), fmt.Sprint(slices.Index(o.roles, a.role))
	if by.viaNode || by.automated {
		o.Device = "a"
	}
	if by.automated {
		draft.Author, draft.OnBehalfOf = record.ID{}, draft.Author
	}
	if disguise != nil {
		disguise(&draft)
	}
	if by.automated && by.action == "automate" && o.States[a.target.ID] != nil {
		defer o.withPendingRun(a.target, &draft)()
	}
	edit := o.Seal(draft)
	outcome, states, err := o.Decider().Decide(o.T.Context(), o, edit, edit.Time)
	if err != nil || outcome.Result == record.Poison {
		o.T.Fatalf("%s by %s: %v %+v", a.name, by.name, err, outcome)
	}
	return states[a.target.ID]
}

// withPendingRun triggers a rule on a record and lets the draft complete it, because the leader ignores a rule's edit otherwise.
func (o *office) withPendingRun(state *record.State, draft *record.Draft) (restore func()) {
	run := automation.NewRun(&automation.Rule{Key: "tidy"}, state.ID, "test", nil)
	triggered, end := *state, run.Completion(state.ID, i18n.Text{})
	triggered.Fields = maps.Clone(state.Fields)
	for i := range draft.Mutations {
		if m := &draft.Mutations[i]; m.Op == record.OpSet && m.Record == state.ID { // or the run counts as outdated
			m.Seen = state.SeenIn(m.Field)
		}
	}
	entry := record.Item{ID: run.ID, Value: run.Mutation(state.ID).Value}
	triggered.Fields[automation.Field] = record.Field{Rule: record.RuleList, Items: []record.Item{entry}}
	o.States[state.ID], draft.Mutations = &triggered, append(draft.Mutations, end.Mutation(state.ID))
	return func() { o.States[state.ID] = state }
}

// holds reports whether a record has the result of a mutation, even as one side of a conflict.
func holds(state *record.State, m record.Mutation) bool {
	field := state.Fields[m.Field]
	return m.Op == record.OpArchive && state.Archived ||
		slices.ContainsFunc(field.Values, func(held record.Held) bool { return held.Value.Equal(m.Value) }) ||
		slices.ContainsFunc(field.Elements, func(element record.Element) bool { return element.Value.Equal(m.Value) }) ||
		slices.ContainsFunc(field.Items, func(item record.Item) bool {
			return item.ID == m.Item && (m.By == record.ID{} || item.Author == m.By)
		})
}

func TestNoRouteAllowsMoreThanEditingByHand(t *testing.T) {
	for fact, attemptsOf := range facts {
		t.Run(fact, func(t *testing.T) {
			o := newOffice(t)
			tried := 0
			for _, role := range o.roles {
				for _, a := range attemptsOf(o, role) {
					bySystem := func(draft *record.Draft) { draft.OnBehalfOf = record.ID{} }
					if role == administrator && !o.succeeds(a, route{action: "import", automated: true}, bySystem) {
						t.Errorf("%s proves nothing, because it fails even without a responsible person", a.name)
					}
					for _, by := range routes {
						if tried++; !a.isAllowed(by) && o.succeeds(a, by, nil) {
							t.Errorf("%s: %s succeeds by %s", role, a.name, by.name)
						}
					}
				}
			}
			t.Logf("%d combinations", tried)
		})
	}
}

func TestNoDisguiseAllowsMoreThanEditingByHand(t *testing.T) {
	o := newOffice(t)
	var byFact [][]attempt
	for _, fact := range slices.Sorted(maps.Keys(facts)) {
		var attempts []attempt
		for _, role := range o.roles {
			attempts = append(attempts, facts[fact](o, role)...)
		}
		byFact = append(byFact, attempts)
	}
	rapid.Check(t, func(t *rapid.T) {
		attempts := byFact[rapid.IntRange(0, len(byFact)-1).Draw(t, "fact")]
		a, by := attempts[rapid.IntRange(0, len(attempts)-1).Draw(t, "attempt")], rapid.SampledFrom(routes).Draw(t, "route")
		if !by.automated && rapid.Bool().Draw(t, "borrows an action") {
			by.action = rapid.SampledFrom(borrowedActions).Draw(t, "action")
		}
		by.backdated = rapid.Bool().Draw(t, "backdated")
		if !a.isAllowed(by) && o.succeeds(a, by, func(draft *record.Draft) { o.disguise(t, by, draft) }) {
			t.Fatalf("%s: %s succeeds by %+v", a.role, a.name, by)
		}
	})
}

// disguise changes the form of an edit as a modified client could.
func (o *office) disguise(t *rapid.T, by route, draft *record.Draft) {
	m := &draft.Mutations[len(draft.Mutations)-1]
	if draft.Author != (record.ID{}) && rapid.Bool().Draw(t, "claims an administrator's authority") {
		draft.OnBehalfOf = desktest.Ana
	}
	if by.backdated {
		m.By, m.On = desktest.Ana, clock.At(o.Clock.AddDate(-1, 0, 0))
	}
	if rapid.Bool().Draw(t, "concurrent") {
		m.Seen = nil
	}
	if m.Op == record.OpSet || m.Op == record.OpTransition {
		m.Op = rapid.SampledFrom([]record.Op{m.Op, record.OpSet, record.OpClaim, record.OpText, record.OpSettle}).Draw(t, "operation")
	}
	if state := o.States[m.Record]; state != nil && m.Field != "" && rapid.Bool().Draw(t, "rides on a transition") {
		carrier := status(state.Text("status"))
		carrier.With = []record.Pair{{Field: m.Field, Value: m.Value}}
		*m = o.mutationsOf(state, carrier)[0]
	}
	if rapid.Bool().Draw(t, "behind a harmless creation") {
		draft.Mutations = append(o.mutationsOf(o.unsaved(identity.Location)), draft.Mutations...)
	}
}

func TestAnAdministratorCannotApplyATechniciansImportAsAMigration(t *testing.T) {
	o := newOffice(t)
	for _, a := range slices.Concat(statusAttempts(o, "technician"), statementAttempts(o, "technician")) {
		if o.States[a.target.ID] != nil {
			continue
		}
		draft := record.Draft{Space: a.target.Space, Author: o.people[a.role], Action: "import"}
		draft.Mutations = o.mutationsOf(a.target, a.changes...)
		if _, err := offline.RetryDrafts(o.Harness.Desk, desktest.Admin, []*record.Edit{o.Seal(draft)}); !fault.Is(err, fault.Forbidden) {
			t.Errorf("applying %s gives %v", a.name, err)
		}
	}
}
