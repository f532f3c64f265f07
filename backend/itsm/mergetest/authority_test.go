package mergetest

import (
	"fmt"
	"slices"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/exchange/imports"
)

func TestALateRoleStopsAtAManagersMergeInAChain(t *testing.T) {
	p := apptest.New(t)
	mia := create(t, p, "person", "Mia", "roles", []string{"service-manager"})
	duplicate, survivor := create(t, p, "person", "Dora"), create(t, p, "person", "Dora Stein")
	merge(t, p, duplicate, survivor)
	p.Settle(t)
	merge(t, p.As(mia), survivor, mia)
	p.Settle(t)
	role := p.Record(t, p.Actor().Person.String()).Texts("roles")[0]
	p.CommitEdit(t, duplicate, apptest.Fields{"op": "add", "field": "roles", "value": role})
	p.Set(t, duplicate, "phone", "123")
	expect(t, p, mia, "phone", "123") // late edits are carried over in order
	expect(t, p, mia, "roles", "service-manager")
}

func TestImportedMembershipsFollowOnlyAnAdministratorsMerge(t *testing.T) {
	p := apptest.New(t)
	admin := p.Actor().Person.String()
	mia, ben := create(t, p, "person", "Mia", "roles", []string{"service-manager"}), create(t, p, "person", "Ben")
	hr := create(t, p, "team", "HR", "members", []string{admin})
	p.CreateIncident(t, apptest.Fields{"caller": admin, "restricted_to": hr})
	waittest.True(t, "a confidential team", func() bool { return p.Record(t, hr).Shown("holds_restricted").AsFlag() })
	merge(t, p.As(mia), create(t, p, "person", "Nora"), mia)
	merge(t, p, create(t, p, "person", "Otto"), ben)
	p.Settle(t)
	done := p.ImportTable(t, "person", "Name,Team,Roles\nNora,HR,technician\nOtto,HR,\n", imports.ImportCorrections{})
	apptest.AssertContains(t, fmt.Sprint(done.Plan.Warnings), "merged_person Team 1 2 Mia: HR", "merged_person Roles 1 2 Mia: technician")
	expect(t, p, mia, "roles", "service-manager")
	follow(t, p)
	for id, want := range map[string]bool{mia: false, ben: true} {
		person := p.Record(t, id)
		if got := person.Ref("team").String() == hr || slices.Contains(p.Record(t, hr).Refs("members"), person.ID); got != want {
			t.Errorf("%s is in HR: got %t, want %t", person.Text("title"), got, want)
		}
	}
}
