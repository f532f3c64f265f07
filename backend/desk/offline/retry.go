package offline

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
)

// Retry takes a parked business action again, based on the records as they are now, and marks it as settled. parked holds its first edit
// and then those that wait with it, oldest first. corrections replace or add values of the first edit's record, whose id is returned. It
// fails as RetryDrafts does. A later edit that is refused on its own stays parked.
func Retry(ctx context.Context, d *desk.Desk, actor desk.Actor, parked []*record.Edit, corrections ...record.Pair) (record.ID, error) {
	var refused []*record.Edit
	var settled record.EditID
	announcesRefused := func(m record.Mutation) bool { return isAgentsReply(&m) && retry{parked: refused}.buildsOnParked(&m) }
	for i, edit := range parked {
		isListed := slices.ContainsFunc(parked, func(comment *record.Edit) bool { return desk.AttachesFileOf(edit, comment) })
		if isListed || edit.ID == settled || isEffectOf(edit, parked[:i]) || slices.ContainsFunc(edit.Mutations, announcesRefused) {
			continue
		}
		// Each action is saved by itself, because the next one must name it as seen.
		drafts, err := retry{d, actor, parked}.actionDrafts(edit, corrections)
		if corrections = nil; err != nil && i > 0 {
			refused = append(refused, edit)
			continue
		}
		if err == nil {
			_, err = d.Store().Append(ctx, drafts...)
		}
		if err == nil && i == 0 {
			settled, err = retry{d, actor, parked}.carryStatus(ctx, edit)
		}
		if err != nil {
			return record.ID{}, err
		}
	}
	return parked[0].Mutations[0].Record, nil
}

// RetryDrafts is the dry run of Retry. It returns the drafts for the first edit and its effects, but not those for later edits. It fails
// with the refusal's code if they would be refused again, and with fault.NotFound.
func RetryDrafts(d *desk.Desk, actor desk.Actor, parked []*record.Edit, corrections ...record.Pair) ([]record.Draft, error) {
	drafts, err := retry{d, actor, parked}.actionDrafts(parked[0], corrections)
	return drafts, namingFinalStatus(d, err, parked)
}

// DismissDrafts returns the drafts that mark an action's edits as settled without applying them. It fails with fault.Forbidden.
func DismissDrafts(d *desk.Desk, actor desk.Actor, parked []*record.Edit) (drafts []record.Draft, err error) {
	for _, edit := range parked {
		if len(edit.Mutations) == 0 {
			continue
		}
		draft := settlingDraft(actor, edit)
		draft.IsEffect = len(drafts) > 0
		if err := d.CheckLocally("desk.Dismiss", draft); err != nil {
			return nil, err
		}
		drafts = append(drafts, draft)
	}
	return drafts, nil
}

func settlingDraft(actor desk.Actor, parked *record.Edit) record.Draft {
	return record.Draft{Space: parked.Space, Author: actor.Person, Action: "settle", Mutations: []record.Mutation{
		{Op: record.OpSettle, Record: parked.Mutations[0].Record, Seen: []record.EditID{parked.ID}},
	}}
}

func isEffectOf(edit *record.Edit, others []*record.Edit) bool {
	return edit.IsEffect() && slices.ContainsFunc(others, func(other *record.Edit) bool { return other.ID == edit.First })
}

// retry is one person's attempt to apply the edits that wait together.
type retry struct {
	*desk.Desk
	actor  desk.Actor
	parked []*record.Edit
}

