package exchange

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
)

// Directory finds the records that are here already by what people write for them: names, logins, e-mail addresses, codes and numbers. It knows those of the
// instant at which they were read, and belongs to one import.
type Directory struct {
	each    func(yield func(*record.State) error) error
	learned map[string]bool // kinds whose records were read on demand
	named   map[alias][]Known
	alike   map[string][]Known    // people by their names without accents
	last    map[series]int64      // the highest number that records have
	numbers map[string][]numbered // read on demand
	left    *Directory            // people who are archived
}

// Known is a record that a name stands for.
type Known struct {
	ID    record.ID
	Title string
	Code  string // of a site
	// Address and Login are those of a person.
	Address, Login string
}

type alias struct{ kind, name string }

// aliases are the fields that name a record, by kind.
var aliases = map[string][]string{
	identity.Person:   {identity.FieldTitle, identity.FieldLogin, identity.FieldEmail},
	identity.Team:     {identity.FieldTitle},
	identity.Site:     {identity.FieldTitle, identity.FieldCode},
	identity.Location: {identity.FieldTitle},
	ticket.Category:   {identity.FieldTitle},
	catalog.Service:   {catalog.FieldTitle},
}

// NewDirectory reads the names of all people, teams, sites, services, categories and locations that are not archived.
func NewDirectory(ctx context.Context, from Walker) (*Directory, error) {
	d := &Directory{
		each:    func(yield func(*record.State) error) error { return from.EachView(ctx, yield) },
		learned: map[string]bool{}, named: map[alias][]Known{}, alike: map[string][]Known{}, last: map[series]int64{},
	}
	d.left = &Directory{named: map[alias][]Known{}, alike: map[string][]Known{}}
	err := d.each(func(state *record.State) error {
		d.count(state)
		fields, ok := aliases[state.Kind]
		if !ok || state.Archived && state.Kind != identity.Person {
			return nil
		}
		into := d
		if state.Archived {
			into = d.left
		}
		known := Known{ID: state.ID, Title: state.Shown(identity.FieldTitle).AsText()}
		if state.Kind == identity.Site {
			known.Code = state.Shown(identity.FieldCode).AsText()
		}
		if state.Kind == identity.Person {
			known.Address, known.Login = state.Shown(identity.FieldEmail).AsText(), state.Shown(identity.FieldLogin).AsText()
			if name := plainName(unaccented(known.Title)); name != "" {
				into.alike[name] = append(into.alike[name], known)
			}
		}
		for _, field := range fields {
			into.add(alias{state.Kind, plainName(state.Shown(field).AsText())}, known)
		}
		return nil
	})
	return d, err
}

// holder is the alias of a value that only one record of a kind has: a number, or a unique field.
func holder(kind, field, value string) alias { return alias{kind + "." + field, plainName(value)} }

// Learn has the directory know the records of a kind by their numbers, titles, and what only one of them may have. Most tables name records of few kinds, so
// these are read when one does.
func (d *Directory) Learn(kind *record.Kind) error {
	if d.learned[kind.Name] {
		return nil
	}
	d.learned[kind.Name] = true
	return d.each(func(state *record.State) error {
		if state.Kind != kind.Name {
			return nil
		}
		known := Known{ID: state.ID, Title: state.Shown(kind.Title).AsText()}
		for _, field := range kind.Fields {
			if field.Rule == record.RuleUnique || field.Rule == record.RuleNumber {
				d.add(holder(kind.Name, field.Name, wordOf(state.Shown(field.Name))), known)
			}
		}
		if aliases[kind.Name] == nil && !state.Archived {
			for _, name := range numbersOf(state, kind.Title) {
				d.add(alias{kind.Name, plainName(name)}, known)
			}
		}
		return nil
	})
}

// TitleOf gives the title of the record of a kind that has a value in its title or in a unique field, or "".
func (d *Directory) TitleOf(kind *record.Kind, field, value string) (string, error) {
	if err := d.Learn(kind); err != nil {
		return "", err
	}
	found := d.named[holder(kind.Name, field, value)]
	if field == kind.Title {
		found = d.Match(kind.Name, value)
	}
	if len(found) == 0 {
		return "", nil
	}
	return found[0].Title, nil
}

// numbersOf gives what a record is called: its title, its number, and those that it had before and elsewhere.
func numbersOf(state *record.State, title string) []string {
	names := []string{state.Shown(title).AsText(), state.Shown(record.FieldNumber).AsText(), state.Shown(trait.FieldSourceNumber).AsText()}
	for _, former := range state.Fields[record.FieldFormerNumbers].Elements {
		names = append(names, former.Value.AsText())
	}
	return names
}

// wordOf gives a text or a whole number as people write it.
func wordOf(value record.Value) string {
	if text := value.AsText(); text != "" || len(value) == 0 {
		return text
	}
	return strconv.FormatInt(value.AsInteger(), 10)
}

func (d *Directory) add(a alias, known Known) {
	if a.name != "" && !slices.Contains(d.named[a], known) {
		d.named[a] = append(d.named[a], known)
	}
}

// Match gives every record of the kind that the name stands for, however it is spelled. Of several spellings that are here the very same one is meant.
func (d *Directory) Match(kind, name string) []Known {
	found := d.named[alias{kind, plainName(name)}]
	var same []Known
	for _, known := range found {
		if known.Title == name {
			same = append(same, known)
		}
	}
	if len(same) == 1 {
		return same
	}
	return found
}

// Person gives those whom a login, an address and a name stand for, of which each may be empty. Where nobody has the login or the address, it is whoever is
// called so and has no other one; accents make a difference only where somebody is called so with them.
func (d *Directory) Person(name, address, login string) []Known {
	for _, own := range []string{address, login} {
		if found := d.Match(identity.Person, own); own != "" && len(found) > 0 {
			return found
		}
	}
	called := d.Match(identity.Person, name)
	if len(called) == 0 {
		called = d.alike[plainName(unaccented(name))]
	}
	if len(called) == 0 && strings.ContainsAny(name, "?\uFFFD") {
		called = d.worn(name)
	}
	isOther := func(k Known) bool { return address != "" && k.Address != "" || login != "" && k.Login != "" }
	return slices.DeleteFunc(slices.Clone(called), isOther)
}

// worn gives whoever is called as a name that lost characters on its way through a code page.
func (d *Directory) worn(name string) []Known {
	var called []Known
	for _, alike := range d.alike {
		for _, known := range alike {
			if isWorn(name, known.Title) {
				called = append(called, known)
			}
		}
	}
	return called
}

// IsSameName reports whether two names are spellings of one.
func IsSameName(a, b string) bool { return plainName(a) == plainName(b) }

// AnyOf gives what reports whether a name is a spelling of one of some.
func AnyOf(names []string) func(name string) bool {
	wanted := map[string]bool{}
	for _, name := range names {
		wanted[plainName(name)] = name != ""
	}
	return func(name string) bool { return wanted[plainName(name)] }
}

// plainName gives a name without what people change when they type it again: capitals, spaces, the form of an apostrophe, a full stop at its end, whether an
// accent is part of its letter, and how wide letters are.
func plainName(name string) string {
	plain := strings.ToLower(norm.NFKC.String(strings.ReplaceAll(name, "’", "'")))
	return strings.TrimRight(strings.Join(strings.Fields(plain), " "), ". ")
}
