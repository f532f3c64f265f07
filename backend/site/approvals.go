package site

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/merging"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
	"holdfast/backend/site/parked"
)

// ApprovalView is the status of a record's current approval round.
type ApprovalView struct {
	Round        string          `json:"round" doc:"send it back with a vote, so that the vote applies to the round that was shown"`
	Outcome      string          `json:"outcome" enum:"waiting,approved,refused"`
	Open         bool            `json:"open" doc:"whether the round still accepts votes"`
	Provisional  bool            `json:"provisional,omitempty" doc:"the round, a counted vote or the decision is not committed yet"`
	Until        *time.Time      `json:"until,omitempty" doc:"the deadline, after which anybody with an approver role can decide alone"`
	May          bool            `json:"may" doc:"whether you can vote, as an approver or a delegate"`
	Escalated    bool            `json:"escalated,omitempty" doc:"the deadline has passed, and your vote alone decides"`
	Reassignable []string        `json:"reassignable,omitempty" doc:"the ids of the approvers whose pending approval you may reassign"`
	NoApprover   bool            `json:"noApprover,omitempty" doc:"nobody is eligible to approve; it is routed as soon as somebody is"`
	TooFew       bool            `json:"tooFew,omitempty" doc:"too few people are eligible to give each group an approver of its own"`
	Distinct     bool            `json:"distinct,omitempty" doc:"each group needs the approval of a different person"`
	Assignable   bool            `json:"assignable,omitempty" doc:"it has no approver or too few, and you may assign one"`
	NeedsOther   bool            `json:"needsOther,omitempty" doc:"only the implementer has approved, so somebody else must too"`
	Unconfirmed  []Ref           `json:"unconfirmed,omitempty" doc:"the approvers whom an administrator has to confirm first"`
	For          *Ref            `json:"for,omitempty" doc:"the approver on whose behalf you would vote"`
	Groups       []ApprovalGroup `json:"groups"`
	Late         int             `json:"late" doc:"the number of votes cast after the decision; they are kept but not counted"`
	Cancelled    bool            `json:"cancelled,omitempty" doc:"the record was withdrawn or cancelled before a decision"`
}

// ApprovalGroup is a group of approvers, of whom a given number must approve.
type ApprovalGroup struct {
	Label    string  `json:"label"`
	Needed   int     `json:"needed"`
	Yes      int     `json:"yes"`
	Outcome  string  `json:"outcome" enum:"waiting,approved,refused"`
	Advisory bool    `json:"advisory,omitempty" doc:"the group's votes are not binding"`
	People   []Voter `json:"people"`
}

// Voter is an approver with their vote, if they have cast one.
type Voter struct {
	Person   Ref        `json:"person"`
	Vote     string     `json:"vote,omitempty" enum:"yes,no"`
	Reason   string     `json:"reason,omitempty"`
	By       *Ref       `json:"by,omitempty" doc:"the delegate who voted on their behalf"`
	At       *time.Time `json:"at,omitempty"`
	Pending  bool       `json:"pending,omitempty" doc:"not committed yet"`
	Imported bool       `json:"imported,omitempty" doc:"an import stated the vote; it was not cast here"`
}

// PendingApproval is a record that awaits approval.
type PendingApproval struct {
	Record    Ref            `json:"record"`
	Approval  ApprovalView   `json:"approval"`
	Change    *ChangeSummary `json:"change,omitempty" doc:"present if the record is a change"`
	Requester string         `json:"requester,omitempty" doc:"the name of a ticket's requester"`
}

// PendingDirectApproval is a ticket that awaits approval and has no configured approvers.
type PendingDirectApproval struct {
	Ref
	Requester string `json:"requester,omitempty" doc:"the name of the requester"`
}

// PendingApprovals lists the records that await the current user's approval.
type PendingApprovals struct {
	Records []PendingApproval       `json:"records"`
	Direct  []PendingDirectApproval `json:"direct,omitempty" doc:"tickets without configured approvers, which you may approve with a transition"`
}

