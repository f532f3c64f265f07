package service

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

// AdvanceRequests gives a task to each team that has matches, erases what the teams have selected, and reports on the requests.
func (w *PrivacyWork) AdvanceRequests(ctx context.Context) (err error) {
	records := w.Desk.CommittedRecords()
	for _, request := range records.Find(governance.KindPrivacyRequest, nil) {
		err = errors.Join(err, w.advanceRequest(ctx, records, request))
	}
	return errors.Join(err, records.Err())
}

func (w *PrivacyWork) advanceRequest(ctx context.Context, records *desk.RecordCache, request *record.State) error {
	isClosed := w.Desk.IsFinished(request)
	switch progress := governance.ProgressOf(request); {
	case isClosed && progress.IsFinal:
		return nil
	case isClosed && progress.IsOutstanding():
		return w.reopen(ctx, request)
	}
	tasks := records.Referring(governance.KindPrivacyTask, governance.FieldRequest, request.ID)
	inputs := request.Origin(trait.FieldStatus).Edit.String()
	for _, task := range tasks {
		if w.Desk.IsFinished(task) && task.Origin(trait.FieldStatus).Author == (record.ID{}) {
			return w.reopen(ctx, task)
		}
		inputs += fmt.Sprint(w.Desk.IsFinished(task), task.SeenIn(governance.FieldSelected), isStaffed(records, task.RestrictedTo()))
	}
	return w.attempt(ctx, request, inputs, func() (governance.PrivacyProgress, error) {
		progress, err := w.advanceTasks(ctx, records, request, tasks)
		switch {
		case err != nil || !isClosed:
			return progress, err
		case progress.Open > 0:
			return progress, w.reopen(ctx, request)
		}
		progress.IsFinal = true
		return progress, w.eraseTerms(ctx, request)
	})
}

// eraseTerms erases the names in a finished erasure request, which are the last copy of them.
func (w *PrivacyWork) eraseTerms(ctx context.Context, request *record.State) error {
	if terms := request.Text(governance.FieldTerms); terms == "" || terms == record.Removed || !AllowsErasure(request) {
		return nil
	}
	return w.erase(ctx, []governance.PrivacyMatch{{Record: request.ID, Field: governance.FieldTerms}}, request.Text(trait.FieldNumber))
}

// isStaffed reports whether a team has an active member who may work on a privacy task.
func isStaffed(records *desk.RecordCache, team record.ID) bool {
	return slices.ContainsFunc(records.MembersOf(team), func(member record.ID) bool {
		roles, err := desk.RolesOf(records.Reader(), member)
		records.Fail(err)
		return denial(records.Desk(), roles, policy.TicketCreate).IsZero()
	})
}

// reopen undoes a closure that new matches have overtaken, or that guardPrivacy does not judge, such as that by a confirmed rule.
func (w *PrivacyWork) reopen(ctx context.Context, state *record.State) error {
	machine, _ := w.Desk.Workflow(state.Kind)
	return w.edit(ctx, state, desk.TransitionTo(state, machine.Initial()))
}

func (w *PrivacyWork) advanceTasks(
	ctx context.Context, records *desk.RecordCache, request *record.State, tasks []*record.State,
) (progress governance.PrivacyProgress, err error) {
	for _, task := range tasks {
		err = cmp.Or(err, w.eraseSelected(ctx, request, task)) // one team's failure holds up no other
	}
	matches, findErr := w.Find(ctx, request)
	if findErr != nil {
		return progress, findErr
	}
	byTeam := map[record.ID][]governance.PrivacyMatch{}
	for _, match := range matches {
		byTeam[match.Team] = append(byTeam[match.Team], match)
	}
	tasksOf, isWorking := map[record.ID][]*record.State{}, map[record.ID]bool{}
	countOpen := func(team record.ID) {
		isWorking[team] = true
		progress.Open++
		if !isStaffed(records, team) {
			progress.Unstaffed++
		}
	}
	for _, task := range tasks {
		progress.Tasks++
		tasksOf[task.RestrictedTo()] = append(tasksOf[task.RestrictedTo()], task)
		if !w.Desk.IsFinished(task) {
			countOpen(task.RestrictedTo())
		}
	}
	for team, found := range byTeam {
		if isWorking[team] || len(tasksOf[team]) == 0 && identity.IsMember(w.Store, request.Created.Author, team) {
			continue
		}
		if fresh := governance.NewMatches(found, tasksOf[team]); len(fresh) > 0 {
			progress.Tasks++
			countOpen(team)
			err = cmp.Or(err, w.createTask(ctx, request, team, governance.MatchedValue(recordsOf(found), fresh)))
		} else if AllowsErasure(request) && slices.ContainsFunc(found, func(m governance.PrivacyMatch) bool { return m.IsErasable }) {
			progress.Kept++
		}
	}
	return progress, err
}

