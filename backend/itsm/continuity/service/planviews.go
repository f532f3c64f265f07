package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/bia"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// RecoverySchedule holds the steps of a plan or an event. All times are minutes from the start of the outage.
type RecoverySchedule struct {
	Steps    []RecoveryStep    `json:"steps" doc:"in dependency order"`
	Services []ServiceRecovery `json:"services"`
	Recovery int               `json:"recovery" doc:"when the last service is restored"`
	RTO      int               `json:"rto" doc:"0: there is no objective"`
}

// RecoveryStep is one step of a RecoverySchedule. It has actual times where they are known, and forecasts otherwise.
type RecoveryStep struct {
	Key       string        `json:"key"`
	Number    int           `json:"number"`
	Own       string        `json:"own" doc:"the plan's direct step that is or includes this step"`
	Title     string        `json:"title"`
	From      string        `json:"from" doc:"the included plan that it comes from"`
	HTML      string        `json:"html" doc:"the instructions, sanitised"`
	Text      string        `json:"-"`
	Runbook   string        `json:"runbook" doc:"the path of its runbook"`
	Contacts  []RoleContact `json:"contacts"`
	Role      *RoleContact  `json:"role,omitempty"`
	People    []site.Ref    `json:"people" doc:"everybody who started or finished it, or else its assignee"`
	After     []int         `json:"after" doc:"the numbers of the steps on which it depends"`
	Answers   []string      `json:"answers" doc:"the options of a decision"`
	Given     []string      `json:"given" doc:"the chosen options; several if people decided separately"`
	OnlyIf    []string      `json:"onlyIf" doc:"the decision answers for which the step applies"`
	Status    string        `json:"standing" enum:"waiting,ready,begun,done,left_out"`
	Minutes   int           `json:"minutes" doc:"the planned duration"`
	Ready     int           `json:"ready"`
	Begin     int           `json:"begin"`
	End       int           `json:"end"`
	Late      int           `json:"late" doc:"its own delay, not counting time spent waiting for other steps"`
	Slack     int           `json:"slack" doc:"0 on the critical path"`
	ToDeputy  bool          `json:"toDeputy" doc:"it passed to the deputy because it was not started in time"`
	Mine      bool          `json:"mine"`
	Contested bool          `json:"contested" doc:"its record has a sync conflict"`
}

// ServiceRecovery says when a service is restored.
type ServiceRecovery struct {
	Service  site.Ref `json:"service"`
	Back     int      `json:"back"`
	RTO      int      `json:"rto" doc:"0: there is no objective"`
	RPO      *int     `json:"rpo,omitempty"`
	Unproven bool     `json:"unproven,omitempty" doc:"in an exercise: its recovery step is not done, so back is no measured time"`
}

// PlanView is a plan with its forecast schedule.
type PlanView struct {
	RecoverySchedule
	Own      []DirectStep  `json:"own" doc:"the plan's direct steps, as written"`
	Findings []PlanFinding `json:"findings"`
}

// DirectStep is a step of the plan itself, on which its other steps can depend.
type DirectStep struct {
	ID      string   `json:"id"`
	Title   string   `json:"title"`
	Answers []string `json:"answers"`
}

// PlanFinding is a defect in a plan.
type PlanFinding struct {
	Sentence i18n.Text `json:"sentence"`
	Blocks   bool      `json:"blocks" doc:"the finding prevents the plan from being approved for use"`
	About    *site.Ref `json:"about,omitempty"`
}

// GetPlanSchedule returns a recovery plan's forecast schedule with rendered instructions and its validation findings. It also lists the
// steps that the plan defines itself, as opposed to those of the plans that it includes.
func GetPlanSchedule(ctx context.Context, r *site.ReadContext, state *record.State) (PlanView, error) {
	schedule, findings := plannedSchedule(r, state)
	view := PlanView{RecoverySchedule: withRenderedInstructions(r, schedule), Own: []DirectStep{}, Findings: []PlanFinding{}}
	for _, finding := range findings {
		view.Findings = append(view.Findings, PlanFinding{
			Sentence: finding.Sentence, Blocks: finding.Blocking, About: r.Ref(finding.About),
		})
	}
	for _, step := range r.Cache.Referring(plan.KindStep, plan.FieldPlan, state.ID) {
		view.Own = append(view.Own, DirectStep{
			ID: step.ID.String(), Title: step.Shown(trait.FieldTitle).AsText(), Answers: append([]string{}, plan.DecisionAnswers(step)...),
		})
	}
	var ownTitles []string
	for _, step := range schedule.Steps {
		if step.From == "" {
			ownTitles = append(ownTitles, step.Title)
		}
	}
	if warning, found := plan.SeparateProceduresWarning(ownTitles); found && state.Shown(trait.FieldStatus).AsText() == plan.Draft {
		view.Findings = slices.Insert(view.Findings, 0, PlanFinding{Sentence: warning})
	}
	changed, err := changedRunbookFindings(ctx, r, state, schedule.Steps)
	view.Findings = append(view.Findings, changed...)
	return view, err
}