// PendingApprovals returns the records that await the actor's vote or have been escalated to the actor, earliest deadline first.
func (se *Services) PendingApprovals() (PendingApprovals, error) {
	all := PendingApprovals{Records: []PendingApproval{}}
	r := se.NewReadContext()
	for _, id := range approvalCandidates(se) {
		state, err := se.Store.View(id)
		if err != nil {
			return all, err
		}
		if state == nil {
			continue
		}
		if view := se.ApprovalView(state); view != nil && view.May && (view.Escalated || view.awaitsVoteFrom(se.Actor.Person.String())) {
			pending := PendingApproval{Record: *se.Ref(id), Approval: *view, Requester: RequesterName(se, state)}
			if summarise := se.Presenter(state.Kind).ApprovalSummary; summarise != nil {
				pending.Change = summarise(r, state)
			}
			all.Records = append(all.Records, pending)
		}
	}
	slices.SortFunc(all.Records, func(a, b PendingApproval) int {
		return cmp.Or(CompareDeadlines(a.Approval.Until, b.Approval.Until), cmp.Compare(a.Record.ID, b.Record.ID))
	})
	return all, nil
}

// RequesterName returns the name of a ticket's requester, who need not have a person record, or "" if there is none.
func RequesterName(v *Services, state *record.State) string {
	if person := v.Ref(state.Shown(trait.FieldCaller).AsRef()); person != nil {
		return person.Title
	}
	return state.Text(trait.FieldCallerName)
}

// approvalCandidates returns, sorted by id, the records that the signed-in user might have to vote on: all that await any approver, since
// they may have escalated to the user, and those whose approval round the leader has not started yet.
func approvalCandidates(v *Services) []record.ID {
	ids := approvals.Unrouted(v.Desk)
	var searched []*query.Table
	for _, kind := range v.Kinds {
		table := v.Tables.For(kind.Name)
		if !kind.Has(trait.HasApprovals) || table == nil || slices.Contains(searched, table) {
			continue
		}
		searched = append(searched, table)
		people := slices.DeleteFunc(table.Keys(trait.FieldDeciders), func(key string) bool { return key == query.None })
		if len(people) > 0 {
			ids = append(ids, table.Matching(map[string][]string{trait.FieldDeciders: people})...)
		}
	}
	slices.SortFunc(ids, func(a, b record.ID) int { return bytes.Compare(a[:], b[:]) })
	return slices.Compact(ids)
}

// awaitsVoteFrom reports whether an undecided approval group contains the person with that id, even if they have already voted. If the
// view is for a delegate (a.For is set), it looks for the represented approver instead.
func (a *ApprovalView) awaitsVoteFrom(person string) bool {
	if a.For != nil {
		person = a.For.ID
	}
	return slices.ContainsFunc(a.Groups, func(group ApprovalGroup) bool {
		return group.Outcome == string(approval.Waiting) &&
			slices.ContainsFunc(group.People, func(voter Voter) bool { return voter.Person.ID == person })
	})
}

// CompareDeadlines orders deadlines earliest first. A nil deadline sorts last.
func CompareDeadlines(a, b *time.Time) int {
	switch {
	case a == nil && b == nil:
		return 0
	case a == nil:
		return 1
	case b == nil:
		return -1
	}
	return a.Compare(*b)
}

// DismissLateVotes dismisses the actor's parked votes on a record, except those of a compromised device. It runs after the actor has
// voted again. If the actor may not dismiss them, the votes stay parked and that is not an error.
func DismissLateVotes(ctx context.Context, v *Services, state *record.State) error {
	var lateVotes []record.EditID
	edits, err := parked.All(ctx, v.Store)
	for _, p := range edits {
		late := parked.ReasonCode(p) == string(approvals.RoundClosed) || desk.IsVoteOf(p.Edit, v.Actor.Person) && !parked.IsQuarantined(p)
		if late && p.Edit.Author == v.Actor.Person && p.Edit.Mutations[0].Record == state.ID {
			lateVotes = append(lateVotes, p.Edit.ID)
		}
	}
	if err != nil || len(lateVotes) == 0 {
		return err
	}
	if _, err = v.Edit(ctx, state.ID, "settle", record.Mutation{Op: record.OpSettle, Seen: lateVotes}); fault.Is(err, fault.Forbidden) {
		return nil // somebody with permission to edit must dismiss them
	}
	return err
}

