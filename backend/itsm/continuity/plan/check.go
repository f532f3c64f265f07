package plan

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Finding is something that is wrong with a plan, with the way out of it.
type Finding struct {
	Sentence string
	Blocks   bool      // the plan is not put into force with it
	About    record.ID // the step or role at which it is put right; zero: the plan
}

// InUse reports whether a record is a plan that can be started or included.
func InUse(plan *record.State) bool {
	return plan.Kind == KindPlan && !plan.Archived && plan.Shown(trait.FieldStatus).AsText() != Retired
}

// Check gives a plan's steps with their planned times, counted from the zero time, and all that is wrong with it.
func Check(records Records, plan *record.State) (*Forecast, []Finding) {
	steps, findings := Course(records, plan)
	if len(steps) == 0 {
		findings = append(findings, Finding{Sentence: NoSteps, Blocks: true})
	}
	roles := RolesOf(records, steps)
	forecast := (&Event{Steps: steps, TakeUp: usualTakeUp}).Forecast(roles, time.Time{})
	findings = append(findings, unstaffed(steps, roles)...)
	for i := range forecast.Steps {
		if step := &steps[i]; len(step.Answers) == 1 {
			findings = append(findings, Finding{About: step.Record(), Sentence: fmt.Sprintf("“%s” has only one answer. Enter each by itself.", step.Title)})
		}
		if step := &forecast.Steps[i]; step.Behind != nil && step.Slack == 0 {
			findings = append(findings, Finding{About: step.Record(), Sentence: fmt.Sprintf(
				"%s has both “%s” and “%s”, which waits %d min for that. Give one of them to somebody else.",
				titleOf(records.One(step.Person)), step.Behind.Title, step.Title, Minutes(step.Begin.Sub(step.Ready)),
			)})
		}
	}
	return forecast, findings
}

// NoSteps is said of an empty plan.
const NoSteps = "The plan has no steps yet. Add the first one."

func unstaffed(steps []Step, roles map[record.ID]Role) (findings []Finding) {
	told := map[record.ID]bool{}
	for i := range steps {
		step := &steps[i]
		role, there := roles[step.Role]
		switch {
		case told[step.Role]:
		case !there:
			sentence := fmt.Sprintf("Nobody does “%s”. Give the step a role, or the plan a leading role.", step.Title)
			findings = append(findings, Finding{Sentence: sentence, Blocks: true, About: step.Record()})
		case role.Holder == record.ID{}:
			sentence := fmt.Sprintf("Nobody who works here holds the role “%s”. Name somebody for it.", role.Title)
			findings = append(findings, Finding{Sentence: sentence, Blocks: true, About: role.ID})
		case role.Deputy == record.ID{}:
			findings = append(findings, Finding{Sentence: fmt.Sprintf("The role “%s” has no deputy. Name a second person.", role.Title), About: role.ID})
		}
		told[step.Role] = true
	}
	return findings
}

// Guarded reports whether Refusal has anything to say about a field.
func Guarded(field string) bool {
	return field == FieldAfter || field == FieldDecision || field == FieldIncludes || field == FieldMinutes
}

// Refusal says why a value cannot be written to a step of a plan: it closes a circle, or is no duration. "": it can.
func Refusal(records Records, plan, step record.ID, field string, value record.Value) string {
	switch field {
	case FieldAfter, FieldDecision:
		if way := wayTo(records, value.AsRef(), step, awaitedBy, map[record.ID]bool{}); way != nil {
			return circleOfSteps(way).Sentence
		}
	case FieldIncludes:
		included := func(by *record.State) (plans []record.ID) {
			for _, one := range records.Naming(KindStep, FieldPlan, by.ID) {
				plans = append(plans, one.Shown(FieldIncludes).AsRef())
			}
			return plans
		}
		if way := wayTo(records, value.AsRef(), plan, included, map[record.ID]bool{}); way != nil {
			return circleOfPlans(way).Sentence
		}
	case FieldMinutes:
		if value.AsInteger() != int64(boundedMinutes(value)) {
			return "A step takes between no time and a year. Give it in minutes."
		}
	}
	return ""
}

// wayTo gives the records from one to another, both included; nil: nothing leads there.
func wayTo(records Records, from, to record.ID, next func(*record.State) []record.ID, tried map[record.ID]bool) []*record.State {
	state := records.One(from)
	if state == nil || tried[from] {
		return nil
	}
	if from == to {
		return []*record.State{state}
	}
	tried[from] = true
	for _, id := range next(state) {
		if way := wayTo(records, id, to, next, tried); way != nil {
			return slices.Insert(way, 0, state)
		}
	}
	return nil
}

func round(circle []*record.State) string {
	titles := make([]string, 0, len(circle)+1)
	for _, state := range circle {
		titles = append(titles, titleOf(state))
	}
	return strings.Join(append(titles, titles[0]), " → ")
}

func circleOfSteps(circle []*record.State) Finding {
	last := circle[len(circle)-1]
	return Finding{Blocks: true, About: last.ID, Sentence: fmt.Sprintf(
		"These steps wait for each other: %s. Do not let “%s” wait for “%s”.", round(circle), titleOf(last), titleOf(circle[0]),
	)}
}

func circleOfPlans(circle []*record.State) Finding {
	return Finding{Blocks: true, Sentence: fmt.Sprintf("These plans include each other: %s. Move what they share into a plan of its own.", round(circle))}
}

func planGone(step *record.State) Finding {
	return Finding{Blocks: true, About: step.ID, Sentence: fmt.Sprintf("“%s” includes a plan that is retired or gone. Choose another one.", titleOf(step))}
}

func answerGone(step *record.State) Finding {
	return Finding{Blocks: true, About: step.ID, Sentence: fmt.Sprintf("“%s” waits for an answer that nobody can give. Choose another one.", titleOf(step))}
}

func tooLong() Finding {
	return Finding{Blocks: true, Sentence: fmt.Sprintf("The plan has more than %d steps; the rest is left out. Split it.", StepsMax)}
}