// plannedSchedule returns the forecast schedule of a plan and its defects.
func plannedSchedule(r *site.ReadContext, state *record.State) (RecoverySchedule, []plan.Finding) {
	forecast, findings := plan.Validate(r.Cache, state)
	objectives := RecoveryObjectives(r.Cache)
	return buildSchedule(r, forecast, plan.RTO(state, slices.Collect(maps.Keys(forecast.RestoredAt)), objectives), objectives), findings
}

// buildSchedule converts a forecast to numbered steps and the recovery time and objectives of each service, earliest first. rto is in
// minutes.
func buildSchedule(r *site.ReadContext, forecast *plan.Forecast, rto int, objectives map[record.ID]bia.Objective) RecoverySchedule {
	schedule := RecoverySchedule{Steps: []RecoveryStep{}, Services: []ServiceRecovery{}, Recovery: forecast.RecoveryMinutes(), RTO: rto}
	numbers := map[string]int{}
	for i := range forecast.Steps {
		numbers[forecast.Steps[i].Key] = i + 1
		schedule.Steps = append(schedule.Steps, recoveryStepView(r, &forecast.Steps[i], forecast.Start, numbers))
	}
	for id, at := range forecast.RestoredAt {
		schedule.Services = append(schedule.Services, ServiceRecovery{
			Service: *cmp.Or(r.Ref(id), &site.Ref{}), Back: plan.Minutes(at.Sub(forecast.Start)), RTO: objectives[id].RTO,
			RPO: rpoOf(objectives[id]),
		})
	}
	slices.SortFunc(schedule.Services, func(a, b ServiceRecovery) int {
		return cmp.Or(a.Back-b.Back, r.CompareNames(a.Service.Title, b.Service.Title))
	})
	return schedule
}

// recoveryStepView converts a step's progress to its view, with times in minutes from start. numbers maps step keys to their display
// numbers.
func recoveryStepView(r *site.ReadContext, p *plan.Progress, start time.Time, numbers map[string]int) RecoveryStep {
	own, _, _ := strings.Cut(p.Key, "/")
	people := p.By
	if len(people) == 0 && p.IsOpen() {
		people = []record.ID{p.Person}
	}
	step := RecoveryStep{
		Key: p.Key, Number: numbers[p.Key], Own: own, Title: p.Title, From: p.From, Contacts: []RoleContact{}, Role: roleContact(r, p.Role),
		People: r.Refs(people),
		After:  []int{}, Answers: append([]string{}, p.Answers...), Given: append([]string{}, p.GivenAnswers...), OnlyIf: []string{},
		Status:  string(p.Status),
		Minutes: p.Minutes, Ready: plan.Minutes(p.Ready.Sub(start)), Begin: plan.Minutes(p.Begin.Sub(start)),
		End:  plan.Minutes(p.End.Sub(start)),
		Late: max(plan.Minutes(p.Delay), 0), Slack: plan.Minutes(p.Slack), ToDeputy: p.ToDeputy,
		Mine: slices.Contains(people, r.Actor.Person),
	}
	if p.ToDeputy && step.Role.Holder != nil { // the role's holder can still take the step
		step.Mine = step.Mine || step.Role.Holder.Person.ID == r.Actor.Person.String()
	}
	for _, key := range p.After {
		step.After = append(step.After, numbers[key])
	}
	slices.Sort(step.After)
	for _, condition := range p.OnlyIf {
		step.OnlyIf = append(step.OnlyIf, condition.Answer)
	}
	if state := r.Cache.Get(p.Record()); state != nil {
		row, _ := r.Tables.Row(state.ID)
		step.Text, step.Runbook, step.Contested = state.Shown(trait.FieldDescription).AsText(), state.Shown(plan.FieldRunbook).AsText(),
			row.Conflicts > 0
		for _, id := range state.Refs(plan.FieldContacts) {
			if contact := roleContact(r, id); contact != nil {
				step.Contacts = append(step.Contacts, *contact)
			}
		}
	}
	return step
}

// withRenderedInstructions renders each step's instructions into its HTML field, in place, and returns the schedule.
func withRenderedInstructions(r *site.ReadContext, schedule RecoverySchedule) RecoverySchedule {
	for i := range schedule.Steps {
		if step := &schedule.Steps[i]; step.Text != "" {
			step.HTML = r.Markdown.HTML(step.Text)
		}
	}
	return schedule
}
