package module_test

import (
	"testing"

	"holdfast/app/apptest"
)

// board is a site at which Ben plans changes, Pia is his colleague, and Carla and Dirk are the change managers.
type board struct {
	*apptest.App
	ben, pia, carla, dirk *apptest.App
	service, team         string
}

func newBoard(t *testing.T) board {
	p := board{App: apptest.New(t, apptest.Frozen())}
	p.service, p.team = p.Create(t, "service", apptest.Fields{"title": "Telephony"}), p.CreateTeam(t, "Network")
	person := func(name, role string, team any) *apptest.App {
		return p.As(p.Create(t, "person", apptest.Fields{"title": name, "roles": []string{role}, "team": team}))
	}
	p.ben, p.pia = person("Ben", "technician", p.team), person("Pia", "technician", p.team)
	p.carla, p.dirk = person("Carla", "change-manager", nil), person("Dirk", "change-manager", nil)
	p.Settle(t)
	return p
}

func (p board) create(t *testing.T, kind, risk string, statuses ...string) string {
	t.Helper()
	id := createChange(t, p.ben, kind, p.service, apptest.Fields{"risk": risk, "team": p.team})
	if kind == "standard" {
		p.ben.Set(t, id, "procedure", "replace-disk")
	}
	p.ben.Transition(t, id, statuses...)
	p.Settle(t)
	return id
}

func (p board) makeStandard(t *testing.T, by *apptest.App, id string) {
	t.Helper()
	by.Set(t, id, "type", "standard")
	by.Set(t, id, "procedure", "replace-disk")
	p.Settle(t)
}

func (p board) reject(t *testing.T, id string) {
	t.Helper()
	apptest.Post[any](t, p.carla, "/records/"+id+"/vote", apptest.Fields{"approve": false, "reason": "Too risky"})
	p.Settle(t)
	p.RequireStatus(t, id, "new")
}

func (p board) requireBothManagers(t *testing.T, id string) {
	t.Helper()
	for _, manager := range []*apptest.App{p.carla, p.dirk} {
		p.Settle(t)
		p.RequireStatus(t, id, "authorize")
		approve(t, manager, id)
	}
	p.RequireStatus(t, id, "scheduled")
}

func (p board) requireNotSchedulable(t *testing.T, id string) {
	t.Helper()
	p.ben.AssertRefused(t, "/records/"+id+"/changes", apptest.TransitionBody("scheduled", nil), "cannot change")
}

func TestARejectedChangeGoesBackToItsApproversWhateverItsTypeAndRisk(t *testing.T) {
	p := newBoard(t)
	rejected := func() string {
		id := p.create(t, "normal", "high", "assess", "authorize")
		p.reject(t, id)
		return id
	}
	standard := rejected()
	p.makeStandard(t, p.ben, standard)
	p.requireNotSchedulable(t, standard)
	p.ben.Set(t, standard, "risk", "low")
	p.requireNotSchedulable(t, standard)
	p.ben.Transition(t, standard, "assess", "authorize")
	p.Settle(t)
	approve(t, p.pia, standard)
	p.requireBothManagers(t, standard)

	emergency := rejected()
	p.ben.Set(t, emergency, "type", "emergency")
	p.ben.Transition(t, emergency, "authorize")
	p.requireBothManagers(t, emergency)
}

func TestOnlyADraftThatIsNotHighRiskBecomesPreApprovedByItsOwner(t *testing.T) {
	p := newBoard(t)
	harmless := p.create(t, "normal", "low", "assess", "new")
	p.makeStandard(t, p.ben, harmless)
	p.ben.Transition(t, harmless, "scheduled")
	p.pia.Set(t, harmless, "title", "Replace disk 3")
	p.Settle(t)
	p.RequireStatus(t, harmless, "scheduled")

	risky := p.create(t, "normal", "high", "assess", "new")
	p.makeStandard(t, p.ben, risky)
	p.requireNotSchedulable(t, risky)
	p.ben.Set(t, risky, "type", "normal")
	p.makeStandard(t, p.carla, risky)
	p.ben.Transition(t, risky, "scheduled")
	p.Settle(t)
	p.RequireStatus(t, risky, "scheduled")
}

