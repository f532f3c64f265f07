package importtest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/ticket"
)

func TestUnknownWordsAreNamedAndNeverMadeUp(t *testing.T) {
	const table = "Title,Status,Priority,Category\nA,parked,High,Hardware\nB,done,whenever,Coffee\n"
	s := newTableFixture(t, nil)
	items, layout := s.read(t, table, exchange.TableMapping{})
	const want = `line 2: The value “parked” in the column Status is not a known status. Map it to a status.
category Coffee
incident B
  category: "Coffee"
  status: "resolved"
  phases: "resolved"
  notes: "- Priority: whenever"
`
	if got := formatItems(items); got != want {
		t.Errorf("it became\n%s\nwant\n%s", got, want)
	}
	var unknown []string
	for _, word := range layout.Words {
		if !word.Known {
			unknown = append(unknown, word.Word)
		}
	}
	if strings.Join(unknown, " ") != "parked whenever Coffee" {
		t.Errorf("%q are named as unknown", unknown)
	}
	said := map[string]exchange.Words{"status": {"Parked": "on_hold"}, "priority": {"whenever": "5"}, "category": {"Coffee": ""}}
	items, _ = s.read(t, table, exchange.TableMapping{Words: said})
	if got := formatItems(items); !strings.Contains(got, `status: "on_hold"`) || !strings.Contains(got, `priority: "5"`) ||
		strings.Contains(got, "Coffee") {
		t.Errorf("with what people said it became\n%s", got)
	}
}

func TestPeopleAreFoundHoweverTheyAreWritten(t *testing.T) {
	var here existingRecords
	bjorn := here.add(identity.Person, "Björn Strößner", identity.FieldEmail, "bjoern@example.org")
	siobhan := here.add(identity.Person, "Siobhán O'Connor")
	for written, want := range map[string]record.ID{
		"bjoern@EXAMPLE.org": bjorn, "Björn  Strößner": bjorn, `"Strößner, Björn"`: bjorn, "Björn Strößner <bjoern@example.org>": bjorn,
		`"Strößner, Björn <bjoern@example.org>"`: bjorn, "Siobhán O’Connor": siobhan, "No Agent": {}, "Unassigned": {},
		"nicht zugewiesen": {}, "-": {},
	} {
		items, _ := newTableFixture(t, here).read(
			t, "Title,Caller,Agent,Watchers\nA,"+written+","+written+","+written+"\n", exchange.TableMapping{},
		)
		if len(items) != 1 {
			t.Errorf("%s makes somebody:\n%s", written, formatItems(items))
			continue
		}
		for _, field := range []string{trait.FieldCaller, trait.FieldAssignee, trait.FieldWatchers} {
			if got := valueIn(record.Draft{Mutations: items[0].Mutations}, field).AsRef(); got != want {
				t.Errorf("%s is %v as %s, want %v", written, got, field, want)
			}
		}
	}
}

func TestANamesakeWithAnotherAddressIsSomebodyElse(t *testing.T) {
	items, _ := newTableFixture(
		t,
		nil,
	).read(t, "Title,Caller\nA,Jan Novák <jan1@example.org>\nB,Jan Novák <jan2@example.org>\nC,jan1@example.org\n", exchange.TableMapping{})
	const want = `person Jan Novák
  email: "jan1@example.org"
incident A
  caller: Jan Novák
  status: "new"
person Jan Novák
  email: "jan2@example.org"
incident B
  caller: Jan Novák
  status: "new"
incident C
  caller: Jan Novák
  status: "new"
`
	if got := formatItems(items); got != want {
		t.Errorf("it became\n%s\nwant\n%s", got, want)
	}
}

