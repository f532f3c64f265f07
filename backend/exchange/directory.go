package exchange

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/match"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
)

// Directory is an index of existing records by the text that people write for them: names, logins, e-mail addresses, codes and numbers.
// It is a snapshot of the time it was read and serves a single import.
type Directory struct {
	// HasNumberGaps says that a recovery makes the sequences skip numbers, so that those of new records cannot be predicted.
	HasNumberGaps bool
	// MayReserveNumbers allows placeholders for the numbers that an export lacks, so that the records after them keep theirs.
	MayReserveNumbers bool

	each             func(yield func(*record.State) error) error
	indexedKinds     map[string]bool // kinds that IndexKind has read
	byName           map[nameKey][]DirectoryEntry
	byUnaccentedName map[string][]DirectoryEntry // people by their names without accents
	lastNumbers      map[numberSeries]int64      // the highest record number in each series
	numbers          map[string][]linkTarget     // all record numbers; read on demand
	archived         *Directory                  // archived people
	imported         importedRecords
	undone           undoneRows
}

// DirectoryEntry is an existing record that a name refers to.
type DirectoryEntry struct {
	ID    record.ID
	Title string
	Code  string // of a site
	// Address and Login are those of a person.
	Address, Login string

	employeeNumber string
	isArchived     bool
	duplicate      record.ID // the merged record whose name this is, if any
	// takesNoMemberships is set if somebody other than an administrator made one of the merges that lead from duplicate to ID.
	takesNoMemberships bool
}

type nameKey struct{ kind, name string }

// nameFields lists, by kind, the fields by which a file can refer to a record.
var nameFields = map[string][]string{
	identity.Person:   {identity.FieldTitle, identity.FieldLogin, identity.FieldEmail},
	identity.Team:     {identity.FieldTitle},
	identity.Site:     {identity.FieldTitle, identity.FieldCode},
	identity.Location: {identity.FieldTitle},
	ticket.Category:   {identity.FieldTitle},
	catalog.Service:   {catalog.FieldTitle},
}

// NewDirectory indexes the names of people, teams, sites, services, categories and locations. Of archived records it indexes only
// people, separately, and the names of merged duplicates.
func NewDirectory(ctx context.Context, from Walker) (*Directory, error) {
	d := &Directory{
		each:         func(yield func(*record.State) error) error { return from.EachView(ctx, yield) },
		indexedKinds: map[string]bool{}, byName: map[nameKey][]DirectoryEntry{}, byUnaccentedName: map[string][]DirectoryEntry{},
		lastNumbers: map[numberSeries]int64{}, imported: newImportedRecords(),
	}
	d.archived = &Directory{byName: map[nameKey][]DirectoryEntry{}, byUnaccentedName: map[string][]DirectoryEntry{}}
	merged := newMergedNames()
	d.omitUndone()
	err := d.each(func(state *record.State) error {
		d.noteNumber(state)
		d.imported.note(state)
		fields, ok := nameFields[state.Kind]
		for _, field := range fields {
			merged.noteNames(state, state.Text(field))
		}
		if !ok || state.Archived && state.Kind != identity.Person {
			return nil
		}
		into := d
		if state.Archived {
			into = d.archived
		}
		entry := DirectoryEntry{ID: state.ID, Title: state.Shown(identity.FieldTitle).AsText(), isArchived: state.Archived}
		if state.Kind == identity.Site {
			entry.Code = state.Shown(identity.FieldCode).AsText()
		}
		if state.Kind == identity.Person {
			entry.Address, entry.Login = state.Shown(identity.FieldEmail).AsText(), state.Shown(identity.FieldLogin).AsText()
			entry.employeeNumber = state.Text(identity.FieldEmployeeNumber)
			if entry.employeeNumber != "" {
				into.add(employeeKey(entry.employeeNumber), entry)
			}
			if phone := uniqueKey(identity.Person, identity.FieldPhone, state.Text(identity.FieldPhone)); len(into.byName[phone]) < 2 {
				into.add(phone, entry) // Two entries show that a number is shared.
			}
			for _, address := range identity.OtherEmails(state) {
				into.add(uniqueKey(identity.Person, identity.FieldOtherEmails, address), entry)
			}
			for _, address := range identity.FormerEmails(state) {
				into.add(uniqueKey(identity.Person, identity.FieldFormerEmails, address), entry)
			}
			if name := unaccentedName(givenNameFirst(entry.Title)); name != "" && entry.Title != record.Removed {
				into.byUnaccentedName[name] = append(into.byUnaccentedName[name], entry)
			}
		}
		for _, field := range fields {
			into.add(nameKey{state.Kind, normaliseName(state.Shown(field).AsText())}, entry)
		}
		merged.noteEntry(state, entry)
		return nil
	})
	merged.addTo(d)
	for former, name := range renamedStarterRecords {
		if key := (nameKey{former.kind, normaliseName(former.name)}); len(d.byName[key]) == 0 {
			for _, entry := range d.byName[nameKey{former.kind, normaliseName(name)}] {
				d.add(key, entry)
			}
		}
	}
	return d, err
}

