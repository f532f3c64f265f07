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

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// Entry is one account in a directory.
type Entry struct {
	ID          string            // never changes
	Texts       map[string]string // values by field; an empty one keeps the existing value
	OtherEmails []string
	Office      string // names the site if the value in Texts does not
	Superior    string // the id of the manager's entry
	Disabled    bool   // disabled or expired
	// ClearsEmpty makes an empty value in one of clearableFields remove the value that a sync has written.
	ClearsEmpty bool
}

// clearableFields are the fields that an account may lose. Those that identify a person are always kept.
var clearableFields = []string{
	identity.FieldSuperior, identity.FieldDepartment, identity.FieldPhone, identity.FieldJobTitle, identity.FieldEmployeeNumber,
	identity.FieldCompany,
}

// Listing is everything that one run reads from a directory.
type Listing struct {
	Entries       []Entry
	Excluded      int                 // the number of accounts that the connection's settings leave out
	Members       map[string][]string // the entry ids in each requested group, including those in nested groups
	MissingGroups []string            // the requested names that identify no group, or several
}

// NameSample is a count of people or devices with the names of the first ones.
type NameSample struct {
	Count int      `json:"count"`
	Names []string `json:"names,omitempty" doc:"up to the first 500"`
	bytes int
}

// These limits keep the summary of a run within one edit.
const (
	maxSampleNames = 500
	maxSampleBytes = 16 << 10
	maxReasons     = 20
)

