package form

import (
	"slices"

	"holdfast/backend/service/approval"
)

// firstYear is for how many months a monthly price counts where it matters how much something costs.
const firstYear = 12

// Approvers gives who has to agree to a request; nil: nobody. Which of them are asked may follow from the answers and the price, so it holds only while the
// request says what the answers say: text is what people read in it. Where somebody has written something else there, everybody is asked.
func (f *Filled) Approvers(text string) *approval.Policy {
	if f.form.Approval == nil || len(f.Wrong) > 0 || f.Text != text && f.unescaped != text {
		return f.form.Approval
	}
	return f.ApproversSoFar()
}

// ApproversSoFar gives who would have to agree with the answers that are there, while somebody still fills the form in.
func (f *Filled) ApproversSoFar() *approval.Policy {
	if f.form.Approval == nil {
		return nil
	}
	cost := f.Price.Once + firstYear*f.Price.Monthly
	policy := *f.form.Approval
	policy.Groups = slices.DeleteFunc(slices.Clone(policy.Groups), func(group approval.Asked) bool {
		return !meets(group.When, f.Given) || group.Over > 0 && cost <= group.Over
	})
	return &policy
}

// Work gives the tasks that the answers lead to. Where one is not needed, those after it wait for the ones before it. Of a request whose answers are not known,
// all are.
func (f *Filled) Work() []Task {
	var work []Task
	instead := map[string][]string{} // what to wait for in the place of a task that is not needed
	for _, task := range f.form.Tasks {
		var after []string
		for _, key := range task.After {
			waits, left := instead[key]
			if !left {
				waits = []string{key}
			}
			for _, one := range waits {
				if !slices.Contains(after, one) {
					after = append(after, one)
				}
			}
		}
		if len(f.Wrong) == 0 && !meets(task.When, f.Given) {
			instead[task.Key] = after
			continue
		}
		task.After, task.Label, task.Description = after, f.in(task.Label), f.in(task.Description)
		work = append(work, task)
	}
	return work
}

// Done gives what the caller is told when all tasks are done; "" where the form does not say.
func (f *Filled) Done() string { return f.in(f.form.Done) }
