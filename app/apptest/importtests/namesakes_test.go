package importtests_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/imports"
)

// peopleOf returns the person in a field of each record with one of the titles.
func peopleOf(t *testing.T, p *apptest.App, kind, field string, titles ...string) (people []record.ID) {
	t.Helper()
	p.Settle(t)
	definition, _ := p.Desk().Kinds().Kind(kind)
	states := p.Desk().Records().Find(kind, nil)
	for _, title := range titles {
		at := slices.IndexFunc(states, func(s *record.State) bool { return s.Text(definition.Title) == title })
		if at < 0 {
			t.Fatalf("%s was not imported", title)
		}
		people = append(people, states[at].Ref(field))
	}
	return people
}

// patternOf writes one letter for each person, so that "aba" means that the first and the last are the same.
func patternOf(people []record.ID) (pattern string) {
	for _, id := range people {
		pattern += string(rune('a' + slices.Index(people, id)))
	}
	return pattern
}

func TestIdentifiersKeepNamesakesApart(t *testing.T) {
	for name, c := range map[string]struct{ kind, table, want string }{
		"employee numbers": {"asset", "Name,User,Emp ID\np1,Bo Holt,0041\np2,Bo Holt,42\np3,Bo Holt,41", "aba"},
		"a German heading": {"asset", "Name,User,Personalnummer\np1,Bo Holt,41\np2,Bo Holt,42\np3,Al Roy,43", "abc"},
		"a missing number": {"asset", "Name,User,Emp ID\np1,Bo Holt,E1\np2,Bo Holt,E2\np3,Bo Holt,n/a", "abc"},
		"only one number":  {"asset", "Name,User,Emp ID\np1,Bo Holt,\np2,Bo Holt,E2\np3,Bo Holt,pending", "aaa"},
		"another id":       {"incident", "Title,Requester,Requester ID\np1,Bo Holt,U7\np2,Bo Holt,U8\np3,Bo Holt,U7", "aba"},
		"one has an address": {
			"incident", "Title,Requester,Email,Employee ID\np1,Bo Holt,,E1\np2,Bo Holt,,E2\np3,Bo Holt,bo@example.org,E1", "aba",
		},
		"a shared address": {
			"incident", "Title,Requester,Email,Employee ID\np1,Bo Holt,bo@example.org,E1\np2,Bo Holt,bo@example.org,E2\np3,Al Roy,,E3",
			"aac",
		},
		"the assignee's number": {
			"incident", "Title,Requester,Assignee,Employee ID\np1,Bo Holt,Al Roy,E1\np2,Bo Holt,Ed Wu,E2\np3,Bo Holt,Ed Wu,E2", "aaa",
		},
	} {
		t.Run(name, func(t *testing.T) {
			p, field := apptest.New(t), map[string]string{"asset": "user", "incident": "caller"}[c.kind]
			p.ImportTable(t, c.kind, c.table, imports.ImportCorrections{})
			if got := patternOf(peopleOf(t, p, c.kind, field, "p1", "p2", "p3")); got != c.want {
				t.Errorf("the people are %s, want %s", got, c.want)
			}
			lines := strings.Split(c.table, "\n")
			slices.Reverse(lines[1:])
			again := p.ImportTable(t, c.kind, strings.Join(lines, "\n"), imports.ImportCorrections{}).Plan
			if len(again.Create)+again.Change+again.Failed > 0 {
				t.Errorf("the same rows in another order give %+v", again)
			}
		})
	}
}

