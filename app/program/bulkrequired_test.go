package program

import (
	"fmt"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

func stateWithID(p *Program, id string) *record.State {
	return p.site.desk.Shelf().One(uuid.MustParse(id))
}

func incidentWith(t *testing.T, p *Program, fields facts) string {
	t.Helper()
	fields["title"], fields["caller_name"], fields["channel"] = "No connection", "Eva", "phone"
	id := made(t, p, "incident", fields)
	agreed(t, p)
	return id
}

func TestBulkResolveFillsRequiredFieldsOnlyWhereEmpty(t *testing.T) {
	t.Parallel()
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	mail, printing := made(t, p, "service", facts{"title": "Mail"}), made(t, p, "service", facts{"title": "Printing"})
	agreed(t, p)
	writeConfig(t, p, "macros/solved.yaml", "label: Solved\nkinds: [incident]\nthen:\n  status: resolved\n"+
		"  fields: {service: Printing, resolution_code: solved, resolution_text: Restarted}\n")
	with := facts{"service": printing, "resolution_code": "solved", "resolution_text": "Restarted"}
	for _, request := range []facts{{"changes": []facts{{"op": "transition", "to": "resolved", "with": with}}}, {"macro": "solved"}} {
		own, none := incidentWith(t, p, facts{"service": mail}), incidentWith(t, p, facts{})
		request["records"], request["dry"] = []string{own, none}, true
		saysAll(t, fmt.Sprintf("%+v", together(t, p, "/records/changes", request)),
			"Display:Printing Filled:1 Replaced:0 Kept:1", "Display:Resolved Filled:0 Replaced:2 Kept:0")
		delete(request, "dry")
		together(t, p, "/records/changes", request)
		agreed(t, p)
		for id, want := range map[string]string{own: mail, none: printing} {
			if state := stateWithID(p, id); state.Text("status") != "resolved" || state.Ref("service").String() != want {
				t.Errorf("%v: the ticket is %s with the service %s", request, state.Text("status"), p.site.desk.NameOf(state.Ref("service")))
			}
		}
	}
}

func TestAMacroReassignsTicketsThatAlreadyHaveItsStatus(t *testing.T) {
	t.Parallel()
	p := founded(t, t.TempDir())
	defer shutAt(t, p)
	id := incidentWith(t, p, facts{"assignee": made(t, p, "person", facts{"title": "Ben", "roles": []string{"technician"}})})
	takeSteps(t, p, id, "in_progress")
	together(t, p, "/records/changes", facts{"records": []string{id}, "macro": "take-over"})
	agreed(t, p)
	if got := stateWithID(p, id).Ref("assignee"); got != p.site.actor().Person {
		t.Errorf("the ticket is assigned to %s", p.site.desk.NameOf(got))
	}
}
