package importtest

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
)

// outcomesAfter imports some files and then a last one, and names for each row of that the earlier row whose record it describes. A star
// marks an update. If the last file raises the question about changed rows, the outcomes of both answers are returned.
func outcomesAfter(t *testing.T, mapping exchange.TableMapping, headings string, files ...string) string {
	f, names := newTableFixture(t, nil), map[record.ID]string{}
	read := func(rows, answer string) ([]exchange.Item, bool) {
		mapping.Changed = answer
		items, layout := f.read(t, headings+"\n"+strings.ReplaceAll(rows, "|", "\n"), mapping)
		return items, slices.ContainsFunc(layout.Questions, func(q exchange.Question) bool { return q.About == "changed" })
	}
	var stored []exchange.Item
	for _, rows := range files[:len(files)-1] {
		items, _ := read(rows, "add")
		for _, item := range items {
			if item.IsNew {
				stored, names[item.Record] = append(stored, item), string(rune('A'+len(names)))
			}
		}
		f.startWith(t, stored)
	}
	describe := func(answer string) (text string, isAsked bool) {
		items, isAsked := read(files[len(files)-1], answer)
		for _, item := range items {
			outcome := cmp.Or(names[item.Record], "new")
			if !item.Problem.IsZero() {
				outcome = "rejected"
			} else if item.Skip.IsZero() && !item.IsNew {
				outcome += "*"
			}
			text += " " + outcome
		}
		return text[1:], isAsked
	}
	if outcomes, isAsked := describe(""); !isAsked {
		return outcomes
	}
	updated, _ := describe("update")
	added, _ := describe("add")
	return updated + " or " + added
}

