package recordtests_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	accessservice "holdfast/backend/itsm/access/service"
)

func TestWhatEachStarterRoleMayCreate(t *testing.T) {
	// Anybody may work on their team's privacy task, but guardPrivacy lets only the leader create one.
	const everybody = "incident request access continuity_event privacy_task "
	further := map[string]string{
		"requester":       "",
		"finance":         "report budget expense exchange_rate labour_rate month_close cost_statement",
		"auditor":         "report audit finding evidence task",
		"privacy-officer": "report processing data_breach retention_rule task privacy_request",
	}
	s := newReadersSite(t)
	for _, role := range s.Desk().Rulebook().Policy.Roles() {
		id := s.addPerson(t, role.Label, role.Key)
		person := uuid.MustParse(id)
		s.Settle(t)
		if may := accessservice.MayUseBrowser(s.Desk(), s.Record(t, id)); may != (role.Key != "requester") {
			t.Errorf("%s may use a browser: %t", role.Key, may)
		}
		listed, isLimited := further[role.Key]
		if isLimited == s.Desk().IsAgent(person) {
			t.Errorf("%s must either be an agent or have its kinds listed", role.Key)
		}
		for _, kind := range s.Desk().Kinds() {
			rights, err := s.Desk().RightsIn(person, kind.Name)
			want := slices.Contains(strings.Fields(everybody+listed), kind.Name)
			if err != nil || (isLimited || want) && rights.Create != want {
				t.Errorf("%s may create %s: %t (%v); name the kind in the starter's rights", role.Key, kind.Name, rights.Create, err)
			}
		}
	}
}

func TestSpecialistsDoTheirJobsInABrowser(t *testing.T) {
	s := newReadersSite(t)
	as := func(role string) *apptest.App { return s.InBrowser(s.addPerson(t, role, role)) }
	finance, auditor, officer := as("finance"), as("auditor"), as("privacy-officer")
	ticket := s.CreateIncident(t, apptest.Fields{"title": "Printer jams", "description": plantedText})
	s.Settle(t)

	apptest.Post[any](t, finance, "/finance/months/"+s.Clock.Now().AddDate(0, 0, -40).Format("2006-01")+"/close", apptest.Fields{})
	audit := auditor.Create(t, "audit", apptest.Fields{"title": "Year", "audited_from": s.Clock.Day(-9), "audited_until": s.Clock.Day(1)})
	auditor.Body(t, "/audits/"+audit+"/pack")
	task := auditor.Create(t, "task", apptest.Fields{"title": "Draw samples", "task_for": audit})
	auditor.Transition(t, task, "done")
	officer.Create(t, "processing", apptest.Fields{"title": "Support", "processing_purpose": "Helping"})
	officer.WaitForText(t, "/personal-data?also="+marker, ticket)
	apptest.Post[any](t, officer, "/removals", apptest.Fields{
		"why": "Requested", "places": []apptest.Fields{{"record": ticket, "field": "description"}},
	})
	s.Settle(t)
	if parked, _, err := s.Services().Store.Parked(t.Context(), ""); err != nil || len(parked) > 0 {
		t.Errorf("the leader refused %d edits: %v", len(parked), err)
	}
}

func TestImportingNeedsThePermissionOfTheKind(t *testing.T) {
	s := newReadersSite(t)
	s.PublishFile(t, "rights/import.yaml", "rights: [{role: requester, may: [ticket.import]}]\n")
	person := uuid.MustParse(s.addPerson(t, "Rita", "requester"))
	supplier := uuid.MustParse(s.Create(t, "supplier", apptest.Fields{"title": "Acme"}))
	s.Settle(t)
	attempts := []record.Mutation{{Op: record.OpSet, Record: supplier, Field: "title", Value: record.Text("Mine")}}
	for _, kind := range s.Desk().Kinds() {
		if rights, _ := s.Desk().RightsIn(person, kind.Name); kind.Like != "" && !rights.Create {
			attempts = append(attempts, record.Mutation{Op: record.OpCreate, Record: uuid.New(), Kind: kind.Name})
		}
	}
	for _, m := range attempts {
		draft := record.Draft{Author: person, Action: desk.ActionImport, Mutations: []record.Mutation{m}}
		if err := s.Desk().CheckLocally("test", draft); !fault.Is(err, fault.Forbidden) {
			t.Errorf("importing %s %s gives %v", m.Op, m.Kind, err)
		}
	}
}
