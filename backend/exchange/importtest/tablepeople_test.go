package importtest

import (
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/ticket"
)

// importedFields returns the values that the drafts set on a person, by field.
func importedFields(drafts []record.Draft, id record.ID) map[string]string {
	told := map[string]string{}
	for _, draft := range drafts {
		for _, m := range draft.Mutations {
			if m.Record == id && m.Field != "" {
				told[m.Field] = m.Value.AsText()
			}
		}
	}
	return told
}

func TestExistingPersonGetsAddressFromTickets(t *testing.T) {
	var here existingRecords
	ana := here.add(identity.Person, "Ana Ribeiro")
	ben := here.add(identity.Person, "Ben Low", identity.FieldEmail, "ben@example.org")
	summary, drafts := here.importTable(t, ticket.Incident, strings.Join([]string{
		"Subject,From,From Email", "A,Ana Ribeiro,ana@example.org", "B,Ana Ribeiro,ana@example.org", "C,Ben Low,ben@example.org",
	}, "\n"))
	if got := importedFields(drafts, ana); len(got) != 1 || got[identity.FieldEmail] != "ana@example.org" {
		t.Errorf("of Ana it learned %v", got)
	}
	if got := importedFields(drafts, ben); len(got) > 0 || summary.Create[identity.Person] > 0 || summary.Change != 1 {
		t.Errorf("of Ben it learned %v, and did %+v", got, summary)
	}
}

// A list of devices names people by login, and the next list by full name.
func TestPersonKnownByLoginGetsFullName(t *testing.T) {
	var here existingRecords
	maren := here.add(identity.Person, "mokafor", identity.FieldLogin, "mokafor", identity.FieldEmail, "maren@example.org")
	lin := here.add(identity.Person, "Lin", identity.FieldLogin, "mlin", identity.FieldEmail, "lin@example.org")
	_, drafts := here.importTable(
		t, ticket.Incident, "Subject,From,From Email\nA,Maren Okafor,maren@example.org\nB,Mei Lin,lin@example.org\n",
	)
	if got := importedFields(drafts, maren); len(got) != 1 || got[identity.FieldTitle] != "Maren Okafor" {
		t.Errorf("of Maren it learned %v", got)
	}
	if got := importedFields(drafts, lin); len(got) > 0 {
		t.Errorf("of Lin, whom people here call so, it learned %v", got)
	}
}

func TestPeopleListFillsMissingFields(t *testing.T) {
	var here existingRecords
	ana := here.add(identity.Person, "Ana Ribeiro", "phone", "12")
	ben := here.add(identity.Person, "Ben Low", identity.FieldLogin, "ben")
	summary, drafts := here.importTable(t, identity.Person, strings.Join([]string{
		"Name,E-mail,Phone,Login,Active", "Ana Ribeiro,ana@example.org,99,ana,no", "Ben Low,,34,ben2,", "Ana Ribeiro,other@example.org,,,",
	}, "\n"))
	if got := importedFields(drafts, ana); len(got) != 2 || got[identity.FieldEmail] != "ana@example.org" ||
		got[identity.FieldLogin] != "ana" {
		t.Errorf("of Ana it learned %v", got)
	}
	if got := importedFields(drafts, ben); len(got) > 0 || summary.Create[identity.Person] != 2 {
		t.Errorf("of Ben it learned %v, and did %+v: a namesake with another login or address is somebody else", got, summary)
	}
}

func TestANameWithoutItsAccentsIsTheSamePerson(t *testing.T) {
	var here existingRecords
	zoe := here.add(identity.Person, "Zoë Müller")
	here.add(identity.Person, "François Lefèvre")
	summary, drafts := here.importTable(t, ticket.Incident, strings.Join([]string{
		"Subject,Caller", "A,Lukasz Zak", "B,Łukasz Żak", "C,Zoe Muller", "D,Jose Gil <jose@example.org>", "E,José Gil <gil@example.org>",
		`F,"Ribeiro, Ana"`, "G,Fran?ois Lef?vre",
	}, "\n"))
	var names, told []string
	for _, draft := range drafts {
		if draft.Mutations[0].Kind == identity.Person {
			names = append(names, valueIn(draft, identity.FieldTitle).AsText())
		}
		if valueIn(draft, "title").AsText() == "C" && !valueIn(draft, "caller").Equal(record.Ref(zoe)) {
			t.Error("Zoe Muller is not Zoë Müller")
		}
	}
	if want := []string{"Łukasz Żak", "Jose Gil", "José Gil", "Ana Ribeiro"}; !slices.Equal(names, want) {
		t.Errorf("it makes %q, want %q", names, want)
	}
	for _, match := range summary.Matches {
		told = append(told, match.Name+" is "+match.Title)
	}
	if want := []string{
		"Lukasz Zak is Łukasz Żak", "Zoe Muller is Zoë Müller", "Fran?ois Lef?vre is François Lefèvre",
	}; !slices.Equal(told, want) {
		t.Errorf("it says %q, want %q", told, want)
	}
}

