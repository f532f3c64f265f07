package module_test

import (
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/desktest"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// memberNames returns the members that the page of a team shows.
func memberNames(t *testing.T, p *apptest.App, team string) string {
	t.Helper()
	fields := apptest.Get[site.RecordView](t, p, "/records/"+team).Fields
	return fields[slices.IndexFunc(fields, func(f site.FieldView) bool { return f.Name == identity.FieldMembers })].Display
}

func TestPrimaryTeamAndMembersFollowEachOther(t *testing.T) {
	p := apptest.New(t)
	network, field := p.Create(t, "team", apptest.Fields{"title": "Network"}), p.Create(t, "team", apptest.Fields{"title": "Field"})
	eva := p.Create(t, "person", apptest.Fields{"title": "Eva", "team": network})
	board := p.Create(t, "team", apptest.Fields{"title": "Board", "members": []string{eva}})
	lists := func(team string) bool {
		return slices.Contains(p.CommittedRecord(t, team).Refs(identity.FieldMembers), uuid.MustParse(eva))
	}
	if !lists(network) {
		t.Error("the primary team does not list the new person")
	}
	p.Set(t, eva, "team", field)
	if lists(network) || !lists(field) || !lists(board) {
		t.Errorf("after the move, Network lists her: %t, Field: %t, Board: %t", lists(network), lists(field), lists(board))
	}
	list := apptest.Get[site.RecordList](t, p, "/records?kind=person&view=all&filter=team:"+board)
	if list.Total != 1 || !slices.Contains(list.Counts["team"], site.FacetCount{Key: board, Label: "Board", Count: 1}) {
		t.Errorf("the filter by a further team finds %d people, with the counts %+v", list.Total, list.Counts["team"])
	}
	p.CommitEdit(t, field, apptest.Fields{"op": "remove", "field": "members", "value": eva})
	if team := p.CommittedRecord(t, eva).Ref(identity.FieldTeam); team != (record.ID{}) || !lists(board) {
		t.Errorf("after her removal, her primary team is %s and Board lists her: %t", team, lists(board))
	}
}

// An import sets only the primary team, as earlier releases did, and stores the person in the site's space.
func TestAPrimaryTeamAloneMakesAMember(t *testing.T) {
	p := apptest.New(t)
	network := p.Create(t, "team", apptest.Fields{"title": "Network"})
	p.ImportTable(t, "person", "Name,Team\nEva Kern,Network\n", imports.ImportCorrections{})
	if got := memberNames(t, p, network); got != "Eva Kern" || len(p.CommittedRecord(t, network).Refs(identity.FieldMembers)) > 0 {
		t.Fatalf("the team's page shows %q", got)
	}
	apptest.AssertContains(t, p.Body(t, "/records?kind=team&view=all&fields=members"), "Eva Kern")
	eva := p.Desk().Records().MembersOf(uuid.MustParse(network))[0]
	p.CommitEdit(t, network, apptest.Fields{"op": "remove", "field": "members", "value": eva})
	if identity.IsMember(p.Store(), eva, uuid.MustParse(network)) {
		t.Errorf("she is still a member: %s", p.Body(t, "/conflicts"))
	}
}

func TestMembershipChangesShowOffline(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable())
	ben := ana.AddDesktop(t, "Ben")
	ana.Promote(t, ben)
	network, field := ana.Create(t, "team", apptest.Fields{"title": "Network"}), ana.Create(t, "team", apptest.Fields{"title": "Field"})
	eva := ana.Create(t, "person", apptest.Fields{"title": "Eva", "team": network})
	ana.WaitCommitted(t)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	expect := func(inNetwork, inField string) {
		t.Helper()
		if n, f := memberNames(t, ben, network), memberNames(t, ben, field); n != inNetwork || f != inField {
			t.Errorf("Network has %q and Field has %q", n, f)
		}
	}
	move := func(team string) {
		ben.Mutate(t, uuid.MustParse(eva), ben.Record(t, eva).SetMutation(identity.FieldTeam, record.Ref(uuid.MustParse(team))))
	}
	move(field)
	expect("", "Eva")
	ben.Edit(t, field, apptest.Fields{"op": "remove", "field": "members", "value": eva})
	expect("", "")
	move(network)
	expect("Eva", "")
	ben.GoOnline(t)
	ben.Settle(t)
	expect("Eva", "")
	if review := apptest.Get[conflict.ConflictReview](t, ben, "/conflicts"); review.Total > 0 {
		t.Errorf("these wait for review: %+v", review)
	}
}

