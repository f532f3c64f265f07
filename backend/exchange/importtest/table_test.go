package importtest

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/itsm/ticket"
)

// existingRecords are the records that a site has before the import.
type existingRecords []*record.State

func (r existingRecords) EachView(_ context.Context, yield func(*record.State) error) error {
	for _, state := range r {
		if err := yield(state); err != nil {
			return err
		}
	}
	return nil
}

func (existingRecords) History(context.Context, record.ID) ([]record.Change, error) { return nil, nil }

func (r existingRecords) View(id record.ID) (*record.State, error) {
	for _, state := range r {
		if state.ID == id {
			return state, nil
		}
	}
	return nil, nil
}

func (r *existingRecords) add(kind, title string, more ...string) record.ID {
	id := uuid.NewSHA1(uuid.NameSpaceOID, []byte(kind+title+strings.Join(more, "")))
	fields := map[string]record.Field{"title": {Values: []record.Held{{Value: record.Text(title)}}}}
	for i := 0; i+1 < len(more); i += 2 {
		fields[more[i]] = record.Field{Values: []record.Held{{Value: record.Text(more[i+1])}}}
	}
	*r = append(*r, &record.State{ID: id, Kind: kind, Fields: fields})
	return id
}

// importTable imports a table of tickets or people into a site with these records.
func (r existingRecords) importTable(t *testing.T, kindName, table string) (exchange.Summary, []record.Draft) {
	t.Helper()
	kinds := slices.Concat(record.Catalogue{}, identity.Kinds(), ticket.Kinds(), catalog.Kinds())
	here, err := exchange.NewDirectory(t.Context(), r)
	if err != nil {
		t.Fatal(err)
	}
	choice := func(_, field, word string) string {
		return map[string]string{"channel/Phone": "phone", "impact/High": "1"}[field+"/"+word]
	}
	around := exchange.TableOptions{Space: space, Views: r, Directory: here, Choice: choice}
	source, err := exchange.ReadTable(strings.NewReader(table), exchange.TableMapping{Kind: kindName}, kinds, around)
	if err != nil {
		t.Fatal(err)
	}
	asked := func(string) []string { return []string{"title", "caller", "channel"} }
	to := &recordingAppender{}
	summary, err := exchange.Run(t.Context(), exchange.WithMissingFields(source, kinds, asked), to, space, record.ID{}, func(int) {})
	if err != nil {
		t.Fatal(err)
	}
	return summary, to.drafts
}

func valueIn(draft record.Draft, field string) record.Value {
	for _, m := range draft.Mutations {
		if m.Field == field {
			return m.Value
		}
	}
	return nil
}

func TestNamesResolveToExistingRecords(t *testing.T) {
	var here existingRecords
	ana := here.add(identity.Person, "Ana Petrović", identity.FieldLogin, "ana", identity.FieldEmail, "Ana@Example.org")
	ben := here.add(identity.Person, "Ben Low")
	desk := here.add(identity.Team, "Service desk")
	mail := here.add(catalog.Service, "E-mail")
	summary, drafts := here.importTable(t, ticket.Incident, strings.Join([]string{
		"title,caller,assignee,team,service,watchers,channel,impact",
		"One,ana@example.org,BEN  low,service desk,E-mail,ana;Ben Low,Phone,High",
		"Two,ana,Nobody Known,,,,,",
	}, "\n"))
	if summary.ProblemCount != 0 || summary.Create[identity.Person] != 1 ||
		summary.Create[identity.Team]+summary.Create[catalog.Service] != 0 || len(drafts) != 3 {
		t.Fatalf("the import did %+v", summary)
	}
	one, two := drafts[0], drafts[2]
	for field, want := range map[string]record.Value{
		"caller": record.Ref(ana), "assignee": record.Ref(ben), "team": record.Ref(desk), "service": record.Ref(mail),
		"watchers": record.Ref(ana), "channel": record.Text("phone"), "impact": record.Text("1"),
	} {
		if !valueIn(one, field).Equal(want) {
			t.Errorf("%s became %v, want %v", field, valueIn(one, field), want)
		}
	}
	if !valueIn(two, "caller").Equal(record.Ref(ana)) {
		t.Error("the login does not stand for its person")
	}
	var told []string
	for _, match := range summary.Matches {
		told = append(told, match.Name+" is "+match.Title)
	}
	want := []string{
		"ana@example.org is Ana Petrović", "BEN  low is Ben Low", "service desk is Service desk", "E-mail is E-mail", "ana is Ana Petrović",
	}
	if !slices.Equal(told, want) {
		t.Errorf("told of %q, want %q", told, want)
	}
	if summary.MissingFields["channel"] != 1 || len(summary.MissingFields) != 1 {
		t.Errorf("the new tickets are said to lack %v", summary.MissingFields)
	}
}

func TestAmbiguousNameIsReportedWithItsLine(t *testing.T) {
	var here existingRecords
	here.add(identity.Person, "Jan Novák", identity.FieldLogin, "jan1")
	second := here.add(identity.Person, "Jan Novák", identity.FieldLogin, "jan2")
	summary, drafts := here.importTable(t, ticket.Incident, "title,caller\nOne,Jan Novák\nTwo,jan2\n")
	if len(drafts) != 1 || !valueIn(drafts[0], "caller").Equal(record.Ref(second)) {
		t.Errorf("%d records were made", len(drafts))
	}
	if len(summary.Problems) != 1 || summary.Problems[0].Line != 2 || !strings.Contains(summary.Problems[0].Reason.String(), "caller") ||
		!strings.Contains(summary.Problems[0].Reason.String(), "Jan Novák") {
		t.Errorf("the problems are %+v", summary.Problems)
	}
}

func TestExistingPeopleAreNotDuplicated(t *testing.T) {
	var here existingRecords
	here.add(identity.Person, "Ana Petrović", identity.FieldLogin, "ana", identity.FieldEmail, "ana@example.org")
	here.add(identity.Site, "Lyon office", identity.FieldCode, "LYO")
	here.add(identity.Person, "Jan Novák", identity.FieldLogin, "jan1")
	here.add(identity.Person, "Jan Novák", identity.FieldLogin, "jan2")
	summary, drafts := here.importTable(t, identity.Person, strings.Join([]string{
		"Name,Login,E-mail,Site",
		"A. Petrović,,ANA@example.org,",  // by e-mail
		"Ana Petrović,,,",                // by name
		"Ana Petrović,ana3,,lyon Office", // a namesake with a login of her own
		"Jan Novák,,,",                   // which one?
	}, "\n"))
	if summary.Skip != 2 || summary.Create[identity.Person] != 1 || len(drafts) != 1 {
		t.Fatalf("the import did %+v", summary)
	}
	if got := valueIn(drafts[0], identity.FieldSite).AsText(); got != "LYO" {
		t.Errorf("the site is %q, want the code of the site that is named", got)
	}
	if len(summary.Problems) != 1 || summary.Problems[0].Line != 5 {
		t.Errorf("the problems are %+v", summary.Problems)
	}
}
