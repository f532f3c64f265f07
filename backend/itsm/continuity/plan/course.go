package plan

import (
	"cmp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

const (
	// StepsMax bounds the steps of a plan, with those of the plans that it includes.
	StepsMax = 500
	// StepMinutesMax is a year: more is a slip of the key.
	StepMinutesMax = 365 * 24 * 60
)

// Step is one thing to do.
type Step struct {
	// Key is the id of its record, behind those of the steps that include its plan, with slashes between.
	Key      string
	Title    string
	From     string // the title of the included plan that it comes from
	Minutes  int
	Role     record.ID
	After    []string // keys
	Restores []record.ID
	Answers  []string // of a decision
	OnlyIf   []Condition
}

// Condition is that a decision was given a certain answer.
type Condition struct{ Decision, Answer string }

// Record gives the id of the record that says how the step is done.
func (s *Step) Record() record.ID {
	id, _ := uuid.Parse(s.Key[strings.LastIndex(s.Key, "/")+1:]) // another key names no record
	return id
}

// excludes reports whether two steps belong to different answers of one decision.
func (s *Step) excludes(other *Step) bool {
	for _, mine := range s.OnlyIf {
		if slices.ContainsFunc(other.OnlyIf, func(c Condition) bool { return c.Decision == mine.Decision && c.Answer != mine.Answer }) {
			return true
		}
	}
	return false
}

// Course gives the steps of a plan and of all that it includes, each behind those that it waits for, and what is wrong with their order.
// Two people who are apart can close a circle that neither sees. It is cut and named, so that the plan can still be started.
func Course(records Records, plan *record.State) ([]Step, []Finding) {
	u := &unfolding{records: records}
	u.plan(plan, Step{}, nil)
	if u.met > StepsMax {
		u.findings = append(u.findings, tooLong())
	}
	return u.steps, u.findings
}

type unfolding struct {
	records  Records
	steps    []Step
	findings []Finding
	met      int
}

// plan adds the steps of a plan in the place of the step that includes it, and gives the keys of those that nothing in it waits for.
func (u *unfolding) plan(plan *record.State, place Step, around []*record.State) []string {
	if at := slices.IndexFunc(around, func(s *record.State) bool { return s.ID == plan.ID }); at >= 0 {
		u.findings = append(u.findings, circleOfPlans(around[at:]))
		return place.After
	}
	around = append(slices.Clip(around), plan)
	place.Role = cmp.Or(plan.Shown(FieldLeadRole).AsRef(), place.Role)
	first := len(u.steps)
	ends := map[record.ID][]string{}
	for _, state := range u.inOrder(plan.ID) {
		step := u.step(state, &place, ends)
		if state.Archived { // what waited for it waits for what it waited for
			ends[state.ID] = step.After
			continue
		}
		if u.met++; u.met > StepsMax {
			break
		}
		ends[state.ID] = u.add(state, step, around)
	}
	if len(u.steps) == first {
		return place.After
	}
	return finish(u.steps[first:], slices.Concat(place.Restores, plan.Refs(FieldRestores)))
}

// add takes a step in, or the plan that it stands for, and gives the keys to wait for.
func (u *unfolding) add(state *record.State, step Step, around []*record.State) []string {
	if id := state.Shown(FieldIncludes).AsRef(); id != (record.ID{}) {
		if included := u.records.One(id); included != nil && InUse(included) {
			step.Key += "/"
			step.From = titleOf(included)
			return u.plan(included, step, around)
		}
		u.findings = append(u.findings, planGone(state))
	}
	u.steps = append(u.steps, step)
	return []string{step.Key}
}

// finish gives the keys of the last steps, and has them bring back the services that no step names.
func finish(steps []Step, services []record.ID) (last []string) {
	awaited := map[string]bool{}
	for i := range steps {
		services = slices.DeleteFunc(services, func(id record.ID) bool { return slices.Contains(steps[i].Restores, id) })
		for _, key := range steps[i].After {
			awaited[key] = true
		}
	}
	for i := range steps {
		if !awaited[steps[i].Key] {
			steps[i].Restores = append(steps[i].Restores, services...)
			last = append(last, steps[i].Key)
		}
	}
	return last
}

func (u *unfolding) step(state *record.State, place *Step, ends map[record.ID][]string) Step {
	step := Step{
		Key: place.Key + state.ID.String(), Title: titleOf(state), From: place.From, Minutes: boundedMinutes(state.Shown(FieldMinutes)),
		Role: cmp.Or(state.Shown(FieldRole).AsRef(), place.Role), Restores: state.Refs(FieldRestores), Answers: Answers(state), OnlyIf: slices.Clip(place.OnlyIf),
	}
	for _, id := range awaitedBy(state) {
		step.After = append(step.After, ends[id]...)
	}
	slices.Sort(step.After)
	if step.After = slices.Compact(step.After); len(step.After) == 0 {
		step.After = place.After
	}
	if decision := u.records.One(state.Shown(FieldDecision).AsRef()); decision != nil && !state.Archived {
		condition := Condition{Decision: place.Key + decision.ID.String(), Answer: state.Shown(FieldAnswer).AsText()}
		if slices.Contains(step.After, condition.Decision) && slices.Contains(Answers(decision), condition.Answer) {
			step.OnlyIf = append(step.OnlyIf, condition)
		} else {
			u.findings = append(u.findings, answerGone(state))
		}
	}
	return step
}

func boundedMinutes(value record.Value) int {
	return int(min(max(value.AsInteger(), 0), StepMinutesMax))
}

// Answers gives those of a decision; none for another step.
func Answers(step *record.State) (answers []string) {
	for _, element := range step.Fields[FieldAnswers].Elements {
		answers = append(answers, strings.Join(strings.Fields(element.Value.AsText()), " "))
	}
	return answers
}

func awaitedBy(step *record.State) []record.ID {
	return append(step.Refs(FieldAfter), step.Shown(FieldDecision).AsRef())
}

// inOrder gives a plan's own steps as they were written, but each behind what it waits for. Archived ones that others wait for are among them.
func (u *unfolding) inOrder(plan record.ID) (ordered []*record.State) {
	placed := map[record.ID]bool{}
	var visit func(state *record.State, way []*record.State)
	visit = func(state *record.State, way []*record.State) {
		if state == nil || placed[state.ID] || state.Shown(FieldPlan).AsRef() != plan {
			return
		}
		if at := slices.IndexFunc(way, func(s *record.State) bool { return s.ID == state.ID }); at >= 0 {
			u.findings = append(u.findings, circleOfSteps(way[at:]))
			return
		}
		for _, id := range awaitedBy(state) {
			visit(u.records.One(id), append(way, state))
		}
		placed[state.ID] = true
		ordered = append(ordered, state)
	}
	for _, state := range u.records.Naming(KindStep, FieldPlan, plan) {
		visit(state, nil)
	}
	return ordered
}

// Services gives what some steps bring back, each once.
func Services(steps []Step) (services []record.ID) {
	for i := range steps {
		for _, id := range steps[i].Restores {
			if !slices.Contains(services, id) {
				services = append(services, id)
			}
		}
	}
	return services
}
