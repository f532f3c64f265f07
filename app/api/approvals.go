package api

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/approval"
)

// ApprovalView is how it stands with a record that people decide on.
type ApprovalView struct {
	Round        string          `json:"round" doc:"goes back with a vote, so that it holds for what was shown"`
	Outcome      string          `json:"outcome" enum:"waiting,approved,refused"`
	Open         bool            `json:"open" doc:"whether a decision is still asked for"`
	Until        *time.Time      `json:"until,omitempty" doc:"from then on whoever may approve by their role may decide alone"`
	May          bool            `json:"may" doc:"whether you are asked, or stand in for somebody who is"`
	Escalated    bool            `json:"escalated,omitempty" doc:"the time of those who are asked is over, and your answer decides alone"`
	Reassignable []string        `json:"reassignable,omitempty" doc:"the ids of the approvers whose pending approval you may reassign"`
	NoApprover   bool            `json:"noApprover,omitempty" doc:"nobody is eligible to approve; it is routed as soon as somebody is"`
	Assignable   bool            `json:"assignable,omitempty" doc:"it has no approver, and you may assign one"`
	For          *Ref            `json:"for,omitempty" doc:"in whose place you would decide"`
	Groups       []ApprovalGroup `json:"groups"`
	Late         int             `json:"late" doc:"votes given after it was decided; they are kept and count for nothing"`
}

// ApprovalGroup are people of whom some have to agree.
type ApprovalGroup struct {
	Label    string  `json:"label"`
	Needed   int     `json:"needed"`
	Yes      int     `json:"yes"`
	Outcome  string  `json:"outcome" enum:"waiting,approved,refused"`
	Advisory bool    `json:"advisory,omitempty" doc:"its votes are advice"`
	People   []Voter `json:"people"`
}

// Voter is somebody who is asked, with what they said.
type Voter struct {
	Person  Ref        `json:"person"`
	Vote    string     `json:"vote,omitempty" enum:"yes,no"`
	Reason  string     `json:"reason,omitempty"`
	By      *Ref       `json:"by,omitempty" doc:"who voted in their place"`
	At      *time.Time `json:"at,omitempty"`
	Pending bool       `json:"pending,omitempty" doc:"not agreed yet"`
}

// AskedOf is a record that waits for somebody's decision.
type AskedOf struct {
	Record   Ref          `json:"record"`
	Approval ApprovalView `json:"approval"`
	Change   *ChangeBrief `json:"change,omitempty" doc:"where it is a change"`
}

// AskedOfYou are the records that wait for yours.
type AskedOfYou struct {
	Records []AskedOf `json:"records"`
}

type voteInput struct {
	ByID
	Body struct {
		Approve bool   `json:"approve"`
		Reason  string `json:"reason,omitempty" doc:"compulsory with a refusal"`
		Round   string `json:"round,omitempty" doc:"the one that was shown; left out: the present one"`
		Meeting string `json:"meeting,omitempty" doc:"the meeting of the board in which it is said; its chair answers for all who are there"`
	}
}

type reassignInput struct {
	ByID
	Body struct {
		From string `json:"from,omitempty" doc:"the id of an approver who has not answered yet; left out when there is no approver"`
		To   string `json:"to" doc:"the id of the active person who decides instead"`
	}
}

func (s *Server) registerApprovals(router huma.API) {
	Handle(router, http.MethodGet, "/approvals", "list-approvals", "What waits for your decision", s.approvals)
	Handle(router, http.MethodPost, "/records/{id}/vote", "vote", "Approve or refuse what a record asks for", s.vote)
	Handle(router, http.MethodPost, "/records/{id}/reassign-approval", "reassign-approval", "Reassign a pending approval", s.reassignApproval)
}

func (s *Server) reassignApproval(ctx context.Context, in *reassignInput) (*Body[RecordView], error) {
	v, state, err := s.LoadRecord(ctx, "api.reassignApproval", in.ID)
	if err != nil {
		return nil, err
	}
	var from record.ID
	if in.Body.From != "" {
		if from, err = ParseID(in.Body.From); err != nil {
			return nil, err
		}
	}
	to, err := ParseID(in.Body.To)
	if err != nil {
		return nil, err
	}
	if state, err = v.Desk.Approvals().Reassign(ctx, v.Actor, state.ID, from, to); err != nil {
		return nil, err
	}
	return Respond(v.RecordView(state), nil)
}

