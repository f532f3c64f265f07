package site

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Retirement asks to retire a record in favour of a successor.
type Retirement struct {
	Successor string `json:"successor" format:"uuid" doc:"an active record of the same kind"`
	By        string `json:"by,omitempty" enum:"archive,deactivate" doc:"omit it for a record that is retired already"`
}

var mergedAlready = i18n.T("retirement.merged", "This record was merged into another one. Undo the merge before you choose a successor.")

// Retire archives a record or deactivates a person, and names the successor in the same edit. The leader then reassigns the open work.
func Retire(ctx context.Context, r *ReadContext, state *record.State, in *Retirement) (RecordView, error) {
	const op = "api.Retire"
	to, err := ParseID(in.Successor)
	if err != nil {
		return RecordView{}, err
	}
	if earlier, _ := succession.Of(state); earlier.Scope == succession.Everything && sitemove.MovedTo(state) == "" {
		return RecordView{}, fault.New(fault.Invalid, op, mergedAlready)
	}
	choice, err := r.Desk.ChooseSuccessor(r.Actor, state, to, succession.OpenWork)
	if err != nil {
		return RecordView{}, err
	}
	intent := desk.Intent{Record: state.ID, Mutations: []record.Mutation{choice}}
	switch {
	case in.By == "archive":
		intent.Action, intent.Mutations = in.By, append(intent.Mutations, record.Mutation{Op: record.OpArchive})
	case in.By == "deactivate" && state.Kind == identity.Person:
		intent.Mutations = append(intent.Mutations, state.SetMutation(identity.FieldActive, record.Flag(false)))
	case in.By == "deactivate":
		return RecordView{}, fault.New(fault.Invalid, op, i18n.T(
			"retirement.onlyPeople", "Only a person can be deactivated. Set “by” to “archive” for any other record.",
		))
	case !succession.IsRetired(state) && !desk.IsOutOfUse(r.Desk, state):
		return RecordView{}, fault.New(fault.Invalid, op, i18n.T(
			"retirement.stillActive",
			"This record is still active. To retire it now, set “by” to “archive”, or to “deactivate” for a person.",
		))
	}
	return r.RecordResponse(r.Desk.Edit(ctx, r.Actor, intent))
}

// isRetiredStatus reports whether a status takes something out of use on which other records can depend.
func isRetiredStatus(v *Services, kind, status string) bool {
	return v.Kinds.Has(kind, trait.HasDependencies) && v.Desk.Phase(kind, status) == string(workflow.Closed)
}

// retires reports whether one of the mutations archives a record of a kind, deactivates it or takes it out of use.
func retires(v *Services, kind string, mutations []record.Mutation) bool {
	return slices.ContainsFunc(mutations, func(m record.Mutation) bool {
		return m.Op == record.OpArchive || m.Op == record.OpTransition && isRetiredStatus(v, kind, m.Value.AsText()) ||
			kind == identity.Person && m.Field == identity.FieldActive && m.Value.Equal(record.Flag(false))
	})
}

// withSuccessor adds the successor that the requests name for a record, if any, to the mutations that were parsed from them. It fails with
// fault.Invalid if they do not retire the record, or if the successor is unfit or is among the records that the same bulk edit retires.
func withSuccessor(
	v *Services, state *record.State, mutations []record.Mutation, requests []MutationRequest, retiring []record.ID,
) ([]record.Mutation, error) {
	const op = "api.withSuccessor"
	at := slices.IndexFunc(requests, func(request MutationRequest) bool { return request.Successors[state.ID.String()] != "" })
	if at < 0 {
		return mutations, nil
	}
	to, err := ParseID(requests[at].Successors[state.ID.String()])
	switch {
	case err != nil:
		return nil, err
	case succession.MergedInto(state) != (record.ID{}):
		return nil, fault.New(fault.Invalid, op, mergedAlready)
	case !retires(v, state.Kind, mutations):
		return nil, fault.New(fault.Invalid, op, desk.StillInUse)
	case slices.Contains(retiring, to):
		return nil, fault.New(fault.Invalid, op, i18n.T(
			"retirement.successorSelected", "This edit also retires the successor. Choose one that is not selected.",
		))
	}
	choice, err := v.Desk.ChooseSuccessor(v.Actor, state, to, succession.OpenWork, mutations...)
	return append(mutations, choice), err
}

// retiredInUse returns those of the changed records that their intents archive, deactivate or take out of use, although open records or
// the configuration refer to them.
func retiredInUse(ctx context.Context, r *ReadContext, intents []desk.Intent, changed []desk.BulkEdited) ([]Ref, error) {
	mutations := map[record.ID][]record.Mutation{}
	for i := range intents {
		mutations[intents[i].Record] = intents[i].Mutations
	}
	var ids []record.ID
	names := r.Config.Published().Configuration().NamedRecords()
	for _, edited := range changed {
		row, _ := r.Tables.Row(edited.Record)
		if !retires(r.Services, row.Kind, mutations[edited.Record]) || ctx.Err() != nil || r.Cache.Get(edited.Record) == nil {
			continue
		}
		state := r.Cache.Get(edited.Record)
		if slices.ContainsFunc(shownUses(r, state), func(use desk.Use) bool { return len(use.Records) > 0 }) ||
			slices.ContainsFunc(names, func(name config.NamedRecord) bool { return desk.IsNamedBy(r.Desk, state, name) }) {
			ids = append(ids, state.ID)
		}
	}
	return r.Refs(ids), ctx.Err()
}

// Vacancies lists the retired records that need a successor.
type Vacancies struct {
	Records []Ref `json:"records"`
}

// ListVacancies returns the retired records on which open records or the configuration still rely, or whose work waits in a queue, unless
// a successor is taking over. It is empty for anybody but an administrator.
func ListVacancies(_ context.Context, r *ReadContext) (Vacancies, error) {
	return Vacancies{r.Refs(vacancies(r))}, nil
}

func vacancies(r *ReadContext) []record.ID {
	if !r.Desk.IsAdministrator(r.Desk.Views(), r.Actor.Person) {
		return nil
	}
	return slices.DeleteFunc(r.Desk.RetiredInUse(), func(id record.ID) bool { return !isVacancy(r, r.Cache.Get(id)) })
}

func isVacancy(r *ReadContext, state *record.State) bool {
	if !succession.IsRetired(state) || state.IsPlaceholder() {
		return false
	}
	if progress := reassignmentOf(r, state); progress != nil && progress.Running {
		return false
	}
	relies := func(use desk.Use) bool { return len(use.Records) > 0 && desk.IsReliedOn(use.Field) }
	return slices.ContainsFunc(r.Desk.UsesOf(state, succession.OpenWork), relies) ||
		slices.ContainsFunc(filesNaming(r, state), func(file UseFile) bool { return file.Vacant })
}

// VacancyChecks returns a failed check while a retired record needs a successor.
func VacancyChecks(r *ReadContext) []Check {
	count := len(vacancies(r))
	if count == 0 {
		return nil
	}
	return []Check{{Name: "successor_needed", Count: count, Sentence: i18n.T(
		"retirement.check",
		"Archived records or inactive people that are still in use: {{.count}}. Choose their successors under Administration → Health.",
		"count", count,
	)}}
}
