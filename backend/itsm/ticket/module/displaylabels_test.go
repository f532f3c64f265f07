package module_test

import (
	"testing"

	"holdfast/app/apptest"
)

// Only incidents have the status "in_progress".
func TestAMixedListLabelsAStatusThatItsFirstKindLacks(t *testing.T) {
	p := apptest.New(t)
	p.Transition(t, p.ReportIncident(t).String(), "in_progress")
	p.WaitCommitted(t)
	list := p.Request(t, "GET", "/records?kind=request&kind=incident&view=all", nil).Body.String()
	apptest.AssertContains(t, list, `"key":"in_progress","label":"In progress"`)
}

func TestMacroEffectsAreTranslated(t *testing.T) {
	p := apptest.New(t)
	macros := p.Request(t, "GET", "/macros?kind=incident", nil, "Accept-Language", "de").Body.String()
	apptest.AssertContains(t, macros, "Status: In Bearbeitung", "Zuständige Person: ")
}

func TestTheHistoryTranslatesLinkTypes(t *testing.T) {
	p := apptest.New(t)
	id, other := p.ReportIncident(t).String(), p.ReportIncident(t).String()
	p.Request(t, "POST", "/records/"+id+"/links", apptest.Fields{"as": "relates_to", "to": other})
	p.WaitCommitted(t)
	history := p.Request(t, "GET", "/records/"+id+"/history", nil, "Accept-Language", "de").Body.String()
	apptest.AssertContains(t, history, "bezieht sich auf INC-")
}
