package module_test

import (
	"testing"

	"holdfast/app/apptest"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site"
)

func TestADraftPlanWarnsOfSeparateProceduresUntilOneIsLeft(t *testing.T) {
	p := apptest.New(t)
	const text = "# Mirror\n## Steps to enable:\n### 1. Add\n### 2. Check\n## Steps to disable:\n### 1. Stop\n### 2. Delete\n"
	plan := apptest.Post[site.RecordView](t, p, "/plans/from-runbook", apptest.Fields{"text": text}).ID
	p.Set(t, plan, "lead_role", p.Create(t, "plan_role", apptest.Fields{"title": "Servers", "held_by": p.Actor().Person}))
	path := "/plans/" + plan + "/course"
	const warning = "“Steps to enable” and “Steps to disable”"
	apptest.AssertContains(t, p.Body(t, path), "Steps to enable › Check", "Steps to disable › Delete", warning)
	p.Transition(t, plan, "in_force")
	apptest.AssertOmits(t, p.Body(t, path), warning)
	p.Transition(t, plan, "draft")
	for _, step := range apptest.Get[continuityservice.PlanView](t, p, path).Steps[2:] {
		apptest.AssertContains(t, p.Body(t, path), warning)
		p.Edit(t, step.Own, apptest.Fields{"op": "archive"})
	}
	apptest.AssertOmits(t, p.Body(t, path), "separate procedures")
}

func TestAPlanSaysThatItsSourceRunbookWasRemoved(t *testing.T) {
	p := apptest.New(t)
	const path = "runbooks/failover.md"
	p.PublishFile(t, path, "---\ntitle: Failover\n---\n# Failover\n1. Stop it.\n2. Start it.\n")
	role := p.Create(t, "plan_role", apptest.Fields{"title": "Servers", "held_by": p.Actor().Person})
	create := func() string {
		plan := apptest.Post[site.RecordView](t, p, "/plans/from-runbook", apptest.Fields{"path": path}).ID
		p.Set(t, plan, "lead_role", role)
		return plan
	}
	draft, approved := create(), create()
	p.Transition(t, approved, "in_force")
	file, err := p.Services().Config.File(t.Context(), path, "")
	if err == nil {
		_, err = p.Parts().Config.Edit(t.Context(), path, "", file.Commit)
	}
	if err != nil {
		t.Fatal(err)
	}
	p.Publish(t)
	for _, plan := range []string{draft, approved} {
		apptest.AssertContains(t, p.Body(t, "/plans/"+plan+"/course"), "“Failover”, from which the plan was created, has been removed")
	}
	p.Transition(t, draft, "in_force")
	apptest.AssertOmits(t, p.Body(t, "/plans/"+draft+"/course"), "has been removed")
}
