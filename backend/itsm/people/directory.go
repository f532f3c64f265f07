// Package people holds the rules about people that go beyond their identity, starting with how a directory such as LDAP is matched to them.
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

// Entry is what a directory says of a person.
type Entry struct {
	ID          string            // never changes
	Texts       map[string]string // by field; an empty one leaves what is here
	OtherEmails []string
	Superior    string // the id of their entry
	Off         bool   // disabled or expired
}

// Some are people of whom only the first are named.
type Some struct {
	Count int      `json:"count"`
	Names []string `json:"names,omitempty" doc:"the first 20"`
}

const namedMax = 20

func (s *Some) add(name string) {
	if s.Count++; s.Count <= namedMax {
		s.Names = append(s.Names, name)
	}
}

// DirectoryRun is what taking over a directory does, or would do.
type DirectoryRun struct {
	Read    int  `json:"read"`
	New     Some `json:"new"`
	Changed Some `json:"changed"`
	Leavers Some `json:"leavers"`
	Applied bool `json:"applied"`

	Conflicts *Some `json:"conflicts,omitempty" doc:"accounts that share an address or a login with another account or person"`
}

// Update is what one person's record is to say.
type Update struct {
	ID     record.ID
	Fields map[string]record.Value
}

// DirectoryID gives what a person keeps of their entry.
func DirectoryID(directory record.ID, entry string) string { return directory.String() + "/" + entry }

// Compare holds a directory against all people here. Who came from it and is gone or switched off becomes inactive; working is how many of its people are not yet.
func Compare(directory record.ID, entries []Entry, here []*record.State) (run DirectoryRun, updates []Update, working int) {
	run.Read = len(entries)
	matched, ids, staying := match(directory, entries, here), map[string]record.ID{}, map[record.ID]bool{}
	if matched.conflicts.Count > 0 {
		run.Conflicts = &matched.conflicts
	}
	for _, entry := range entries {
		if person := matched.people[entry.ID]; person != nil {
			ids[entry.ID] = person.ID
		} else if !entry.Off && !matched.skipped[entry.ID] {
			ids[entry.ID] = uuid.NewSHA1(directory, []byte(entry.ID))
		}
	}
	for _, entry := range entries {
		if matched.skipped[entry.ID] {
			continue
		}
		person, entry := matched.people[entry.ID], matched.withoutShared(entry)
		staying[ids[entry.ID]] = !entry.Off
		update := entry.update(directory, ids, person)
		switch {
		case entry.Off || len(update.Fields) == 0:
			continue
		case person == nil:
			run.New.add(entry.Texts[identity.FieldTitle])
		default:
			run.Changed.add(entry.Texts[identity.FieldTitle])
		}
		updates = append(updates, update)
	}
	for _, person := range here {
		stays, listed := staying[person.ID]
		if !identity.Works(person) || !listed && !strings.HasPrefix(person.Text(identity.FieldDirectoryID), directory.String()) {
			continue
		}
		if working++; !stays && !matched.contested[person.ID] {
			run.Leavers.add(person.Text(identity.FieldTitle))
			updates = append(updates, Update{ID: person.ID, Fields: map[string]record.Value{identity.FieldActive: record.Flag(false)}})
		}
	}
	return run, updates, working
}

// update gives what differs from a person, who may be nil. Whom somebody here made inactive stays so.
func (e *Entry) update(directory record.ID, ids map[string]record.ID, person *record.State) Update {
	person = cmp.Or(person, &record.State{})
	u := Update{ID: ids[e.ID], Fields: map[string]record.Value{identity.FieldDirectoryID: record.Text(DirectoryID(directory, e.ID)), identity.FieldSuperior: record.Ref(ids[e.Superior])}}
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