func TestSharesKeepTheirRecordsInAnyOrder(t *testing.T) {
	const north, south, guard = "C-7,Cleaning,North,100", "C-7,Cleaning,South,250", "C-7,Guarding,North,900"
	const all = north + "|" + south + "|" + guard
	mapping := mappingOf("contract", "Name", "title", "Site", "other_details", "Price", "price")
	mapping.Key = "No"
	for _, c := range []struct{ name, first, second, want string }{
		{"unchanged", all, all, "A B C"},
		{"reordered", all, guard + "|" + south + "|" + north, "C B A"},
		{"only one is left", all, south, "B"},
		{"one is added before them", all, "C-7,Cleaning,West,100|" + all, "new A B C"},
		{"a second one is added", north, south + "|" + north, "new A"},
		{"a lone contract changes", north, "C-7,Catering,West,5", "A*"},
		{"one changes", all, "C-7,Cleaning,South,260|" + guard + "|" + north, "B* C A or new C A"},
		{"one changes, and its like is removed", all, "C-7,Cleaning,South,260|" + guard, "rejected C or new C"},
		{"prices are swapped", all, "C-7,Cleaning,South,100|C-7,Cleaning,North,250", "rejected rejected or new new"},
		{"another subject takes the first place", all, "C-7,Catering,North,100|" + south, "rejected B or new B"},
		{"plain numbers", "7,Cleaning,North,1|7,Cleaning,South,2", "7,Cleaning,South,3|7,Cleaning,North,1", "B* A or new A"},
	} {
		if got := outcomesAfter(t, mapping, "No,Name,Site,Price", c.first, c.second); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestRisksAndTicketsWithOneNumberKeepTheirRecords(t *testing.T) {
	for _, c := range [][4]string{
		{"risk", "R-1,Fire,North|R-1,Fire,South", "R-1,Fire,South|R-1,Fire,North", "B A"},
		{"risk", "R-1,Fire,North|R-1,Fire,South", "R-1,Fire,South", "B"},
		{"incident", "T-1,Jam,North|T-1,VPN fails,South", "T-1,VPN fails,South|T-1,Jam,North", "B A"},
		{"incident", "T-1,Jam,North|T-1,VPN fails,South", "T-1,No sound,West|T-1,VPN fails,South", "A* B or new B"},
	} {
		mapping := mappingOf(c[0], "Name", "title", "Site", "other_details")
		mapping.Key = "No"
		if got := outcomesAfter(t, mapping, "No,Name,Site", c[1], c[2]); got != c[3] {
			t.Errorf("%v: got %s", c, got)
		}
	}
}

func TestARowIsTheRecordWithItsKeyOrRaisesAQuestion(t *testing.T) {
	mapping := mappingOf("incident", "Name", "title", "Created", "created_at", "Room", "location")
	mapping.Key = "No"
	const list, other = "1,Jam,,|2,Hum,,", "1,Fan,,|2,Lamp,,|3,Desk,,"
	for name, c := range map[string][]string{
		"a code and a new title":           {"T-1,Jam,,", "T-1,Fan,,", "A*"},
		"a code and a new date":            {"T-1,Jam,2026-01-05,", "T-1,Jam,2026-05-01,Hall", "A*"},
		"a code, a new title and date":     {"T-1,Jam,2026-01-05,", "T-1,Jam again,2026-05-01,", "A* or new"},
		"a plain number and its title":     {list, "1,Jam,,Hall|3,Fan,,", "A* new"},
		"a plain number and its minute":    {"1,Jam,2026-01-05 09:10,", "1,Fan,2026-01-05 09:10,", "A*"},
		"a plain number and only its day":  {"1,Jam,2026-01-05,", "1,Jam again,2026-01-05,", "A* or new"},
		"a plain number and a new title":   {list, "1,Jam,,|2,Loud hum,,", "A B* or A new"},
		"the same task in another month":   {"1,Backup,2026-01-05,", "1,Backup,2026-02-05,Hall", "A* or new"},
		"the second of two lists":          {list, other, other, "C D E"},
		"two lists of one day":             {"1,Jam,2026-01-05,", "1,Fan,2026-01-05,", "1,Fan,2026-01-05,Hall", "B*"},
		"a new title in one of two lists":  {list, other, "1,Jam,,|2,Loud hum,,", "A rejected or A new"},
		"a number that the other list has": {list, other, list + "|3,Mouse,,", "A B rejected or A B new"},
		"a repetition beside another list": {"T-1,Jam,2026-01-05,", "T-1,Fan,2026-08-05,", "T-1,Jam,2026-01-05,|T-1,Jam again,,", "A A"},
		"a word for a number":              {"Phone,Reset,2026-01-05,", "Phone,Reset,2026-02-05,", "new"},
		"no key, unchanged":                {",Jam,,Hall|,Hum,,", ",Hum,,|,Jam,,Hall", "B A"},
		"no key, written differently":      {",Jam,2026-01-05,Hall", ",Jam,5 Jan 2026,Hall", "A"},
		"no key, another value":            {",Jam,,Hall", ",Jam,,Lab", "A* or new"},
		"no key, another date":             {",Jam,2026-01-05,Hall", ",Jam,2026-02-05,Hall", "new"},
		"no key, beside its unchanged row": {",Jam,,Hall", ",Jam,,Lab|,Jam,,Hall", "new A"},
		"no key, two of one title":         {",Jam,,Hall|,Jam,,Lab", ",Jam,,Yard", "rejected or new"},
	} {
		if got, want := outcomesAfter(t, mapping, "No,Name,Created,Room", c[:len(c)-1]...), c[len(c)-1]; got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestAFileFindsItsRecordsWithAndWithoutItsKey(t *testing.T) {
	const file = "No,Name\nT-1,Jam\nT-2,Hum\n"
	for _, keys := range [][2]string{{"No", ""}, {"", "No"}} {
		f, mapping := newTableFixture(t, nil), mappingOf("incident", "Name", "title")
		mapping.Key = keys[0]
		first, _ := f.read(t, file, mapping)
		f.startWith(t, first)
		mapping.Key = keys[1]
		again, _ := f.read(t, file, mapping)
		if !slices.EqualFunc(first, again, func(a, b exchange.Item) bool { return a.Record == b.Record && !b.IsNew }) {
			t.Errorf("with the keys %q, the second import gives %+v", keys, again)
		}
	}
}

func TestEqualRowsAreSuggestedAsTheyWereImported(t *testing.T) {
	const file = "Name\nCable\nCable\n"
	for _, answer := range []string{"one", "each"} {
		f, mapping := newTableFixture(t, nil), mappingOf("incident", "Name", "title")
		mapping.Equal = answer
		first, _ := f.read(t, file, mapping)
		f.startWith(t, first)
		mapping.Equal = ""
		if _, layout := f.read(t, file, mapping); layout.Mapping.Equal != answer {
			t.Errorf("after %s, the suggestion is %s", answer, layout.Mapping.Equal)
		}
	}
}

// Devices that run different releases may import one file, so these keys must never change.
func TestRowsDeriveTheIDsOfEarlierReleases(t *testing.T) {
	mapping := mappingOf("incident", "Name", "title", "Created", "created_at")
	mapping.Key = "No"
	const rows = "T-1,Jam,\nT-1,VPN fails,\n7,Fan,\n8,Hum,2026-01-05 09:10\n,Lamp,\n"
	items, _ := newTableFixture(t, nil).read(t, "No,Name,Created\n"+rows, mapping)
	for i, key := range []string{"T-1", "T-1\x1f\x1fvpn fails", "7\x1fFan", "8\x1f2026-01-05T09:10", "\x1fLamp\x1f"} {
		if items[i].Record != uuid.NewSHA1(uuid.NameSpaceURL, []byte("holdfast:import:"+string(space)+":row:incident:"+key)) {
			t.Errorf("the id of %s does not derive from %q", items[i].Title, key)
		}
	}
}

func TestARepeatedContractNumberIsStillTheKey(t *testing.T) {
	wantProposals(t, [][3]string{{
		"contracts.csv", "Contract Number,Title,Supplier\nC-1,Network,Acme\nC-1,Firewall,Acme\nC-2,Printers,Orbit",
		`source_number: "C-2"|contract Firewall|warns shared_key Contract Number`,
	}})
}
