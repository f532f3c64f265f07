package people

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

var testDirectory = uuid.NewSHA1(uuid.Nil, []byte("directory"))

func account(login, address string) Entry {
	return Entry{
		ID:    login,
		Texts: map[string]string{identity.FieldTitle: "Account " + login, identity.FieldLogin: login, identity.FieldEmail: address},
	}
}

func disabled(entry Entry) Entry {
	entry.Disabled = true
	return entry
}

// existing is an active person; linkedTo is the id of their account, if any.
func existing(name, login, address, linkedTo string) *record.State {
	texts := map[string]string{identity.FieldTitle: name, identity.FieldLogin: login, identity.FieldEmail: address}
	if linkedTo != "" {
		texts[identity.FieldDirectoryID] = DirectoryID(testDirectory, linkedTo)
	}
	person := &record.State{ID: uuid.NewSHA1(uuid.Nil, []byte(name)), Kind: identity.Person, Fields: map[string]record.Field{}}
	for field, text := range texts {
		person.Fields[field] = record.Field{Values: []record.Held{{Value: record.Text(text)}}}
	}
	return person
}

func TestAccountsThatCouldBeTheSamePersonChangeNothing(t *testing.T) {
	const address = "eva@k.example"
	eva, linkedEva := existing("Eva", "", address, ""), existing("Account eva", "eva", address, "eva")
	two := []Entry{account("eva", address), account("adm", "EVA@k.example")}
	impostor := existing("Mallory", "", "", "")
	impostor.Fields[identity.FieldSignInID] = linkedEva.Fields[identity.FieldDirectoryID]
	founder, caller := existing("account EVA", "", "", ""), existing("Account eva", "", "", "")
	founder.Fields[identity.FieldRoles] = record.Field{Rule: record.RuleSet, Elements: []record.Element{{Value: record.Text("finance")}}}
	for name, c := range map[string]struct {
		entries   []Entry
		here      []*record.State
		want      string
		conflicts int
	}{
		"two accounts and one person":      {two, []*record.State{eva}, "", 1},
		"two accounts and nobody":          {two, nil, "", 1},
		"a disabled third makes no leaver": {append(two, disabled(account("old", address))), []*record.State{eva}, "", 1},
		"the login tells them apart":       {two, []*record.State{existing("Eva", "eva", address, "")}, "Eva is eva", 1},
		"a second account appears later":   {two, []*record.State{linkedEva}, "Account eva stays", 1},
		"the linked one of two is deleted": {two[1:], []*record.State{linkedEva}, "", 1},
		"address and login are two people": {two[:1], []*record.State{eva, existing("Other", "eva", "o@k.example", "")}, "", 1},
		"a disabled account comes second":  {[]Entry{disabled(two[1]), two[0]}, []*record.State{eva}, "Eva is eva", 0},
		"a leaver's address is reused": {
			[]Entry{disabled(two[0]), two[1]}, []*record.State{linkedEva}, "Account eva leaves, new is adm", 0,
		},
		"an agent has only the name":     {two[:1], []*record.State{founder}, "", 1},
		"a requester has only the name":  {two[:1], []*record.State{caller}, "new is eva", 0},
		"a single sign-on id is no link": {two[:1], []*record.State{impostor, linkedEva}, "Account eva stays", 0},
		"the only account is deleted":    {nil, []*record.State{linkedEva}, "Account eva leaves", 0},
	} {
		run, updates, _ := PlanSync(testDirectory, c.entries, c.here, Limits{})
		var got []string
		for _, update := range updates {
			who, what := "new", "stays"
			if at := slices.IndexFunc(c.here, func(p *record.State) bool { return p.ID == update.ID }); at >= 0 {
				who = c.here[at].Text(identity.FieldTitle)
			}
			if _, entry, linked := strings.Cut(update.Fields[identity.FieldDirectoryID].AsText(), "/"); linked {
				what = "is " + entry
			} else if !update.Fields[identity.FieldActive].AsFlag() {
				what = "leaves"
			}
			got = append(got, fmt.Sprint(who, " ", what))
		}
		slices.Sort(got)
		conflicts := 0
		if run.Conflicts != nil {
			conflicts = run.Conflicts.Count
		}
		if strings.Join(got, ", ") != c.want || conflicts != c.conflicts {
			t.Errorf("%s: got %q with conflicts %+v, want %q with %d", name, got, run.Conflicts, c.want, c.conflicts)
		}
	}
}

func TestADirectoryLeavesThePeopleOfAnotherAlone(t *testing.T) {
	other, entry := uuid.NewSHA1(uuid.Nil, []byte("other")), account("eva", "eva@k.example")
	eva, left := existing("Eva", "eva", "eva@k.example", "eva"), existing("Eva", "eva", "eva@k.example", "eva")
	left.Fields[identity.FieldActive] = record.Field{Values: []record.Held{{Value: record.Flag(false)}}}
	moved := existing("Eva", "renamed", "renamed@k.example", "eva")
	moved.ID = newPersonID(other, entry.ID)
	for name, person := range map[string]*record.State{"active": eva, "a leaver": left, "created by this directory": moved} {
		for _, entries := range [][]Entry{nil, {entry}, {disabled(entry)}} {
			if _, updates, _ := PlanSync(other, entries, []*record.State{person}, Limits{}); len(updates) > 0 {
				t.Errorf("%s: %v causes %v", name, entries, updates)
			}
		}
	}
}

func TestOnlyACloudDirectoryClearsValues(t *testing.T) {
	eva, entry := existing("Account eva", "eva", "eva@k.example", "eva"), account("eva", "")
	eva.Fields[identity.FieldSuperior] = record.Field{Values: []record.Held{{Value: record.Ref(newPersonID(testDirectory, "former"))}}}
	eva.Fields[identity.FieldPhone] = record.Field{Values: []record.Held{{Value: record.Text("12")}}}
	entry.Superior, entry.Texts[identity.FieldPhone], entry.Texts[identity.FieldJobTitle] = "not synced", "", ""
	for clears, want := range map[bool][]string{false: nil, true: {identity.FieldPhone, identity.FieldSuperior}} {
		entry.ClearsEmpty = clears
		run, _, _ := PlanSync(testDirectory, []Entry{entry}, []*record.State{eva}, Limits{})
		if slices.Sort(want); !slices.Equal(slices.Concat(run.ChangedFields...), want) {
			t.Errorf("with ClearsEmpty %v, %v change, want %v", clears, run.ChangedFields, want)
		}
	}
}

func TestASampleIsBoundedInNamesAndBytes(t *testing.T) {
	for length, want := range map[int]int{20: 500, 1024: 16} {
		var sample NameSample
		for range 600 {
			sample.Add(strings.Repeat("n", length))
		}
		if sample.Count != 600 || len(sample.Names) != want {
			t.Errorf("%d of %d names of %d bytes are kept, want %d", len(sample.Names), sample.Count, length, want)
		}
	}
}

func TestAConflictNamesAnAddressOnce(t *testing.T) {
	entry := account("eva@k", "eva@k")
	if got := describeConflict([]*Entry{&entry}, nil); got != "Account eva@k (eva@k)" {
		t.Errorf("got %q", got)
	}
}