func (s *Server) approvals(_ context.Context, _ *struct{}) (*Body[AskedOfYou], error) {
	v, err := s.Services("api.approvals")
	if err != nil {
		return nil, err
	}
	return Respond(v.Approvals())
}

// Approvals gives what waits for the actor's decision.
func (v *Services) Approvals() (AskedOfYou, error) {
	all := AskedOfYou{Records: []AskedOf{}}
	r := v.NewReading()
	var asked []*query.Table
	for _, kind := range v.Kinds {
		if table := v.Tables.For(kind.Name); kind.Has(trait.Approved) && table != nil && !slices.Contains(asked, table) {
			asked = append(asked, table)
		}
	}
	for _, table := range asked {
		for _, id := range undecided(v, table) {
			state, err := v.Store.View(id)
			if err != nil {
				return all, err
			}
			if state == nil {
				continue
			}
			if view := v.ApprovalView(state); view != nil && view.May && (view.Escalated || view.waitsFor(v.Actor.Person.String())) {
				pending := AskedOf{Record: *v.Ref(id), Approval: *view}
				if brief := v.presenter(state.Kind).ApprovalBrief; brief != nil {
					pending.Change = brief(r, state)
				}
				all.Records = append(all.Records, pending)
			}
		}
	}
	slices.SortFunc(all.Records, func(a, b AskedOf) int {
		return cmp.Or(CompareDeadlines(a.Approval.Until, b.Approval.Until), cmp.Compare(a.Record.ID, b.Record.ID))
	})
	return all, nil
}

// undecided gives the records for which anybody is waited for, since their time may be over, and those that no leader has routed yet.
func undecided(v *Services, table *query.Table) []record.ID {
	var ids []record.ID
	if people := slices.DeleteFunc(table.Keys(trait.FieldDeciders), func(key string) bool { return key == query.None }); len(people) > 0 {
		ids = table.Having(map[string][]string{trait.FieldDeciders: people})
	}
	for kind, presenter := range v.Extensions.kinds {
		if presenter.UnroutedApprovals == nil || !table.Holds(kind) {
			continue
		}
		for _, id := range table.Having(presenter.UnroutedApprovals) {
			if !slices.Contains(ids, id) {
				ids = append(ids, id)
			}
		}
	}
	return ids
}

// waitsFor reports whether a group that has not decided has a person in it, or the one whom they stand in for.
func (a *ApprovalView) waitsFor(person string) bool {
	if a.For != nil {
		person = a.For.ID
	}
	return slices.ContainsFunc(a.Groups, func(group ApprovalGroup) bool {
		return group.Outcome == string(approval.Waiting) && slices.ContainsFunc(group.People, func(voter Voter) bool { return voter.Person.ID == person })
	})
}

// CompareDeadlines puts what has to be done by a time before what has not.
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

func (s *Server) vote(ctx context.Context, in *voteInput) (*Body[RecordView], error) {
	v, state, err := s.LoadRecord(ctx, "api.vote", in.ID)
	if err != nil {
		return nil, err
	}
	ballot := desk.Ballot{Yes: in.Body.Approve, Reason: in.Body.Reason}
	if in.Body.Round != "" {
		if ballot.Round, err = ParseID(in.Body.Round); err != nil {
			return nil, err
		}
	}
	if in.Body.Meeting != "" {
		_, held, err := s.LoadRecord(ctx, "api.vote", in.Body.Meeting)
		if err != nil {
			return nil, err
		}
		if !v.presenter(held.Kind).HostsVotes {
			return nil, fault.New(fault.NotFound, "api.vote", "This is no meeting.")
		}
		ballot.Meeting = held.ID
		// The link keeps it on the agenda once it is decided. A member who may not edit answers all the same.
		if _, err := v.Desk.Link(ctx, v.Actor, held.ID, link.RelatesTo, state.ID); err != nil && !fault.Is(err, fault.Forbidden) {
			return nil, err
		}
	}
	ballot.Alone = v.Desk.Approvals().Escalated(state, v.Actor.Person, v.Now()) && len(v.Desk.Approvals().SpeaksFor(state, ballot.Meeting, v.Actor.Person)) == 0
	if state, err = v.Desk.Approvals().Vote(ctx, v.Actor, state.ID, ballot); err != nil {
		return nil, err
	}
	return Respond(v.RecordView(state), settleLateVotes(ctx, v, state))
}