func TestEmployeeNumbersFindPeopleAcrossLists(t *testing.T) {
	p := apptest.New(t)
	staff := p.ImportTable(t, "person", "ID,Name,Department\n41,Bo Holt,Sales\n42,Bo Holt,Legal\n43,Al Roy,Sales\n44,Ida M. Berg,Legal\n",
		imports.ImportCorrections{Answers: map[string]string{"columns": "suggested"}})
	if staff.Plan.Create["person"] != 4 {
		t.Fatalf("the staff list gives %+v", staff.Plan)
	}
	p.Settle(t)
	const assets = "Name,User,Emp ID\np1,Bo Holt,42\np2,Bo Holt,41\np3,Al Roy,57\np4,Ida Berg,44\n"
	plan := p.ImportTable(t, "asset", assets, imports.ImportCorrections{}).Plan
	if !maps.Equal(plan.Create, map[string]int{"asset": 4, "person": 1}) || len(plan.Warnings) != 1 ||
		plan.Warnings[0].Cause != exchange.WarnNamesake || plan.Warnings[0].Sample != "Al Roy" {
		t.Errorf("the asset list gives %+v", plan)
	}
	var numbers []string
	for _, id := range peopleOf(t, p, "asset", "user", "p1", "p2", "p3", "p4") {
		people := p.Desk().Records().Find("person", nil)
		at := slices.IndexFunc(people, func(s *record.State) bool { return s.ID == id })
		numbers = append(numbers, people[at].Text("employee_number"))
	}
	if want := []string{"42", "41", "57", "44"}; !slices.Equal(numbers, want) {
		t.Errorf("the users have the numbers %q, want %q", numbers, want)
	}
	other := p.ImportTable(t, "asset", "Name,User,Emp ID\np5,Ida M. Berg,HR-90210\n", imports.ImportCorrections{}).Plan
	if other.Create["person"] > 0 {
		t.Errorf("a number from another system gives %+v", other)
	}
}

func TestAStaffListWithNamesakesCanBeImportedAgain(t *testing.T) {
	const staff = "ID,Name,Department\n1,Bo Holt,Sales\n2,Bo Holt,Sales\n"
	p, answers := apptest.New(t), imports.ImportCorrections{Answers: map[string]string{"columns": "suggested"}}
	for _, step := range []struct {
		table   string
		created int
	}{{staff, 2}, {staff, 0}, {"ID,Name,Department\n3,Bo Holt,Legal\n2,Bo Holt,Sales\n", 1}} {
		if plan := p.ImportTable(t, "person", step.table, answers).Plan; plan.Create["person"] != step.created || plan.Failed > 0 {
			t.Errorf("%q gives %+v", step.table, plan)
		}
		p.Settle(t)
	}
}

func TestAnUpdateBeforeTheEndIsNotedOnce(t *testing.T) {
	const table = "ID,Title,Status,Created,Updated,Closed\nC-1,Patch,Closed,2026-01-02 09:00,2026-01-03 09:00,2026-01-09 16:30\n"
	p := apptest.New(t)
	p.ImportTable(t, "change", table, imports.ImportCorrections{})
	if again := p.ImportTable(t, "change", table, imports.ImportCorrections{}).Plan; again.Change > 0 || again.Skip != 1 {
		t.Errorf("the second import gives %+v", again)
	}
}

func TestANamesakeDoesNotInvalidateAnImportedRow(t *testing.T) {
	p, _, _ := apptest.NewOffice(t)
	const risks = "Risk ID,Risk,Owner\nR-1,Fire,Wei Chen\n"
	const tickets = "Number,Title,Watchers,Comment\nT1,Jam,Wei Chen,2026-03-13 09:00;Wei Chen;Called back\n"
	importSettled(t, p, "person", "Name,Email\nWei Chen,wei@example.org\n")
	importSettled(t, p, "risk", risks)
	importSettled(t, p, "incident", tickets)
	importSettled(t, p, "person", "Name,Email\nWei Chen,chen@example.org\n")
	if plan := importSettled(t, p, "incident", tickets).Plan; plan.Change > 0 {
		t.Errorf("the ticket changes: %+v", plan.Differences)
	}
	plan := p.ImportTable(t, "risk", risks+"R-2,Flood,Wei Chen\n", imports.ImportCorrections{}).Plan
	if got := fmt.Sprint(plan.Change, plan.Failed, plan.ReasonLines); got != "0 1 map[The record already exists.:[2]]" {
		t.Errorf("changed, rejected and skipped: %s", got)
	}
	for _, change := range [][2]string{{"wei", "chen"}, {"chen", "new"}} {
		plan := importSettled(t, p, "risk", strings.Replace(risks, "Chen", "Chen <"+change[1]+"@example.org>", 1)).Plan
		want := fmt.Sprintf("Wei Chen (%s@example.org), Wei Chen (%s@example.org)", change[0], change[1])
		if len(plan.Differences) != 1 || plan.Differences[0].Here+", "+plan.Differences[0].There != want {
			t.Errorf("got %+v, want %s", plan.Differences, want)
		}
	}
}