func TestLossyCopyOfAListRemovesNothing(t *testing.T) {
	const list = "Number,Subject,Description,Comments\nINC7,Wi‑Fi weak in café,It’s the “new” one,Très lent\n"
	worn := strings.NewReplacer("‑", "?", "“", `?`, "”", `?`, "’", "'", "è", "e").Replace(list)
	l := newFakeSite(t)
	id := l.importTable(t, list)[0].Record
	for _, item := range l.importTable(t, worn) {
		if item.Skip.IsZero() {
			t.Errorf("the poorer copy changes %+v", item.Mutations)
		}
	}
	l = newFakeSite(t)
	l.importTable(t, worn)
	l.importTable(t, list)
	if got := l.shown(t, id, trait.FieldTitle); got != "Wi‑Fi weak in café" {
		t.Errorf("the better copy leaves %q", got)
	}
	state, _ := l.View(id)
	if said := state.Fields[trait.FieldNotes].Items; len(said) != 1 {
		t.Errorf("the remark is there %d times", len(said))
	}
}

func TestAccountWithoutNameIsReported(t *testing.T) {
	table := newTableFixture(t, nil)
	items, _ := table.read(
		t,
		"Summary,Issue key,Issue id,Comment\nA,P-1,1,04/Feb/26 8:00 AM;712020:bb;On it\nB,P-2,2,04/Feb/26 9:00 AM;712020:bb;Done\n",
		exchange.TableMapping{},
	)
	var lacks []string
	for _, item := range items {
		lacks = append(lacks, item.MissingFields...)
	}
	if len(lacks) != 1 || !strings.Contains(lacks[0], "account 712020:bb") {
		t.Errorf("it tells %q", lacks)
	}
}

func TestARespelledNameWithTheSamePhoneIsReported(t *testing.T) {
	var here existingRecords
	here.add(identity.Person, "Ben Low", identity.FieldPhone, "555-0101")
	summary, _ := here.importTable(t, identity.Person, "Name,Phone\nBen Lowe,555-0101\nBen Roy,555-0102\nUma Fenn,555-0101")
	if w := summary.Warnings; len(w) != 1 || w[0].Cause != exchange.WarnNamesake || w[0].Count != 1 || w[0].Line != 2 {
		t.Errorf("the warnings are %+v", w)
	}
}

func TestTheExampleRowOfAFormIsNoPerson(t *testing.T) {
	const table = "Id,GivenName,Surname,Manager\n1,[FirstName],[Surname],\n2,Dan,Jump,[FirstName Surname]"
	got := newTableFixture(t, nil).describe(t, table, exchange.TableMapping{Kind: "person"})
	if wantParts(t, got, "person Dan Jump", "is a note about the table"); strings.Contains(got, "FirstName") {
		t.Errorf("a placeholder became a person:\n%s", got)
	}
}

func TestACommaBetweenLongNamesIsReadByTheRestOfTheTable(t *testing.T) {
	for table, want := range map[string][]string{
		`Jam,"Sousa, Thalita","Rocha de Souza, Júnio Célio"`: {"assignee: Júnio Célio Rocha de Souza"},
		`Jam,Thalita Sousa,"Rocha de Souza, Júnio Célio"`:    {"assignee: Rocha de Souza", "is read as two people"},
		`Jam,"Garcia Lopez, Xoan Lois",Bo Holt`:              {"caller: Xoan Lois Garcia Lopez", "is read as one person"},
		`Jam,"Sousa, Thalita","Anna Holt, John Roy"`:         {"is read as one person"},
		`Jam,"Anna Holt, John Roy",Bo Holt`:                  {"caller: Anna Holt", "watchers: John Roy"},
	} {
		got := newTableFixture(t, nil).describe(t, "Subject,Requester,Assignee\n"+table, exchange.TableMapping{Kind: "incident"})
		wantParts(t, got, want...)
	}
}