// settleLateVotes puts aside a person's votes on a record that came too late, once they have answered anew.
func settleLateVotes(ctx context.Context, v *Services, state *record.State) error {
	var outrun []record.EditID
	_, err := parkedViews(ctx, v, func(p store.ParkedEdit) bool {
		late := p.Outcome.Reason != nil && p.Outcome.Reason.Code == string(desk.RoundClosed)
		if late && p.Edit.Author == v.Actor.Person && p.Edit.Mutations[0].Record == state.ID {
			outrun = append(outrun, p.Edit.ID)
		}
		return false
	})
	if err != nil || len(outrun) == 0 {
		return err
	}
	if _, err = v.Edit(ctx, state.ID, "settle", record.Mutation{Op: record.OpSettle, Seen: outrun}); fault.Is(err, fault.Forbidden) {
		return nil // it is left to somebody who may edit
	}
	return err
}

// ApprovalView gives how it stands with what a record asks for; nil where nobody was asked.
func (v *Services) ApprovalView(state *record.State) *ApprovalView {
	stands := v.Desk.Approvals().ApprovalOf(state, v.Actor.Person)
	if stands == nil {
		return nil
	}
	view := &ApprovalView{
		Round: stands.Round.ID.String(), Outcome: string(stands.Result.Outcome), Open: stands.Open, Late: len(stands.Result.Late), Groups: []ApprovalGroup{},
		NoApprover: stands.NoApprover,
	}
	if stands.Round.Until != 0 {
		until := stands.Round.Until.Time()
		view.Until = &until
	}
	voted := func(seat record.ID) *approval.Vote {
		for i := range stands.Result.Counted {
			if stands.Result.Counted[i].Seat == seat {
				return &stands.Result.Counted[i]
			}
		}
		return nil
	}
	if stands.Seat != (record.ID{}) && voted(stands.Seat) == nil {
		view.May = true
		if stands.Seat != v.Actor.Person {
			view.For = v.Ref(stands.Seat)
		}
	}
	if stands.Open && stands.Result.Outcome == approval.Waiting && v.Desk.Approvals().Escalated(state, v.Actor.Person, v.Now()) {
		view.May, view.Escalated, view.For = true, true, nil
	}
	if may, err := v.Desk.May(v.Actor.Person, []string{policy.ApprovalReassign}); err == nil && may[policy.ApprovalReassign] && stands.Open {
		view.Assignable = stands.NoApprover
		for _, seat := range stands.Result.Open() {
			view.Reassignable = append(view.Reassignable, seat.String())
		}
	}
	tentative := map[string]bool{}
	for _, edit := range v.Store.PendingOf(state.ID) {
		tentative[edit.ID.String()] = true
	}
	for _, group := range stands.Result.Groups {
		one := ApprovalGroup{
			Label: group.Label, Needed: group.Needed, Yes: group.Yes, Outcome: string(group.Outcome), Advisory: group.Advisory, People: []Voter{},
		}
		for _, seat := range group.Seats {
			voter := Voter{Person: *v.Ref(seat)}
			if vote := voted(seat); vote != nil {
				at := vote.At.Time()
				voter.Vote, voter.Reason, voter.At, voter.Pending = "no", vote.Reason, &at, tentative[vote.Tie]
				if vote.Yes {
					voter.Vote = "yes"
				}
				if vote.By != seat {
					voter.By = v.Ref(vote.By)
				}
			}
			one.People = append(one.People, voter)
		}
		view.Groups = append(view.Groups, one)
	}
	return view
}

// ChangeBrief is what somebody has to know of a change who decides on it in a list.
type ChangeBrief struct {
	Risk      string     `json:"risk"`
	Emergency bool       `json:"emergency"`
	Start     *time.Time `json:"start"`
	Clashes   int        `json:"clashes" doc:"while it waits for approval"`
}