// ApprovalView returns a record's approval round with its deadline, outcome and the votes of each group, or nil if no approval was
// requested. It also says whether the actor may vote, for themselves, for another approver or after an escalation, and which approvers the
// actor may reassign.
func (se *Services) ApprovalView(state *record.State) *ApprovalView {
	status := approvals.Of(se.Desk, state, se.Actor.Person)
	if status == nil {
		return nil
	}
	view := &ApprovalView{
		Round: status.Round.ID.String(), Outcome: string(status.Result.Outcome), Open: status.Open, Late: len(status.Result.Late),
		Groups:     []ApprovalGroup{},
		NoApprover: status.NoApprover, Provisional: status.Provisional, TooFew: status.TooFew, Distinct: status.Round.NeedsSeveralPeople(),
	}
	view.Until = TimeOrNil(status.Round.Until)
	view.Cancelled = status.Cancelled
	if status.Open {
		for _, person := range desk.UnconfirmedApprovers(se.Desk.Records(), state) {
			view.Unconfirmed = append(view.Unconfirmed, *se.Ref(person))
		}
	}
	voteOf := func(seat record.ID) *approval.Vote {
		for i := range status.Result.Counted {
			if status.Result.Counted[i].Seat == seat {
				return &status.Result.Counted[i]
			}
		}
		return nil
	}
	if own := voteOf(status.Round.Implementer); status.Round.Implementer != (record.ID{}) && own != nil && own.Yes {
		view.NeedsOther = !status.Round.HasApprovalBesides(status.Round.Implementer, status.Result.Counted)
	}
	isAwaited := status.Seat == se.Actor.Person && slices.Contains(status.Result.PendingSeats(), status.Seat)
	if status.Seat != (record.ID{}) && (voteOf(status.Seat) == nil || isAwaited) {
		view.May = true
		if status.Seat != se.Actor.Person {
			view.For = se.Ref(status.Seat)
		}
	}
	if status.Open && status.Result.Outcome == approval.Waiting && approvals.IsEscalated(se.Desk, state, se.Actor.Person, se.Now()) {
		view.May, view.Escalated, view.For = true, true, nil
	}
	if may, err := se.Desk.Has(se.Actor.Person, policy.ApprovalReassign); err == nil && may && status.Open && !status.Predicted {
		view.Assignable = status.NoApprover || status.TooFew
		for _, seat := range status.Result.PendingSeats() {
			view.Reassignable = append(view.Reassignable, seat.String())
		}
	}
	tentative := map[string]bool{}
	for _, edit := range se.Store.PendingOf(state.ID) {
		tentative[edit.ID.String()] = true
	}
	for _, group := range status.Result.Groups {
		groupView := ApprovalGroup{
			Label: group.Label, Needed: group.Needed, Yes: group.Yes, Outcome: string(group.Outcome), Advisory: group.Advisory,
			People: []Voter{},
		}
		for _, seat := range group.Seats {
			voter := Voter{Person: *se.Ref(seat)}
			if vote := voteOf(seat); vote != nil {
				at := vote.At.Time()
				voter.Vote, voter.Reason, voter.At, voter.Pending = "no", vote.Reason, &at, tentative[vote.Tie]
				voter.Imported = vote.Imported
				if vote.Yes {
					voter.Vote = "yes"
				}
				if vote.By != seat {
					voter.By = se.Ref(vote.By)
				}
			}
			groupView.People = append(groupView.People, voter)
		}
		view.Groups = append(view.Groups, groupView)
	}
	return view
}

