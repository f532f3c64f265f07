package desk_test

import (
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	peopleservice "holdfast/backend/itsm/people/service"
)

func (b *bench) setActive(person record.ID, active bool) record.Mutation {
	return b.committed[person].Setting(identity.FieldActive, record.Flag(active))
}

func (b *bench) deactivate(person record.ID) {
	b.t.Helper()
	b.force("a", ana, person, "edit", b.setActive(person, false))
	b.expect(record.Applied, "")
}

func (b *bench) grantRole(person record.ID, role string) {
	b.t.Helper()
	b.force("a", ana, person, "edit", record.Mutation{Op: record.OpAdd, Field: identity.FieldRoles, Value: record.Text(role)})
	b.expect(record.Applied, "")
}

func (b *bench) create(actor desk.Actor, kind string, fields map[string]record.Value) record.ID {
	b.t.Helper()
	state, err := b.Create(b.t.Context(), actor, desk.Creation{Kind: kind, Fields: fields})
	must(b.t, err)
	b.expect(record.Applied, "")
	return state.ID
}

func TestAnInactivePersonHasNoRights(t *testing.T) {
	b := newBench(t)
	id := b.incident().ID
	b.deactivate(ben)
	text := record.Named(map[string]record.Value{"text": record.Text("Bye")})
	reply := record.Mutation{Op: record.OpAppend, Field: "replies", Item: cleo, Value: text}
	for _, device := range []string{"b", "a"} { // the node writes for tokens and the portal
		b.force(device, ben, id, "reply", reply)
		b.expect(record.Parked, "person_inactive")
	}
	if replies := b.committed[id].Fields["replies"].Items; len(replies) > 0 {
		t.Errorf("the reply is on the ticket and would be mailed: %v", replies)
	}
	b.force("b", ben, ben, "edit", b.committed[ben].Setting(identity.FieldEmergencyPhone, record.Text("112")))
	b.expect(record.Parked, "person_inactive")
	_, err := b.Change(t.Context(), tech, desk.Intent{Record: id, Mutations: []record.Mutation{reply}})
	if fault.CodeOf(err) != "person_inactive" {
		t.Errorf("his own device takes the edit: %v", err)
	}
	if may, err := b.May(ben, []string{"ticket.edit"}); err != nil || may["ticket.edit"] || b.IsAgent(ben) {
		t.Errorf("he is still an agent: %v, %v", may, err)
	}

	reply.Record = id
	parked := b.seal(record.Draft{Space: b.committed[id].Space, Author: ben, Action: "reply", Mutations: []record.Mutation{reply}})
	_, err = b.Retry(t.Context(), admin, parked)
	must(t, err)
	if replies := b.committed[id].Fields["replies"].Items; len(replies) != 1 || replies[0].Author != ana {
		t.Errorf("after the review the replies are %v, want his text in Ana's name", replies)
	}

	b.force("a", ana, ben, "edit", b.setActive(ben, true))
	b.force("b", ben, id, "edit", b.committed[id].Setting("title", record.Text("Back again")))
	b.expect(record.Applied, "")
}

func TestOfTwoAdministratorsWhoDeactivateEachOtherOneStays(t *testing.T) {
	b := newBench(t)
	b.grantRole(ben, "administrator")
	offline := b.setActive(ana, false)
	b.deactivate(ben)
	b.force("b", ben, ana, "edit", offline)
	b.expect(record.Parked, "person_inactive")
	b.force("b", ben, ben, "edit", b.setActive(ben, true))
	b.expect(record.Parked, "person_inactive")
}

func TestTheLastActiveAdministratorStays(t *testing.T) {
	b := newBench(t)
	b.grantRole(ben, "administrator")
	b.deactivate(ben)
	demote := record.Mutation{Op: record.OpRemove, Field: identity.FieldRoles, Value: record.Text("administrator")}
	for _, m := range []record.Mutation{b.setActive(ana, false), {Op: record.OpArchive}, demote} {
		b.committed[ana].Complete(&m)
		for action, author := range map[string]record.ID{"edit": ana, desk.ActionImport: ana, desk.ActionDirectory: {}} {
			b.force("a", author, ana, action, m)
			b.expect(record.Parked, "last_administrator")
		}
		_, err := b.Change(t.Context(), admin, desk.Intent{Record: ana, Mutations: []record.Mutation{m}})
		if fault.CodeOf(err) != "last_administrator" {
			t.Errorf("%s of %q: %v", m.Op, m.Field, err)
		}
	}
	b.force("a", ana, ben, "edit", b.setActive(ben, true))
	b.deactivate(ana)
}

// Earlier releases let the only administrator be deactivated.
func TestASiteWithoutAnActiveAdministratorCanBeReopened(t *testing.T) {
	b := newBench(t)
	b.committed[ana].Fields[identity.FieldActive].Values[0].Value = record.Flag(false)
	b.force("a", ana, ben, "edit", b.setActive(ben, false))
	b.expect(record.Parked, "person_inactive")
	b.force("a", ana, ana, "edit", b.setActive(ana, true))
	b.expect(record.Applied, "")
}

func TestNothingIsAssignedToAnInactivePerson(t *testing.T) {
	b := newBench(t)
	state := b.incident()
	b.deactivate(ben)
	assign := desk.Intent{Record: state.ID, Mutations: []record.Mutation{state.Setting("assignee", record.Ref(ben))}}
	if _, err := b.Change(t.Context(), admin, assign); !fault.Is(err, fault.Invalid) {
		t.Errorf("assigning by hand: %v", err)
	}
	fields := map[string]record.Value{"title": record.Text("Check the backup"), "assignee": record.Ref(ben)}
	draft, _, err := b.DraftOf(desk.Actor{}, desk.Creation{Kind: "task", Site: "LYO", Fields: fields})
	must(t, err)
	for _, m := range draft.Mutations {
		if m.Field == "assignee" {
			t.Error("the system assigns a new task to him")
		}
	}
}

func TestTheLeaverChecklistNamesDevicesAndTokens(t *testing.T) {
	b := newBench(t)
	for title, person := range map[string]record.ID{"Nightly export": ben, "Monitoring": ana} {
		b.create(admin, "script_token", map[string]record.Value{
			"title": record.Text(title), "acts_as": record.Ref(person), "token_rights": record.Text("read"), "token_until": record.Instant(1 << 60),
		})
	}
	b.deactivate(ben)
	checklist := desk.Creation{Kind: "request", Site: "LYO", Fields: map[string]record.Value{"title": record.Text("Leaver:")}}
	drafts, err := peopleservice.LeaverChecklists(b.Desk, checklist, b.now)
	if err != nil || len(drafts) != 1 {
		t.Fatalf("%d checklists: %v", len(drafts), err)
	}
	_, err = b.Append(t.Context(), drafts...)
	must(t, err)
	text := b.committed[drafts[0].Mutations[0].Record].Text("description")
	named := map[string]bool{"Device: other laptop": true, "Script token: Nightly export": true, "Monitoring": false, "Sync node": false}
	for words, want := range named {
		if strings.Contains(text, words) != want {
			t.Errorf("%q in the checklist: want %v\n%s", words, want, text)
		}
	}
}