func TestOnlyTheLeadAndAdministratorsChangeAConfidentialTeam(t *testing.T) {
	h := desktest.New(t)
	h.MustEdit(desktest.Admin, desktest.Ben, record.Mutation{Op: record.OpAdd, Field: "roles", Value: record.Text("service-manager")})
	named := func(title string) map[string]record.Value {
		return map[string]record.Value{"title": record.Text(title)}
	}
	hr, other := h.MustCreate(desktest.Admin, identity.Team, named("HR")), h.MustCreate(desktest.Admin, identity.Team, named("Field"))
	eva := h.MustCreate(desktest.Admin, identity.Person, map[string]record.Value{"title": record.Text("Eva"), "team": record.Ref(hr)})
	set := func(id record.ID, field string, value record.Value) record.Mutation {
		return h.States[id].SetMutation(field, value)
	}
	h.CommitAsLeader(desk.SystemDraft(
		record.Organisation, desk.ActionUpsert, []record.Mutation{set(hr, identity.FieldHoldsRestricted, record.Flag(true))},
	))
	joins := record.Mutation{Op: record.OpAdd, Record: hr, Field: "members", Value: record.Ref(desktest.Ben)}
	for name, m := range map[string]record.Mutation{
		"adding a member":        joins,
		"removing a member":      {Op: record.OpRemove, Record: hr, Field: "members", Value: record.Ref(eva)},
		"setting a primary team": set(desktest.Ben, "team", record.Ref(hr)),
		"moving a member away":   set(eva, "team", record.Ref(other)),
		"becoming the lead":      set(hr, identity.FieldLead, record.Ref(desktest.Ben)),
		"renaming":               set(hr, "title", record.Text("Old HR")),
		"archiving":              {Op: record.OpArchive, Record: hr},
		"clearing the flag":      set(hr, identity.FieldHoldsRestricted, record.Flag(false)),
		"a field beside another": {
			Op: record.OpSet, Record: desktest.Ben, Field: "phone", With: []record.Pair{{Field: "team", Value: record.Ref(hr)}},
		},
	} {
		if _, err := h.Edit(t.Context(), desktest.Technician, desk.Intent{Record: m.Record, Mutations: []record.Mutation{m}}); err == nil {
			t.Errorf("the device allows %s", name)
		}
		for _, action := range []string{"edit", desk.ActionImport, desk.ActionUndo} {
			if h.Force("b", desktest.Ben, m.Record, action, m); h.LastOutcome().Result != record.Parked {
				t.Errorf("the leader allows %s as %q", name, action)
			}
		}
	}
	if identity.IsMember(h, desktest.Ben, hr) {
		t.Fatal("Ben has become a member")
	}
	h.OnDevice("b", func() {
		newcomer := desk.Creation{Kind: identity.Person, Fields: map[string]record.Value{"title": record.Text("X"), "team": record.Ref(hr)}}
		if _, err := h.Create(t.Context(), desktest.Technician, newcomer); err == nil {
			t.Error("a new person may be put into the team")
		}
		h.MustEdit(desktest.Technician, hr, set(hr, identity.FieldCapacity, record.Integer(100)))
		h.MustEdit(desktest.Technician, desktest.Ben, set(desktest.Ben, "team", record.Ref(other)))
	})
	h.MustEdit(desktest.Admin, hr, set(hr, identity.FieldLead, record.Ref(desktest.Ben)))
	h.OnDevice("b", func() { h.MustEdit(desktest.Technician, hr, joins) })
	if !identity.IsMember(h, desktest.Ben, hr) {
		t.Error("the lead cannot add a member")
	}
}