// createTask gives the task a random id, because one that follows from the request would let outsiders ask which teams have a task.
func (w *PrivacyWork) createTask(ctx context.Context, request *record.State, team record.ID, matched record.Value) error {
	draft, id, err := w.Desk.CreationDraft(desk.Actor{}, desk.Creation{Kind: governance.KindPrivacyTask, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(request.Text(trait.FieldNumber) + " " + request.Text(trait.FieldTitle)),
		trait.FieldTeam:  record.Ref(team), record.FieldRestrictedTo: record.Ref(team), governance.FieldRequest: record.Ref(request.ID),
		governance.FieldMatched: matched,
	}})
	if err == nil {
		err = w.propose(ctx, draft)
	}
	if err == nil && w.Desk.CommittedRecords().Get(id) == nil {
		return errNotCommitted
	}
	return err
}

// eraseSelected erases what a member has selected, as far as the leader finds it among the team's matches. The authority is that of the
// person who made the request, so the member needs no permission to erase and can erase nothing else.
func (w *PrivacyWork) eraseSelected(ctx context.Context, request, task *record.State) error {
	keys := governance.ListedIDs(task, governance.FieldSelected)
	if len(keys) == 0 || !AllowsErasure(request) {
		return nil
	}
	isSelected := func(m governance.PrivacyMatch) bool {
		return m.IsErasable && m.Team == task.RestrictedTo() && slices.Contains(keys, m.Key())
	}
	matches, err := w.Find(ctx, request)
	if err != nil {
		return err
	}
	why := fmt.Sprintf("%s (%s)", request.Text(trait.FieldNumber), w.Desk.NameOf(task.Origin(governance.FieldSelected).Author))
	if err := w.erase(ctx, matchesWhere(matches, isSelected), why); err != nil {
		return err
	}
	if left, err := w.Find(ctx, request); err != nil || slices.ContainsFunc(left, isSelected) {
		return cmp.Or[error](err, errNotCommitted)
	}
	return w.edit(ctx, task, task.SetMutation(governance.FieldSelected, governance.IDList(nil)))
}

type PrivacyRequestInput struct {
	site.LocaleParams
	Body struct {
		Type   string   `json:"type" enum:"access,erasure,retention"`
		Person string   `json:"person,omitempty" doc:"the id of their record, where they have one"`
		Also   []string `json:"also,omitempty" doc:"further spellings, former names, numbers"`
		Rule   string   `json:"rule,omitempty" doc:"the retention rule, for the type retention"`
	}
}

// OpenPrivacyRequest asks the leader to search other teams' restricted records for a person, or for those past a retention period.
func OpenPrivacyRequest(
	ctx context.Context, r *site.ReadContext, in *PrivacyRequestInput, localizer site.Localizer,
) (none site.RecordSummary, _ error) {
	fields := map[string]record.Value{
		trait.FieldTitle: record.Text(localizer.Term(r.Label(governance.KindPrivacyRequest, governance.FieldRequestType, in.Body.Type))),
		trait.FieldOwner: record.Ref(r.Actor.Person), governance.FieldRequestType: record.Text(in.Body.Type),
	}
	if in.Body.Type == governance.ForRetention {
		rule, err := r.Find(ctx, governance.KindRetention, in.Body.Rule)
		if err != nil {
			return none, err
		}
		if _, err := DryRunRetention(ctx, r, rule, localizer); err != nil {
			return none, err // a request with an invalid rule could never be finished
		}
		for _, name := range []string{governance.FieldRetainedKind, governance.FieldRetentionMonths} {
			fields[name] = rule.Shown(name)
		}
	} else {
		person, names, err := findSubject(ctx, r, in.Body.Person, in.Body.Also)
		if err != nil {
			return none, err
		}
		terms := governance.TermsOf(cmp.Or(r.Cache.Get(person), &record.State{}), names.Written)
		if terms == "" {
			return none, fault.New(fault.Invalid, "api.openPrivacyRequest", governance.NameRequiredMessage)
		}
		fields[governance.FieldSubject] = record.Ref(person)
		fields[governance.FieldTerms] = record.Text(terms)
	}
	request, err := r.Desk.Create(ctx, r.Actor, desk.Creation{Kind: governance.KindPrivacyRequest, Fields: fields})
	if err != nil {
		return none, err
	}
	return site.RecordSummary{ID: request.ID.String(), Kind: request.Kind, Title: request.Text(trait.FieldTitle)}, nil
}