func TestAStandardChangeThatBecomesNormalNeedsApproval(t *testing.T) {
	p := newBoard(t)
	normal := apptest.Fields{"op": "set", "field": "type", "value": "normal"}
	later, atOnce := p.create(t, "standard", "low"), p.create(t, "standard", "low")
	p.carla.Set(t, later, "risk", "high")
	p.carla.Set(t, atOnce, "risk", "high")
	p.ben.Transition(t, later, "scheduled")
	p.Settle(t)
	p.ben.Edit(t, later, normal)
	p.requireBothManagers(t, later)
	p.ben.Edit(t, atOnce, apptest.Fields{"op": "transition", "to": "scheduled"}, normal)
	p.requireBothManagers(t, atOnce)
}

func TestAHighRiskChangeIsPreApprovedOnlyAsItsTemplateDescribesIt(t *testing.T) {
	p := newBoard(t)
	p.PublishFile(t, "templates/kinds/failover.yaml", `label: Failover
kind: change
fields: {type: standard, risk: high, outage: "yes", plan: Switch over., backout_plan: Switch back.}
`)
	create := func(field string, value any) string {
		fields := apptest.Fields{
			"procedure": "failover", "risk": "high", "outage": true, "plan": "Switch over.", "backout_plan": "Switch back.",
		}
		fields[field] = value
		id := createChange(t, p.ben, "standard", p.service, fields)
		p.Settle(t)
		return id
	}
	for field, value := range map[string]string{"risk": "very_high", "plan": "Replace the core switch.", "procedure": "replace-disk"} {
		p.requireNotSchedulable(t, create(field, value))
	}
	p.requireNotSchedulable(t, create("risk", "low"))
	lowered := create("plan", "Replace the core switch.")
	p.ben.Set(t, lowered, "risk", "low")
	p.requireNotSchedulable(t, lowered)

	asPublished := create("team", p.team)
	p.ben.Transition(t, asPublished, "scheduled")
	p.Settle(t)
	p.RequireStatus(t, asPublished, "scheduled")
}

func TestAStandardChangeThatBecomesHighRiskNeedsApproval(t *testing.T) {
	p := newBoard(t)
	critical := p.Create(t, "service", apptest.Fields{"title": "Payroll", "continuity_class": "critical"})
	id := p.create(t, "standard", "low", "scheduled")
	p.ben.Edit(t, id, apptest.Fields{"op": "add", "field": "services", "value": critical})
	p.requireBothManagers(t, id)
}

func TestAnEditThatComesWithTheStartNeedsApproval(t *testing.T) {
	p := newBoard(t)
	id := p.create(t, "normal", "high", "assess", "authorize")
	p.requireBothManagers(t, id)
	start := apptest.Fields{"op": "transition", "to": "implement", "with": apptest.Fields{"timing_reason": "Early"}}
	p.ben.Edit(t, id, apptest.Fields{"op": "set", "field": "title", "value": "Replace the exchange"}, start)
	p.requireBothManagers(t, id)
}

func TestTheApproversFollowTheRiskThatTheLeaderCalculates(t *testing.T) {
	p := newBoard(t)
	p.Set(t, p.service, "continuity_class", "critical")
	id := createChange(t, p.ben, "normal", p.Create(t, "service", apptest.Fields{"title": "Wiki"}), apptest.Fields{
		"risk": "low", "team": p.team,
	})
	p.ben.Transition(t, id, "assess", "authorize")
	p.Settle(t)
	p.ben.Edit(t, id, apptest.Fields{"op": "add", "field": "services", "value": p.service})
	p.requireBothManagers(t, id)
}
