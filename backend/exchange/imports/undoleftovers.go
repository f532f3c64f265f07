package imports

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
)

// The records of two imports can use each other, as the halves of an interrupted and repeated import do. The first undo then has to leave
// its records over, and the second archives them with its own.

// addLeftovers adds a step for each record that the undo of one of the runs kept only because it was in use.
func (p *undoPlan) addLeftovers(ctx context.Context, runs []run) error {
	for _, other := range runs {
		if other.ID == p.run.ID || other.UndoneAt == nil || len(other.Runbooks) > 0 { // A kept runbook may need its files.
			continue
		}
		owner := &undoPlan{Imports: p.Imports, unfiltered: p.unfiltered, run: other, runs: p.runs}
		for _, id := range other.InUse {
			if p.byID[id] != nil {
				continue
			}
			step := &undoStep{id: id, leftBy: owner}
			if err := owner.planStep(ctx, step); err != nil {
				return err
			}
			if step.archives() {
				p.byID[id], p.steps = step, append(p.steps, step)
			}
		}
	}
	return nil
}

// dropUnrelatedLeftovers removes the leftovers that are still in use, and those that no chain of uses connects with the import's records.
func (p *undoPlan) dropUnrelatedLeftovers() {
	if !slices.ContainsFunc(p.steps, func(step *undoStep) bool { return step.leftBy != nil }) {
		return
	}
	neighbours, isRelated := map[*undoStep][]*undoStep{}, map[*undoStep]bool{}
	var queue []*undoStep
	for _, step := range p.steps {
		for _, needed := range step.needs {
			neighbours[step], neighbours[needed] = append(neighbours[step], needed), append(neighbours[needed], step)
		}
		if step.leftBy == nil {
			queue = append(queue, step)
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		if step := queue[0]; step.archives() && !isRelated[step] {
			isRelated[step], queue = true, append(queue, neighbours[step]...)
		}
	}
	p.steps = slices.DeleteFunc(p.steps, func(step *undoStep) bool { return step.leftBy != nil && !isRelated[step] })
}

// leftovers returns the created records that this undo keeps only because they are in use.
func (p *undoPlan) leftovers() (ids []record.ID) {
	for _, step := range p.steps {
		if step.leftBy == nil && step.isCreated && len(step.kept) == 1 && step.kept[0].Reason.ID() == keptInUse.ID() {
			ids = append(ids, step.id)
		}
	}
	return ids
}