// Add counts a person or device, and keeps the name unless the sample is full.
func (s *NameSample) Add(name string) {
	s.bytes += len(name)
	if s.Count++; s.Count <= maxSampleNames && s.bytes <= maxSampleBytes {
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
	Excluded  int         `json:"excluded,omitempty" doc:"guests, and accounts outside the chosen group or organisational unit"`
	Devices   *DeviceRun  `json:"devices,omitempty" doc:"present if managed devices were read"`

	ChangedFields [][]string `json:"changedFields,omitempty" doc:"for each name in changed, the fields that differ"`

	Held       *NameSample `json:"held,omitempty" doc:"people with changes that wait until an administrator confirms the directory"`
	HeldFields [][]string  `json:"heldFields,omitempty" doc:"for each name in held, the fields that are left unchanged"`
}

// AddHeld counts a change of a person's fields that the directory may not make. It does nothing without fields.
func (r *DirectoryRun) AddHeld(name string, fields ...string) {
	if len(fields) == 0 {
		return
	}
	r.Held = cmp.Or(r.Held, &NameSample{})
	if r.Held.Add(name); len(r.HeldFields) < len(r.Held.Names) {
		r.HeldFields = append(r.HeldFields, fields)
	}
}

// addChanged counts an existing person whom an update changes.
func (r *DirectoryRun) addChanged(name string, person *record.State, update Update) {
	if r.Changed.Add(name); len(r.ChangedFields) < len(r.Changed.Names) {
		isImplied := func(field string) bool { return field == identity.FieldActive && identity.IsActive(person) }
		r.ChangedFields = append(r.ChangedFields, slices.DeleteFunc(slices.Sorted(maps.Keys(update.Fields)), isImplied))
	}
}

// DeviceRun summarises what a directory's managed devices change among the assets, or would change in a dry run.
type DeviceRun struct {
	Read     int         `json:"read"`
	New      NameSample  `json:"new"`
	Changed  NameSample  `json:"changed"`
	Rejected NameSample  `json:"rejected"`
	Reasons  []i18n.Text `json:"reasons,omitempty" doc:"one for each name in rejected"`
	// EncodedReasons keeps the reasons translatable while the run is stored.
	EncodedReasons []string `json:"encodedReasons,omitempty" hidden:"true"`
}

// Reject counts a device that cannot be imported.
func (r *DeviceRun) Reject(name string, reason i18n.Text) {
	if r.Rejected.Count++; r.Rejected.Count <= maxReasons {
		r.Rejected.Names = append(r.Rejected.Names, name)
		r.EncodedReasons = append(r.EncodedReasons, reason.Encode())
	}
}

// DecodeReasons prepares a stored run for a reader.
func (r *DeviceRun) DecodeReasons() {
	for _, encoded := range r.EncodedReasons {
		r.Reasons = append(r.Reasons, i18n.Decode(encoded, ""))
	}
	r.EncodedReasons = nil
}

// Update holds the field values to write to one person.
type Update struct {
	ID     record.ID
	Fields map[string]record.Value
}

// DirectoryID returns the value that links a person to a directory entry.
func DirectoryID(directory record.ID, entry string) string { return directory.String() + "/" + entry }

// DirectoryOf returns the id of the directory to which a person is linked, or the zero id.
func DirectoryOf(person *record.State) record.ID {
	directory, _, _ := strings.Cut(person.Text(identity.FieldDirectoryID), "/")
	if id, err := uuid.Parse(directory); err == nil {
		return id
	}
	return record.ID{}
}

// newPersonID returns the id of the person whom a directory creates for an entry.
func newPersonID(directory record.ID, entry string) record.ID {
	return uuid.NewSHA1(directory, []byte(entry))
}

// Unlinked returns a copy of a person without their link to a directory, so that PlanSync may match them to an account of another one.
func Unlinked(person *record.State) *record.State {
	unlinked := *person
	unlinked.Fields = maps.Clone(person.Fields)
	delete(unlinked.Fields, identity.FieldDirectoryID)
	return &unlinked
}

// Limits say what a sync may not do. The zero value allows everything.
type Limits struct {
	// MayLink reports whether an account may be linked to the existing person who has its address or login.
	MayLink func(Entry, *record.State) bool
	// HeldFields returns the fields of an update that are held back.
	HeldFields func(Update) []string
}

// PlanSync compares a directory's entries with the existing people and returns a summary and the updates that create, change or deactivate
// people. People whose account is gone or disabled are deactivated, while ambiguous accounts are skipped and reported as conflicts. active
// is the number of the directory's people who were active before the sync.
func PlanSync(
	directory record.ID, entries []Entry, existing []*record.State, limits Limits,
) (run DirectoryRun, updates []Update, active int) {
	remains := func(name string, update Update) bool {
		if limits.HeldFields != nil {
			held := limits.HeldFields(update)
			for _, field := range held { // whoever confirms the directory must see where an account would go
				if value := update.Fields[field].AsText(); value != "" && field != identity.FieldDirectoryID {
					name += " → " + value
				}
			}
			run.AddHeld(name, held...)
			maps.DeleteFunc(update.Fields, func(field string, _ record.Value) bool { return slices.Contains(held, field) })
		}
		return len(update.Fields) > 0
	}
	run.Read = len(entries)
	matched, ids, staying := match(directory, entries, existing, limits.MayLink), map[string]record.ID{}, map[record.ID]bool{}
	if matched.conflicts.Count > 0 {
		run.Conflicts = &matched.conflicts
	}
	for _, entry := range entries {
		if person := matched.people[entry.ID]; person != nil {
			ids[entry.ID] = person.ID
		} else if !entry.Disabled && !matched.skipped[entry.ID] {
			ids[entry.ID] = newPersonID(directory, entry.ID)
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
		case entry.Disabled || len(update.Fields) == 0 || !remains(entry.Texts[identity.FieldTitle], update):
			continue
		case person == nil:
			run.New.Add(entry.Texts[identity.FieldTitle])
		default:
			run.addChanged(entry.Texts[identity.FieldTitle], person, update)
		}
		updates = append(updates, update)
	}
	for _, person := range existing {
		stays, listed := staying[person.ID]
		if !identity.IsActive(person) || !listed && !strings.HasPrefix(person.Text(identity.FieldDirectoryID), directory.String()) {
			continue
		}
		leaving := Update{ID: person.ID, Fields: map[string]record.Value{identity.FieldActive: record.Flag(false)}}
		if active++; !stays && !matched.contested[person.ID] && remains(person.Text(identity.FieldTitle), leaving) {
			run.Leavers.Add(person.Text(identity.FieldTitle))
			updates = append(updates, leaving)
		}
	}
	return run, updates, active
}

// update returns the fields in which the directory entry differs from a person, who may be nil. It never removes one of the person's other
// email addresses, and a person who was deactivated manually stays inactive. ids maps the directory's entry ids to person records.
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
		// Every directory clears a mobile number, because pages would otherwise go to the number's next owner.
		isClearable := field == identity.FieldMobilePhone || e.ClearsEmpty && slices.Contains(clearableFields, field)
		mayClear := isClearable && person.Origin(field).Author == (record.ID{})
		return len(value) == 0 && !mayClear || value.Equal(person.Shown(field))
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