// actionDrafts returns the drafts that repeat and settle a parked edit, its effects and the files that its comments list.
func (r retry) actionDrafts(first *record.Edit, corrections []record.Pair) (drafts []record.Draft, err error) {
	if len(first.Mutations) == 0 {
		return nil, fault.New(
			fault.Conflict, desk.OpRetry,
			i18n.T("desk.retryUnreadable", "This edit cannot be read on this device, so it cannot be retried."),
		)
	}
	state, err := r.Store().View(first.Mutations[0].Record)
	if err != nil {
		return nil, err
	}
	whole, settling := desk.WithoutTeamMirror(AsDecided(first).WithoutRoutingNotes()), []record.Draft{settlingDraft(r.actor, first)}
	for _, file := range slices.Backward(r.parked) {
		if desk.AttachesFileOf(file, first) {
			settling = append(settling, settlingDraft(r.actor, file))
			whole.Mutations, whole.Blobs = slices.Concat(file.Mutations, whole.Mutations), slices.Concat(file.Blobs, whole.Blobs)
		}
	}
	for _, effect := range r.parked {
		if !effect.IsEffect() || effect.First != first.ID || len(effect.Mutations) == 0 {
			continue
		}
		settling = append(settling, settlingDraft(r.actor, effect))
		if state == nil || r.RulesOf(state.Kind).Cascade == nil { // a cascade is derived again, for the records that it concerns now
			whole.Mutations, whole.Blobs = append(whole.Mutations, effect.Mutations...), slices.Concat(whole.Blobs, effect.Blobs)
		}
	}
	whole.Mutations = slices.DeleteFunc(whole.Mutations, func(m record.Mutation) bool { return m.Op == record.OpSettle })
	issued := record.Origin{Edit: first.ID, Author: first.Author, At: first.Time}
	if membership.IssuesCredential(r.Desk, whole.Mutations) &&
		(first.Author != r.actor.Person || membership.KnownLosses(r.Records()).Revokes(issued)) {
		return nil, fault.New(fault.Forbidden, desk.OpRetry, i18n.T(
			"desk.retryCredential", "This edit issues a secret that only its author knows. Dismiss it, and generate a new one if needed.",
		))
	}
	if document := documentOf(r.Desk, whole.Mutations); document != nil {
		drafts, err = r.RulesOf(document.Kind).Repeat(r.Desk, r.actor, document.Record, withValues(whole.Mutations, corrections))
	} else if _, converts := conversion.In(whole.Mutations); converts && state != nil && first.Action != desk.ActionImport {
		drafts, err = r.conversionDrafts(state, whole.Mutations)
	} else {
		r.addressCurrentRecord(whole.Mutations)
		drafts, err = r.recordDrafts(whole, corrections)
	}
	if err != nil {
		return nil, err
	}
	if len(drafts) > 0 && (drafts[0].Space.Site() != first.Space.Site() || state != nil && sitemove.MovedTo(state) != "") {
		settling[0].Action = first.Action // it cannot join the retry at the new site, but is no dismissal
	}
	if state != nil && state.Space == first.Space {
		settling[0].Mutations = erasure.NamingKeptNotes(state, settling[0].Mutations[0], whole.Mutations)
	}
	drafts = desk.AsOneAction(append(drafts, settling...))
	drafts[0].Blobs = whole.Blobs
	for _, draft := range drafts {
		if err := r.CheckLocally(desk.OpRetry, draft); err != nil {
			return nil, err
		}
		// An administrator who applies somebody's import does not turn it into a migration.
		if draft.Author = first.Responsible(); first.Action == desk.ActionImport {
			if err := r.CheckProtectedFacts(r.Views(), draft); err != nil {
				return nil, err
			}
		}
	}
	return drafts, nil
}

// recordDrafts returns the drafts that repeat an edit on each of its records. corrections concern the first of them.
func (r retry) recordDrafts(edit *record.Edit, corrections []record.Pair) (all []record.Draft, err error) {
	done := map[record.ID]bool{}
	for _, m := range edit.Mutations {
		if done[m.Record] {
			continue
		}
		part, repeat := *edit, r.updateDrafts
		part.Mutations = slices.DeleteFunc(slices.Clone(edit.Mutations), func(o record.Mutation) bool { return o.Record != m.Record })
		if m.Op == record.OpCreate {
			repeat = r.creationDrafts
		}
		drafts, err := repeat(&part, corrections)
		if err != nil {
			return nil, err
		}
		all, corrections, done[m.Record] = append(all, drafts...), nil, true
	}
	return all, nil
}

// creationDrafts repeats the mutations that create one record.
func (r retry) creationDrafts(parked *record.Edit, corrections []record.Pair) ([]record.Draft, error) {
	id := parked.Mutations[0].Record
	if existing, err := r.Store().View(id); err != nil || existing != nil && !existing.IsPlaceholder() {
		return nil, cmp.Or[error](err, fault.New(record.ReasonExists, desk.OpRetry, record.ExistsMessage))
	}
	creating := r.parked[slices.IndexFunc(r.parked, func(e *record.Edit) bool { return e.Creates(id) })]
	mutations := withValues(parked.Mutations, corrections)
	return []record.Draft{{Space: creating.Space, Author: r.actor.Person, Action: parked.Action, Mutations: mutations}}, nil
}

