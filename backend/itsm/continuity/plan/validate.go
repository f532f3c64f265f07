package plan

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Finding is a defect of a plan. Its sentence also says how to fix it.
type Finding struct {
	Sentence string
	Blocking bool      // the plan cannot be put into force until this is fixed
	About    record.ID // the step or role to edit; zero for the plan itself
}

// IsUsable reports whether a record is a plan that can be activated or included.
func IsUsable(plan *record.State) bool {
	return plan.Kind == KindPlan && !plan.Archived && plan.Shown(trait.FieldStatus).AsText() != Retired
}

// Validate returns a plan's steps with their planned times, counted from the zero time, and all its defects.
func Validate(records Records, plan *record.State) (*Forecast, []Finding) {
	steps, findings := ExpandSteps(records, plan)
	if len(steps) == 0 {
		findings = append(findings, Finding{Sentence: NoStepsMessage, Blocking: true})
	}
	roles := RolesOf(records, steps)
	forecast := (&Event{Steps: steps, AcknowledgeTimeout: defaultAcknowledgeTimeout}).Forecast(roles, time.Time{})
	findings = append(findings, staffingFindings(steps, roles)...)
	for i := range forecast.Steps {
		if step := &steps[i]; len(step.Answers) == 1 {
			findings = append(findings, Finding{
				About: step.Record(), Sentence: fmt.Sprintf("“%s” has only one answer. Enter each by itself.", step.Title),
			})
		}
		if step := &forecast.Steps[i]; step.BlockedBy != nil && step.Slack == 0 {
			findings = append(findings, Finding{About: step.Record(), Sentence: fmt.Sprintf(
				"%s has both “%s” and “%s”, which waits %d min for that. Give one of them to somebody else.",
				titleOf(records.Get(step.Person)), step.BlockedBy.Title, step.Title, Minutes(step.Begin.Sub(step.Ready)),
			)})
		}
	}
	return forecast, findings
}

// NoStepsMessage is the finding for an empty plan.
const NoStepsMessage = "The plan has no steps yet. Add the first one."

// staffingFindings reports steps without a role, and roles without a holder or deputy, once per role.
func staffingFindings(steps []Step, roles map[record.ID]Role) (findings []Finding) {
	reported := map[record.ID]bool{}
	for i := range steps {
		step := &steps[i]
		role, found := roles[step.Role]
		switch {
		case reported[step.Role]:
		case !found:
			sentence := fmt.Sprintf("Nobody does “%s”. Give the step a role, or the plan a leading role.", step.Title)
			findings = append(findings, Finding{Sentence: sentence, Blocking: true, About: step.Record()})
		case role.Holder == record.ID{}:
			sentence := fmt.Sprintf("Nobody who works here holds the role “%s”. Name somebody for it.", role.Title)
			findings = append(findings, Finding{Sentence: sentence, Blocking: true, About: role.ID})
		case role.Deputy == record.ID{}:
			findings = append(findings, Finding{
				Sentence: fmt.Sprintf("The role “%s” has no deputy. Name a second person.", role.Title), About: role.ID,
			})
		}
		reported[step.Role] = true
	}
	return findings
}

// IsValidatedStepField reports whether StepFieldRefusal checks a field.
func IsValidatedStepField(field string) bool {
	return field == FieldAfter || field == FieldDecision || field == FieldIncludes || field == FieldMinutes
}

// StepFieldRefusal explains why a value cannot be written to a step: it would create a cycle, or the duration is out of range. It
// returns "" if the value is acceptable.
func StepFieldRefusal(records Records, plan, step record.ID, field string, value record.Value) string {
	switch field {
	case FieldAfter, FieldDecision:
		if path := findPath(records, value.AsRef(), step, prerequisites, map[record.ID]bool{}); path != nil {
			return stepCycleFinding(path).Sentence
		}
	case FieldIncludes:
		included := func(by *record.State) (plans []record.ID) {
			for _, planStep := range records.Referring(KindStep, FieldPlan, by.ID) {
				plans = append(plans, planStep.Shown(FieldIncludes).AsRef())
			}
			return plans
		}
		if path := findPath(records, value.AsRef(), plan, included, map[record.ID]bool{}); path != nil {
			return planCycleFinding(path).Sentence
		}
	case FieldMinutes:
		if value.AsInteger() != int64(boundedMinutes(value)) {
			return "A step takes between no time and a year. Give it in minutes."
		}
	}
	return ""
}

// findPath returns a path between two records, including both ends, or nil if there is none.
func findPath(records Records, from, to record.ID, next func(*record.State) []record.ID, visited map[record.ID]bool) []*record.State {
	state := records.Get(from)
	if state == nil || visited[from] {
		return nil
	}
	if from == to {
		return []*record.State{state}
	}
	visited[from] = true
	for _, id := range next(state) {
		if path := findPath(records, id, to, next, visited); path != nil {
			return slices.Insert(path, 0, state)
		}
	}
	return nil
}

// formatCycle formats a cycle as "A → B → A".
func formatCycle(cycle []*record.State) string {
	titles := make([]string, 0, len(cycle)+1)
	for _, state := range cycle {
		titles = append(titles, titleOf(state))
	}
	return strings.Join(append(titles, titles[0]), " → ")
}

// stepCycleFinding returns the blocking finding for steps that wait for each other. It points to the last step of the cycle.
func stepCycleFinding(cycle []*record.State) Finding {
	last := cycle[len(cycle)-1]
	return Finding{Blocking: true, About: last.ID, Sentence: fmt.Sprintf(
		"These steps wait for each other: %s. Do not let “%s” wait for “%s”.", formatCycle(cycle), titleOf(last), titleOf(cycle[0]),
	)}
}

func planCycleFinding(cycle []*record.State) Finding {
	return Finding{
		Blocking: true,
		Sentence: fmt.Sprintf("These plans include each other: %s. Move what they share into a plan of its own.", formatCycle(cycle)),
	}
}

func missingPlanFinding(step *record.State) Finding {
	return Finding{
		Blocking: true, About: step.ID,
		Sentence: fmt.Sprintf("“%s” includes a plan that is retired or gone. Choose another one.", titleOf(step)),
	}
}

func missingAnswerFinding(step *record.State) Finding {
	return Finding{
		Blocking: true, About: step.ID,
		Sentence: fmt.Sprintf("“%s” waits for an answer that nobody can give. Choose another one.", titleOf(step)),
	}
}

func tooManyStepsFinding() Finding {
	return Finding{Blocking: true, Sentence: fmt.Sprintf("The plan has more than %d steps; the rest is left out. Split it.", MaxSteps)}
}
