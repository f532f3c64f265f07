package importtest

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/testinput"
	"holdfast/backend/exchange"
)

func TestTheKindIsDetectedOrAskedFor(t *testing.T) {
	s := newTableFixture(t, nil)
	for headings, want := range map[string]string{ // a question mark stands before the first choice of a question
		"Title": "incident", "Title,Colour": "incident", "Name,Subject,Email": "incident", "body,urgency": "incident",
		"Name,E-mail,Login": "person", "Name,Email,Department,Location,Notes": "person", "Name,Phone": "person",
		"First Name,Last Name,Email": "person", "Tag,Location": "asset", "Serial,Room": "asset", "Item,Qty": "supply",
		"Name": "?person", "Name,Size": "?person", "Name,Manufacturer,Model,Category": "asset",
		"Name,Address": "?location", "Name,Manufacturer,Model,Fieldset": "?asset",
		"Name,Contact Name,Email,Phone,URL": "?supplier", "Name,Seats,Serial,Licensed To": "?licence", "Name,Serial,Qty": "?supply",
		"Subject,Description,Serial Number": "?incident", "Title,Root cause,Workaround,Colour": "?problem",
		"Name,Department": "person", "Name,Abteilung": "person", "Name,Department,Notes": "person", "Name,Department,City": "person",
		"Name,Job title,Room": "person", "Name,Team": "person", "Name,Site,Active": "person", "Employee,Room": "person",
		"Name,Department,Model": "?person", "Name,Department,Description": "?incident", "Name,Department,Serial": "asset",
		"Title,Department": "incident", "Name,Title,Email": "?incident", "Name,Title,Department,Priority": "incident",
	} {
		row := strings.Repeat("a,", strings.Count(headings, ",")) + "a"
		_, layout := s.read(t, headings+"\n"+row+"\n", exchange.TableMapping{})
		got := layout.Mapping.Kind
		if len(openQuestions(layout)) > 0 {
			got = "?" + layout.Questions[0].Choices[0].Key
		}
		if got != want {
			t.Errorf("%s gives %s, want %s", headings, got, want)
		}
	}
}

func TestTheTitleInAStaffListIsAJobTitle(t *testing.T) {
	const table = "Name,Title,Department,Email,Phone\nNoa Falk,Accountant,Finance,noa@example.org,555 0101\n"
	items, _ := newTableFixture(t, nil).read(t, table, exchange.TableMapping{})
	if got := formatItems(items); !strings.Contains(got, "person Noa Falk") || !strings.Contains(got, `job_title: "Accountant"`) {
		t.Errorf("it became\n%s", got)
	}
}

func TestTheSampleFilesOfSnipeITBecomeTheRightKind(t *testing.T) {
	for name, want := range map[string][2]string{
		"assets": {"asset", "Backhoe"}, "accessories": {"supply", "Dragline"}, "consumables": {"supply", "Dragline"},
		"locations": {"location", "Peace River"}, "users": {"person", "Reagen Tenant"},
	} {
		s := newTableFixture(t, nil)
		s.around.Initial = nil
		items, _ := s.read(t, testinput.ReadShared(t, "corpora/snipe-it/"+name+"-sample.csv"), exchange.TableMapping{})
		items = slices.DeleteFunc(items, func(item exchange.Item) bool { return item.Referenced })
		slices.SortStableFunc(items, func(a, b exchange.Item) int { return a.Line - b.Line })
		if len(items) == 0 || items[0].Title != want[1] {
			t.Fatalf("%s gives\n%s", name, formatItems(items))
		}
		for _, item := range items {
			if item.Kind != want[0] || !item.IsNew {
				t.Errorf("%s, line %d: kind %q. %s%s", name, item.Line, item.Kind, item.Problem, item.Skip)
			}
		}
	}
}

func TestTheColumnsOfASnipeITReportMayBeReordered(t *testing.T) {
	const table = "Type,Username,Default Location,Category,Checked Out,Location,Asset Name,Asset Tag\n" +
		"user,tbaker,Store,Laptops,Tom Baker,Lyon,nb-1,A-1\n"
	items, _ := newTableFixture(t, nil).read(t, table, exchange.TableMapping{})
	for _, want := range []string{"user: Tom Baker", `location: "Lyon"`, `class: "laptop"`, `status: "in_use"`} {
		if got := formatItems(items); !strings.Contains(got, want) {
			t.Errorf("it became\n%s\nwithout %s", got, want)
		}
	}
}

func TestABodyIsTheDescriptionAndGivesAMissingTitle(t *testing.T) {
	long := strings.Repeat("Seven words make up this short sentence. ", 4)
	items, _ := newTableFixture(t, nil).read(t, testinput.Read(t, "body-column.csv")+","+long+",1\n", exchange.TableMapping{})
	for _, want := range []string{
		"incident Screen flickers\n  description: \"It began after the move\"",
		"incident The badge reader at the gate is dead\n  description: \"The badge reader at the gate is dead\"",
		"incident Seven words make up this short sentence. Seven words make up this short…\n",
	} {
		if got := formatItems(items); !strings.Contains(got, want) {
			t.Errorf("it became\n%s\nwithout\n%s", got, want)
		}
	}
}

func TestUnusedTextAndUnreadableCellsAreWarnings(t *testing.T) {
	s := newTableFixture(t, nil)
	const table = "Title,Description,Details,Story,Colour,Urgency\n" +
		"A,Short,It also hums when it is warm,It began after the move,Light blue,whenever\n" +
		"B,,Only here is there a text,It stops after the third page,Red,#N/A\n"
	source, err := exchange.ReadTable(strings.NewReader(table), exchange.TableMapping{}, s.kinds, s.around)
	if err != nil {
		t.Fatal(err)
	}
	summary, err := exchange.Plan(t.Context(), source, func(int) {})
	kept := i18n.T(
		"exchange.partOutrankedKept",
		"Another column takes precedence for the same field. This value is kept in the additional details or in a note.",
	)
	want := []exchange.Warning{
		{Cause: exchange.WarnPartial, Column: "Details", Count: 1, Line: 2, Sample: "It also hums when it is warm", Detail: kept},
		{Cause: exchange.WarnUnreadable, Column: "Urgency", Count: 2, Line: 2, Sample: "whenever"},
		{Cause: exchange.WarnUnusedText, Column: "Story", Count: 2, Line: 2, Sample: "It began after the move"},
		{Cause: exchange.WarnUnusedColumn, Column: "Colour", Count: 2, Line: 2, Sample: "Light blue"},
	}
	if err != nil || summary.Create["incident"] != 2 || !reflect.DeepEqual(summary.Warnings, want) {
		t.Errorf("it creates %v with the warnings %+v: %v", summary.Create, summary.Warnings, err)
	}
}