// renamedStarterRecords maps the names that starter records had in earlier releases, and so have in older exports, to their current ones.
// A record that really has the former name takes precedence.
var renamedStarterRecords = map[nameKey]string{
	{catalog.Service, "E-mail and calendar (Microsoft Exchange)"}: "Email and calendar (Microsoft Exchange)",
	{catalog.Service, "Gemeinsam arbeiten (Google Workspace)"}:    "Zusammenarbeit (Google Workspace)",
	{catalog.Service, "Zugang von unterwegs (VPN)"}:               "Fernzugriff (VPN)",
	{identity.Team, "Arbeitsplatz und Mail"}:                      "Arbeitsplatz und E-Mail",
	{identity.Team, "Netz und Sicherheit"}:                        "Netzwerk und Sicherheit",
}

// uniqueKey returns the index key of a value that only one record of a kind can have: its number or a unique field.
func uniqueKey(kind, field, value string) nameKey {
	return nameKey{kind + "." + field, normaliseName(value)}
}

// discardedKey returns the index key of a unique value that lost in a merge.
func discardedKey(kind, field, value string) nameKey {
	return uniqueKey(kind, succession.FieldDiscarded+"."+field, value)
}

// IndexKind adds the records of a kind to the directory by number, title and unique fields. Archived records are not indexed by title, so
// Match does not find them. Most tables refer to few kinds, so each is read on first use.
func (d *Directory) IndexKind(kind *record.Kind) error {
	if d.indexedKinds[kind.Name] {
		return nil
	}
	d.indexedKinds[kind.Name] = true
	merged := newMergedNames()
	defer merged.addTo(d)
	return d.each(func(state *record.State) error {
		if state.Kind != kind.Name {
			return nil
		}
		entry := DirectoryEntry{ID: state.ID, Title: state.Shown(kind.Title).AsText()}
		for _, field := range kind.Fields {
			if field.Rule == record.RuleUnique || field.Rule == record.RuleNumber {
				d.add(uniqueKey(kind.Name, field.Name, valueText(state.Shown(field.Name))), entry)
				for _, text := range succession.Discarded(state, field.Name) {
					d.add(discardedKey(kind.Name, field.Name, text), entry)
				}
			}
		}
		if nameFields[kind.Name] == nil && kind.Has(succession.Mergeable) {
			merged.noteNames(state, titleAndNumbers(state, kind.Title)...)
			merged.noteEntry(state, entry)
		}
		if kind.Name == asset.Asset && !state.Archived {
			d.add(nameKey{match.Host, match.OtherNameKey(entry.Title)}, entry)
		}
		if nameFields[kind.Name] == nil && !state.Archived {
			for _, name := range titleAndNumbers(state, kind.Title) {
				d.add(nameKey{kind.Name, normaliseName(name)}, entry)
			}
		}
		return nil
	})
}

// titleAndNumbers returns a record's title, its number, its number in the source system and its former numbers. title is the name of the
// field that holds the title.
func titleAndNumbers(state *record.State, title string) []string {
	names := []string{state.Shown(title).AsText(), state.Shown(record.FieldNumber).AsText(), state.Shown(trait.FieldSourceNumber).AsText()}
	for _, former := range state.Fields[record.FieldFormerNumbers].Elements {
		names = append(names, former.Value.AsText())
	}
	return names
}

// valueText returns a text or integer value as a string.
func valueText(value record.Value) string {
	if text := value.AsText(); text != "" || len(value) == 0 {
		return text
	}
	return strconv.FormatInt(value.AsInteger(), 10)
}

// add indexes a record under a key, unless the key's name is empty or erased, or the record is already listed there.
func (d *Directory) add(key nameKey, entry DirectoryEntry) {
	if key.name != "" && key.name != record.Removed && !slices.Contains(d.byName[key], entry) {
		d.byName[key] = append(d.byName[key], entry)
	}
}

// Match returns every record of the kind that has the name, ignoring letter case and spacing (see normaliseName). If exactly one has
// the identical title, it returns only that one.
func (d *Directory) Match(kind, name string) []DirectoryEntry {
	found := d.byName[nameKey{kind, normaliseName(name)}]
	var same []DirectoryEntry
	for _, entry := range found {
		if entry.Title == name {
			same = append(same, entry)
		}
	}
	if len(same) == 1 {
		return same
	}
	return found
}

// matchHost returns the assets that have a host's name without its domain or, if name has none, with one.
func (d *Directory) matchHost(name string) []DirectoryEntry {
	return d.byName[nameKey{match.Host, cmp.Or(match.HostKey(name), match.Key(match.Name, name))}]
}

// matchGarbledName returns the people whose name matches one that lost characters in a code page conversion.
func (d *Directory) matchGarbledName(name string) []DirectoryEntry {
	var matches []DirectoryEntry
	for _, alike := range d.byUnaccentedName {
		for _, entry := range alike {
			if isLossyCopy(name, entry.Title) {
				matches = append(matches, entry)
			}
		}
	}
	return matches
}

// IsSameName reports whether two names are equal after normalisation.
func IsSameName(a, b string) bool { return normaliseName(a) == normaliseName(b) }

// normaliseName removes the differences that arise when people retype a name: letter case, spacing, the form of an apostrophe, a
// trailing full stop, Unicode composition and full-width letters.
func normaliseName(name string) string { return match.Normalise(strings.ReplaceAll(name, "’", "'")) }