func TestDatesThatCanBeReadInTwoWaysAreAsked(t *testing.T) {
	const table = "Title,Created\nA,3/4/26\nB,5/6/26\n"
	s := newTableFixture(t, nil)
	items, layout := s.read(t, table, exchange.TableMapping{})
	if len(items) != 0 || !slices.Equal(openQuestions(layout), []string{"dates ()"}) ||
		!strings.Contains(fmt.Sprint(layout.Questions), "month-first 3/4/26 = 4 Mar 2026") {
		t.Fatalf("%d records, and it asks %+v", len(items), layout.Questions)
	}
	items, _ = s.read(t, table, exchange.TableMapping{Answers: exchange.Answers{Dates: "month-first"}})
	if got := formatItems(items); !strings.Contains(got, "@2026-03-04") {
		t.Errorf("with the answer it became\n%s", got)
	}
	items, _ = s.read(t, "Title,Created,Closed,Tags\nA,3/4/26,25/4/26,old\n", exchange.TableMapping{})
	if got := formatItems(items); !strings.Contains(got, "@2026-04-03") {
		t.Errorf("beside a column that tells it became\n%s", got)
	}
	items, _ = s.read(t, "Title,Created\nA,soon\n", exchange.TableMapping{})
	if got := formatItems(items); got != "line 2: The value “soon” in the column Created is not a date. Use a format such as 2026-04-03 14:05.\n" {
		t.Errorf("no date became\n%s", got)
	}
}

// stored holds the existing records by id.
type stored map[record.ID]*record.State

func (s stored) View(id record.ID) (*record.State, error) { return s[id], nil }

func TestTwoListsThatCountFromOneAreTwoLists(t *testing.T) {
	s := newTableFixture(t, nil)
	here := stored{}
	s.around.Views = here
	for _, list := range []struct {
		table string
		fresh int
	}{
		{"Nr;Titel;Datum\n1;Drucker;3.4.2026\n2;Maus;4.4.2026\n", 2},
		// the same list, a title was changed and a line added
		{"Nr;Titel;Datum\n1;Drucker, 2. Stock;3.4.2026\n2;Maus;4.4.2026\n3;VPN;5.4.2026\n", 1},
		{"Nr;Titel;Datum\n1;Scanner;7.7.2026\n2;Maus;8.7.2026\n", 2},
		{"No,Title\n1,Keyboard\n", 1},
		{"No,Title\n1,Keyboard\n2,Screen\n", 1},
	} {
		items, _ := s.read(t, list.table, exchange.TableMapping{})
		fresh := 0
		for _, item := range items {
			if item.IsNew {
				fresh++
				here[item.Record] = &record.State{ID: item.Record, Kind: item.Kind}
			}
		}
		if fresh != list.fresh {
			t.Errorf("%d records are new of\n%s", fresh, list.table)
		}
	}
}

func TestMappingOfPreviousReleaseStillWorks(t *testing.T) {
	items, _ := newTableFixture(t, nil).read(t, "Ref,What,Where,Who\nX-1,Broken,new,ana\n", exchange.TableMapping{
		Kind: ticket.Request, Key: "Ref", Fields: map[string]string{"What": "title", "Where": "status", "Who": "tags"}, State: "new",
	})
	const want = "request Broken\n  tags: \"ana\"\n  status: \"new\"\n  source_number: \"X-1\"\n"
	if got := formatItems(items); got != want {
		t.Errorf("it became\n%s\nwant\n%s", got, want)
	}
}

func TestAValueThatFitsNoChoiceIsKept(t *testing.T) {
	s := newTableFixture(t, nil)
	got := s.describe(t, "Subject,Channel\nJam,B2B", mappingOf("incident", "Subject", "title", "Channel", "channel"))
	if !strings.Contains(got, "Channel: B2B") {
		t.Errorf("the channel is lost: %s", got)
	}
}

func TestMisleadingWordsAreAskedAboutOrReported(t *testing.T) {
	wantProposals(t, [][3]string{
		{"assets.csv", "Name,Asset tag,Status\nAda,A-1,Retirement planned\n", "asks values"},
		{"assets.csv", "Name,Asset tag,Status\nAda,A-1,Planned\n", `"ordered"`},
		{"tickets.csv", "Subject,Status,Assignee\nJam,Open,Anna Holt\nHum,Open,Technician\n", "warns unresolved"},
		{"tickets.csv", "subject,status,custom_fields_cf_vp\nJam,Open,Anna Holt\nHum,Open,Peter Roy\n", "!caller:|!assignee:"},
	})
}