// ChangeSummary holds the facts that an approver needs to decide on a change from a list.
type ChangeSummary struct {
	Risk      string     `json:"risk"`
	Emergency bool       `json:"emergency"`
	Start     *time.Time `json:"start"`
	Clashes   int        `json:"clashes" doc:"the number of schedule conflicts, while the change awaits approval"`
}

type VoteInputBody struct {
	Approve bool   `json:"approve"`
	Reason  string `json:"reason,omitempty" doc:"required for a rejection"`
	Round   string `json:"round,omitempty" doc:"the round that was shown; defaults to the current one"`
	Meeting string `json:"meeting,omitempty" doc:"the CAB meeting in which the vote is cast; its chair votes for all attendees"`
}

// ListApprovals returns the records that await the current user's vote, earliest deadline first, or their direct approval.
func ListApprovals(_ context.Context, r *ReadContext) (PendingApprovals, error) {
	pending, err := r.PendingApprovals()
	if err != nil {
		return PendingApprovals{}, err
	}
	pending.Direct, err = directApprovals(r.Services)
	return pending, err
}

// CastVote saves the actor's approval or rejection, dismisses their earlier votes that came too late, and returns the record. A vote
// cast in a meeting also links the record to that meeting. If the overdue approval has escalated to the actor, their vote decides in place
// of all approvers, unless they vote for other approvers in that meeting.
func CastVote(ctx context.Context, r *ReadContext, state *record.State, in *VoteInputBody) (_ RecordView, err error) {
	ballot := approvals.Ballot{Yes: in.Approve, Reason: in.Reason}
	if ballot.Round, err = ParseOptionalID(in.Round); err != nil {
		return RecordView{}, err
	}
	if in.Meeting != "" {
		meeting, err := r.FindAny(ctx, in.Meeting)
		if err != nil {
			return RecordView{}, err
		}
		if !r.Presenter(meeting.Kind).HostsVotes {
			return RecordView{}, fault.New(fault.NotFound, "api.vote", i18n.T("api.notAMeeting", "This record is not a meeting."))
		}
		ballot.Meeting = meeting.ID
		// The link keeps the record on the agenda after the decision. A member without permission to edit can still vote.
		if _, err := r.Desk.Link(ctx, r.Actor, meeting.ID, link.RelatesTo, state.ID); err != nil && !fault.Is(err, fault.Forbidden) {
			return RecordView{}, err
		}
	}
	ballot.Alone = approvals.IsEscalated(r.Desk, state, r.Actor.Person, r.Now()) &&
		len(approvals.RepresentedApprovers(r.Desk, state, ballot.Meeting, r.Actor.Person)) == 0
	if state, err = approvals.Vote(ctx, r.Desk, r.Actor, state.ID, ballot); err != nil {
		return RecordView{}, err
	}
	return r.RecordView(state), DismissLateVotes(ctx, r.Services, state)
}

// EditsSinceDecision returns the field changes that an approval decision on a record did not take into account. If decision is nil, it
// uses the last applied one. It returns nil for a kind without approval fields.
func (se *Services) EditsSinceDecision(ctx context.Context, id record.ID, kind string, decision *record.Edit) ([]DifferenceView, error) {
	if !approvals.HasApprovalFields(se.Desk, kind) {
		return nil, nil
	}
	changes, err := se.Store.History(ctx, id)
	if records := se.Desk.Records(); decision == nil && records.Get(id) != nil && len(records.Get(id).Shown(sitemove.FieldMovedFrom)) > 0 {
		changes, err = merging.HistoryAtAllSites(records, records.Get(id)), records.Err() // the decision may be from before the move
	}
	if err != nil {
		return nil, err
	}
	var views []DifferenceView
	for _, conflict := range approvals.ChangesSinceDecision(se.Desk, kind, changes, decision) {
		views = append(
			views,
			DifferenceView{
				Field: conflict.Field.Name, Label: conflict.Field.Label, Day: conflict.Field.Day,
				Then: se.DisplayUnescaped(kind, conflict.Field, conflict.Then),
				Now:  se.DisplayUnescaped(kind, conflict.Field, conflict.Now),
			},
		)
	}
	return views, nil
}
