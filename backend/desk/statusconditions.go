package desk

import (
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// StatusCondition is something that must stay true while a record has certain statuses. Edits that are each valid can break it together, so
// the leader withdraws the status for as long as it is false. The kind needs trait.ConditionFields.
type StatusCondition struct {
	Statuses []string
	Holds    func(records *RecordCache, state *record.State) bool
	// Fallback is the status that the record has meanwhile, and Note tells people why.
	Fallback string
	Note     i18n.Text
	// KeepsTime dates the leader's transitions like the status that they replace.
	KeepsTime bool
	// Action names the leader's edits.
	Action string
	// Triggers lists the kinds whose edits can affect the condition. Affected returns the records to check after an edit of state, in
	// groups that share a status.
	Triggers []string
	Affected func(records *RecordCache, state *record.State) [][]*record.State
}

// Mark is a KindRules.Complete that notes that the author of a status saw the condition hold. Imports and earlier releases never promised
// that, so their statuses stand.
func (s StatusCondition) Mark(d *Desk, state *record.State, action string, mutations []record.Mutation) ([]record.Mutation, error) {
	to := ValuesOf(state.ID, mutations)[trait.FieldStatus].AsText()
	if action != ActionImport && slices.Contains(s.Statuses, to) && !hasMetCondition(state) && s.Holds(d.Records(), state) {
		mutations = append(mutations, state.SetMutation(trait.FieldConditionMet, record.Flag(true)))
	}
	return mutations, nil
}

func hasMetCondition(state *record.State) bool { return state.Shown(trait.FieldConditionMet).AsFlag() }

// Job returns the job that withdraws and restores statuses.
func (s StatusCondition) Job() Job {
	mayHaveWork := func(_ *Desk, state *record.State) bool { return slices.Contains(s.Triggers, state.Kind) }
	return Job{MayHaveWork: mayHaveWork, Propose: func(c *JobContext) (drafts []record.Draft, _ error) {
		if !mayHaveWork(c.Desk, c.State) {
			return nil, nil
		}
		records := c.Desk.RecordsFrom(c.Reader)
		for _, group := range s.Affected(records, c.State) {
			if !slices.ContainsFunc(group, hasMetCondition) {
				continue
			}
			for _, state := range group {
				if to := s.dueStatus(records, state); to != "" {
					drafts = append(drafts, s.draft(records, state, to))
				}
			}
		}
		return drafts, records.Err()
	}}
}

// SystemAction describes the job's edits, for registration under Action.
func (s StatusCondition) SystemAction() SystemAction {
	return SystemAction{SkipsWorkflow: true, IsObsolete: func(c *ProposalContext) (bool, error) {
		records, step := c.Desk.RecordsFrom(c.Reader), &c.Edit.Mutations[0]
		isDue := c.State != nil && c.State.Text(trait.FieldStatus) == step.From && s.dueStatus(records, c.State) == step.Value.AsText()
		return !isDue, records.Err()
	}}
}

// dueStatus returns the status to which the leader has to move a record, or "".
func (s StatusCondition) dueStatus(records *RecordCache, state *record.State) (to string) {
	isWithdrawn := state.Origin(trait.FieldWithdrawnStatus).Edit == state.Origin(trait.FieldStatus).Edit
	switch by := state.Origin(trait.FieldStatus); {
	case state.Archived:
	case slices.Contains(s.Statuses, state.Text(trait.FieldStatus)) && !s.Holds(records.WhenFinished(state), state):
		to = s.Fallback
	case isWithdrawn && by.Author == record.ID{} && s.Holds(records, state):
		to = state.Text(trait.FieldWithdrawnStatus)
	}
	if machine, hasWorkflow := records.Desk().WorkflowOf(state); !hasWorkflow || machine.Label(to) == to {
		return "" // a custom workflow may lack the status
	}
	return to
}

func (s StatusCondition) draft(records *RecordCache, state *record.State, to string) record.Draft {
	replaced, mutations := state.Origin(trait.FieldStatus), []record.Mutation{TransitionTo(state, to)}
	if s.KeepsTime {
		mutations[0].On = replaced.When()
	}
	if to == s.Fallback {
		text := records.Desk().LocaleFor(records.Get(replaced.Author)).Text(s.Note)
		mutations = append(mutations, state.SetMutation(trait.FieldWithdrawnStatus, state.Shown(trait.FieldStatus)), record.Mutation{
			Op: record.OpAppend, Record: state.ID, Field: trait.FieldNotes,
			Item:  uuid.NewSHA1(state.ID, []byte(s.Action+replaced.Edit.String())),
			Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
		})
	}
	return SystemDraft(state.Space, s.Action, mutations)
}