// updateDrafts repeats the mutations of one existing record, on the record in which that continues.
func (r retry) updateDrafts(parked *record.Edit, corrections []record.Pair) ([]record.Draft, error) {
	old, err := r.Find(desk.OpRetry, parked.Mutations[0].Record)
	if err != nil {
		return nil, err
	}
	parked.Mutations = desk.WithoutIntermediateTransitions(parked) // the path led from a state that the record may have left
	isDecision := isJointDecision(r.Desk, old, parked.Mutations) || refuseMixedAmounts(r.Desk, old, parked.Mutations) != nil ||
		slices.ContainsFunc(parked.Mutations, func(m record.Mutation) bool { return m.Op == record.OpTransition })
	parked.Mutations = erasure.WithoutErased(withValues(WithShownAmounts(r.Desk, old, parked.Mutations), corrections))
	state, followed, err := FollowRecord(r.Desk, old, parked)
	if err != nil {
		return nil, err
	}
	isCorrected := func(field string) bool {
		return slices.ContainsFunc(corrections, func(c record.Pair) bool { return c.Field == field })
	}
	replaces := map[string]bool{}
	for _, m := range parked.Mutations {
		erased := append(erasure.ErasedFields(r.Desk, old, &m), erasure.ErasedFields(r.Desk, state, &m)...)
		if len(slices.DeleteFunc(erased, isCorrected)) > 0 {
			return nil, fault.New(erasure.ReasonErased, desk.OpRetry, erasure.Meanwhile)
		}
		// Nobody has a conflict with themselves: whoever applies a colleague's value gives up their own.
		givesUpOwn := m.Op == record.OpSet && parked.Author != r.actor.Person && state.Origin(m.Field).Author == r.actor.Person
		replaces[m.Field] = replaces[m.Field] || givesUpOwn || isCorrected(m.Field) ||
			r.buildsOnParked(&m) && (m.Op != record.OpText || m.Base.Equal(state.Shown(m.Field)))
	}
	retried, err := r.rebased(state, followed, replaces)
	if err != nil {
		return nil, err
	}
	if isDecision {
		retried = append(asWholeDecision(r.Desk, state, retried), Reinstatement(r.Desk, state, followed)...)
	}
	isHalfway := slices.ContainsFunc(retried, func(m record.Mutation) bool { return m.From == seenReversed })
	if !isHalfway && parked.Action != desk.ActionImport && endsBeforeStart(r.Desk, state, retried) {
		return nil, fault.New(fault.Invalid, desk.OpRetry, desk.EndsBeforeItBegins)
	}
	if len(retried) == 0 {
		return nil, nil
	}
	drafts, err := r.EditDrafts(r.actor, desk.Intent{Record: state.ID, Action: parked.Action, Mutations: retried})
	if err != nil {
		return nil, err
	}
	drafts = r.WithClaimOnStart(state, drafts, parked.Author, r.actor.Person)
	for i := 1; i < len(drafts); i++ {
		drafts[i].IsEffect = true // a lost claim must not hold up the decision
	}
	return drafts, nil
}

// rebased returns a parked edit's mutations for a record as it is now, without the entries that it already has. replaces holds the fields
// whose current values give way.
func (r retry) rebased(state *record.State, parked *record.Edit, replaces map[string]bool) (retried []record.Mutation, err error) {
	_, overridesPriority := desk.ValuesSetBy(parked.Mutations)[state.ID][trait.FieldPriorityReason]
	derivesPriority := !overridesPriority && parked.Action != desk.ActionImport && r.Kinds().Has(state.Kind, trait.Prioritised)
	for _, m := range parked.Mutations {
		distinguishReply(state, &m)
		if desk.HasAllEntries(state, []record.Mutation{m}) || m.Field == trait.FieldPriority && derivesPriority ||
			desk.IsClaimOnStart(parked.Action, parked.Mutations) && desk.HasAssignee(state) {
			continue
		}
		if replaces[m.Field] {
			replaceShown(r.Desk, state, &m)
		} else if m.Op == record.OpText && r.buildsOnParked(&m) {
			m.Seen = nil // it merges by its base with what others have added
		}
		if err := rebaseMutation(r.Desk, r.actor, parked, state, &m); err != nil {
			return nil, err
		}
		retried = append(retried, m)
	}
	return retried, nil
}

// buildsOnParked reports whether a mutation replaces a value of another edit that is being retried, which gets a new id.
func (r retry) buildsOnParked(m *record.Mutation) bool {
	return slices.ContainsFunc(r.parked, func(e *record.Edit) bool { return slices.Contains(m.Seen, e.ID) })
}

// WithdrawDrafts returns the drafts that undo parked edits: they dismiss them, and retract the notes in which their texts were kept.
func WithdrawDrafts(d *desk.Desk, actor desk.Actor, parked []*record.Edit) ([]record.Draft, error) {
	drafts, err := DismissDrafts(d, actor, parked)
	if err != nil {
		return nil, err
	}
	for _, edit := range parked {
		state, err := d.Store().View(edit.Mutations[0].Record)
		if err != nil {
			return nil, err
		}
		if state == nil {
			continue
		}
		// This is refused if there are no notes, or if the author may no longer write any. The edit is withdrawn all the same.
		retractions, _ := d.EditDrafts(
			actor, desk.Intent{Record: state.ID, Action: desk.ActionUndo, Mutations: desk.RetractComments(state, edit.ID)},
		)
		for _, draft := range retractions {
			draft.IsEffect = true
			drafts = append(drafts, draft)
		}
	}
	return drafts, nil
}
