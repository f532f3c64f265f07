package importtest

import (
	"maps"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
)

// importSuppliers imports a table into a site whose directory knows the earlier imports, and returns the names of the new people.
func (s *fakeSite) importSuppliers(t *testing.T, table string) string {
	t.Helper()
	var here existingRecords
	for id := range s.edits {
		here = append(here, record.Fold(id, nil, s.edits[id]))
	}
	var err error
	if s.around.Directory, err = exchange.NewDirectory(t.Context(), here); err != nil {
		t.Fatal(err)
	}
	items, _ := s.read(t, table, mappingOf("supplier", "Name", "title", "Contact", "contacts"))
	var people []string
	for _, item := range items {
		if !item.Problem.IsZero() {
			t.Errorf("line %d is rejected: %s", item.Line, item.Problem)
		} else if item.Skip.IsZero() {
			if s.edit(item.Mutations...); item.Kind == "person" {
				people = append(people, item.Title)
			}
		}
	}
	return strings.Join(people, "|")
}

// create stores a record under the id that imports derive from its name.
func (s *fakeSite) create(kind, name string, contacts ...record.ID) record.ID {
	id := uuid.NewSHA1(uuid.NameSpaceURL, []byte("holdfast:import:"+string(space)+":"+kind+":"+name))
	mutations := []record.Mutation{
		{Op: record.OpCreate, Record: id, Kind: kind}, {Op: record.OpSet, Record: id, Field: "title", Value: record.Text(name)},
	}
	for _, contact := range contacts {
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Record: id, Field: "contacts", Value: record.Ref(contact)})
	}
	s.edit(mutations...)
	return id
}

func TestAContactWithoutAnAddressBelongsToOneSupplier(t *testing.T) {
	const list = "Name,Contact\nNetline,Herrn Müller\nVolta,Herrn Müller\nArno,Bo Holt\nKiro,al@example.org\nLumo,al@example.org\n"
	s := newFakeSite(t)
	s.create("person", "Eva Kern")
	s.create("person", "Frau Roy")
	for _, step := range [][2]string{
		{list, "Herrn Müller|Herrn Müller|Bo Holt|al@example.org"},
		{list, ""},
		{list + "Pax,Bo Holt\nQuo,Herrn Müller\nRex,Eva Kern\nSol,Frau Roy", "Bo Holt|Herrn Müller|Frau Roy"},
		{"Name,Contact\nNetline,Herrn Müller;Al Roy", "Al Roy"},
	} {
		if got := s.importSuppliers(t, step[0]); got != step[1] {
			t.Errorf("%s\ncreated %q, want %q", step[0], got, step[1])
		}
	}
}

func TestContactsOfAnEarlierReleaseStay(t *testing.T) {
	s := newFakeSite(t)
	shared := s.create("person", "Herrn Müller")
	s.create("supplier", "Netline", shared)
	s.create("supplier", "Volta", shared)
	s.create("supplier", "Kiro") // Somebody has removed its contact.
	arno := s.create("supplier", "Arno", s.create("person", "Frau"))
	got := s.importSuppliers(t, "Name,Contact\nNetline,Herrn Müller\nVolta,Herrn Müller\nArno,Frau\nKiro,Herrn Müller")
	if got != "" || len(s.edits[arno]) != 1 {
		t.Errorf("the import created %q and left %d edits", got, len(s.edits[arno]))
	}
}

func TestAContactThatIsNoNameStaysText(t *testing.T) {
	s := newTableFixture(t, nil)
	for _, cell := range []string{"Frau", "Verkauf", "0171/5550123", "Anzeigenservice", "-2893 Teileverkauf", "Sales manager", "Mr."} {
		s.checkCells(t, cellCase{"supplier", "Name,Contact\nNetline," + cell, "title,contacts", "!person |warns unresolved|Contact: "})
	}
	for _, cell := range []string{"Mr Sales", "Holt", "Frau Werner -16", "王小明", "Dr. Roy"} {
		s.checkCells(t, cellCase{"supplier", "Name,Contact\nNetline," + cell, "title,contacts", "person " + cell + "|!warns"})
	}
	s.checkCells(t, cellCase{
		"supplier", "Name,Address 2,Address,City,Post Code\nNetline,Hof B,1 Rue Roy,Lyon,69001", "",
		"Address: 1 Rue Roy, Hof B, Lyon, 69001",
	})
}

func TestAChosenColumnOfAddressesCompletesTheNames(t *testing.T) {
	for table, want := range map[string]string{
		"Subject,Name,Email ID\nJam,Bo Holt,x1@example.org": "person Bo Holt\n  email: \"x1@example.org\"",
		"Subject,Name,Zq\nJam,Bo Holt,holt@example.org":     "person Bo Holt\n  email: \"holt@example.org\"",
	} {
		s := newTableFixture(t, nil)
		_, detected := s.read(t, table, exchange.TableMapping{Kind: "incident"})
		s.around.Chosen = map[string]string{detected.Headings[2]: "caller"}
		maps.Copy(detected.Mapping.Fields, s.around.Chosen)
		wantParts(t, s.describe(t, table, detected.Mapping), want)
		wantParts(t, s.describe(t, table, exchange.TableMapping{Kind: "incident"}), want)
	}
}

func TestTheRequesterIsWhomATicketIsFor(t *testing.T) {
	const tasks = "number,short_description,opened_by,request_item.u_requested_for,sys_created_on\n" +
		"SCTASK0000001,Jam,Al Roy,Bo Holt,2026-01-05 10:00:00\nSCTASK0000002,Hum,Eva Kern,,2026-01-05 10:00:00"
	wantProposals(t, [][3]string{
		{"sc_task.csv", tasks, "caller: Bo Holt|caller: Eva Kern|!caller: Al Roy"},
		{"tickets.csv", "Subject,Requested by,Requested for\nJam,Al Roy,Bo Holt", "caller: Bo Holt"},
		{"tickets.csv", "Subject,Opened by,Opened by email,On behalf of\nJam,Al Roy,roy@example.org,Bo Holt", "caller: Bo Holt|!email: \"roy"},
		{"tickets.csv", "Subject,Opened by,Email,On behalf of\nJam,Al Roy,roy@example.org,Bo Holt", "caller: Bo Holt|!email: \"roy"},
		{
			"tickets.csv", "Subject,Opened by,Email,On behalf of\nJam,Al Roy,holt@example.org,Bo Holt",
			"caller: Bo Holt|doubts Email (ambiguous)",
		},
		{"tickets.csv", "Subject,Caller,On behalf of\nJam,Al Roy,Bo Holt", "caller: Al Roy"},
		{"tickets.csv", "Subject,Name,Email ID\nJam,Bo Holt,x1@example.org", `caller: Bo Holt|email: "x1@example.org"|!assignee`},
	})
}
