// Package people holds the rules about people that go beyond their identity, in particular how the accounts of a directory such as LDAP
// are matched to them.
//
// It is the root of the people area. Sub-package rota models on-call rotas, paging computes who is paged for an incident, and notification
// decides who is notified of what. Operations are in service, routes in httpapi, and module registers the area.
package people

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// Entry is one account in a directory.
type Entry struct {
	ID          string            // never changes
	Texts       map[string]string // values by field; an empty one keeps the existing value
	OtherEmails []string
	Superior    string // the id of the manager's entry
	Disabled    bool   // disabled or expired
}

// NameSample is a count of people with the names of the first few.
type NameSample struct {
	Count int      `json:"count"`
	Names []string `json:"names,omitempty" doc:"the first 20"`
}

const maxSampleNames = 20

// add counts a person and keeps their name if it is among the first maxSampleNames.
func (s *NameSample) add(name string) {
	if s.Count++; s.Count <= maxSampleNames {
		s.Names = append(s.Names, name)
	}
}

// DirectoryRun summarises what a directory sync does, or would do in a dry run.
type DirectoryRun struct {
	Read    int        `json:"read"`
	New     NameSample `json:"new"`
	Changed NameSample `json:"changed"`
	Leavers NameSample `json:"leavers"`
	Applied bool       `json:"applied"`

	Conflicts *NameSample `json:"conflicts,omitempty" doc:"accounts that share an address or a login with another account or person"`
	Groups    *GroupRun   `json:"groups,omitempty" doc:"present if groups are mapped to roles or teams, or were until this run"`
}

// Update holds the field values to write to one person.
type Update struct {
	ID     record.ID
	Fields map[string]record.Value
}

// DirectoryID returns the value that links a person to a directory entry.
func DirectoryID(directory record.ID, entry string) string { return directory.String() + "/" + entry }

// PlanSync compares a directory's entries with the existing people and returns a summary and the updates that create, change or deactivate
// people. People whose account is gone or disabled are deactivated, while ambiguous accounts are skipped and reported as conflicts. active
// is the number of the directory's people who were active before the sync.
func PlanSync(directory record.ID, entries []Entry, existing []*record.State) (run DirectoryRun, updates []Update, active int) {
	run.Read = len(entries)
	matched, ids, staying := match(directory, entries, existing), map[string]record.ID{}, map[record.ID]bool{}
	if matched.conflicts.Count > 0 {
		run.Conflicts = &matched.conflicts
	}
	for _, entry := range entries {
		if person := matched.people[entry.ID]; person != nil {
			ids[entry.ID] = person.ID
		} else if !entry.Disabled && !matched.skipped[entry.ID] {
			ids[entry.ID] = uuid.NewSHA1(directory, []byte(entry.ID))
		}
	}
	for _, entry := range entries {
		if matched.skipped[entry.ID] {
			continue
		}
		person, entry := matched.people[entry.ID], matched.withoutShared(entry)
		staying[ids[entry.ID]] = !entry.Disabled
		update := entry.update(directory, ids, person)
		switch {
		case entry.Disabled || len(update.Fields) == 0:
			continue
		case person == nil:
			run.New.add(entry.Texts[identity.FieldTitle])
		default:
			run.Changed.add(entry.Texts[identity.FieldTitle])
		}
		updates = append(updates, update)
	}
	for _, person := range existing {
		stays, listed := staying[person.ID]
		if !identity.IsActive(person) || !listed && !strings.HasPrefix(person.Text(identity.FieldDirectoryID), directory.String()) {
			continue
		}
		if active++; !stays && !matched.contested[person.ID] {
			run.Leavers.add(person.Text(identity.FieldTitle))
			updates = append(updates, Update{ID: person.ID, Fields: map[string]record.Value{identity.FieldActive: record.Flag(false)}})
		}
	}
	return run, updates, active
}

// update returns the fields in which the directory entry differs from a person, who may be nil. It never clears a field or removes one of
// the person's other email addresses, and a person who was deactivated manually stays inactive. ids maps the directory's entry ids to
// person records.
func (e *Entry) update(directory record.ID, ids map[string]record.ID, person *record.State) Update {
	person = cmp.Or(person, &record.State{})
	u := Update{
		ID: ids[e.ID],
		Fields: map[string]record.Value{
			identity.FieldDirectoryID: record.Text(DirectoryID(directory, e.ID)), identity.FieldSuperior: record.Ref(ids[e.Superior]),
		},
	}
	if person.Origin(identity.FieldActive).Author == (record.ID{}) {
		u.Fields[identity.FieldActive] = record.Flag(true)
	}
	for field, text := range e.Texts {
		u.Fields[field] = record.Text(text)
	}
	maps.DeleteFunc(u.Fields, func(field string, value record.Value) bool {
		return len(value) == 0 || value.Equal(person.Shown(field))
	})
	others := identity.OtherEmails(person)
	for _, email := range e.OtherEmails {
		if !slices.Contains(others, email) {
			others = append(others, email)
			u.Fields[identity.FieldOtherEmails] = record.Text(strings.Join(others, ", "))
		}
	}
	return u
}
