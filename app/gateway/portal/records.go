package portal

import (
	"cmp"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/approval"
	"holdfast/backend/site"
)

// recordView is everything that a visitor sees of a record. It excludes work notes and files that were not sent to anybody.
type recordView struct {
	listRow
	Provisional    bool
	Confidential   bool // it is restricted to a team
	Messages       []message
	Merged         []string // the numbers of the visitor's tickets that were merged into this one
	FormerNumbers  []string // from before its conversions
	IsRequest      bool
	Cancelled      bool // it could need approval, and was withdrawn or cancelled
	MergedIDs      []record.ID
	Approval       approvalStatus
	Rating         *ticket.Rating // the one that the visitor gave
	Resolution     string
	Rejection      string
	Closed         bool // a reply creates a follow-up ticket
	AcceptsReplies bool
	IsCopy         bool // it is handled in another tool
	ReplyReopens   bool
	AsksIfSolved   bool // the visitor can close it by confirming the resolution
	MayWithdraw    bool
	MayResubmit    bool
	Survey         bool // the satisfaction survey is still open
	Asked          *site.PendingApproval
	Facts          []fact // for an approver
	state          *record.State
}

// newRecordView builds the visitor's view of a record: the messages that they may see, including those of merged tickets, the outcome, and
// whether they can reply or rate it. An approver who does not follow the record gets only its summary, its description and what is
// under approval. Anyone who neither follows it, is asked to approve it (or was until it was cancelled) nor has voted on it gets
// errPageNotFound.
func (v *visit) newRecordView(state *record.State) (*recordView, error) {
	if state == nil {
		return nil, errPageNotFound
	}
	all, err := v.services.PendingApprovals()
	if err != nil {
		return nil, err
	}
	current := ticketservice.CurrentTicket(v.records, state)
	s := &recordView{listRow: v.newListRow(state), Provisional: state.Text(trait.FieldNumber) == "", state: state}
	s.Confidential = state.RestrictedTo() != record.ID{}
	if at := slices.IndexFunc(all.Records, func(p site.PendingApproval) bool { return p.Record.ID == state.ID.String() }); at >= 0 {
		s.Asked = &all.Records[at]
	}
	threads := v.visibleThreads(state)
	asked := s.Asked != nil || slices.ContainsFunc(approval.VotesOn(state), func(vote approval.Vote) bool { return vote.By == v.person.ID })
	s.IsRequest, s.Cancelled = state.Kind == ticket.Request, approvals.IsCancelled(v.services.Desk, state)
	asked = asked || s.Cancelled && approvals.WasAsked(v.services.Desk, state, v.person.ID)
	if !v.mayRead(state) {
		asked, s.Asked = false, nil
	}
	if asked {
		s.Facts = v.approvalFacts(state, s.Asked)
	}
	s.Approval = v.approvalStatus(state)
	if asked && (len(threads) == 0 || threads[0].since != 0) {
		s.Messages = []message{v.description(state)}
	}
	switch {
	case len(threads) == 0 && !asked:
		return nil, errPageNotFound
	case len(threads) == 0:
		return s, nil
	}
	for _, t := range threads {
		s.Messages = append(s.Messages, v.visibleMessages(t)...)
	}
	if len(threads) > 1 {
		slices.SortStableFunc(s.Messages, func(a, b message) int { return cmp.Compare(a.At, b.At) })
	}
	resolutions, err := v.earlierResolutions(threads[0])
	if err != nil {
		return nil, err
	}
	for _, resolution := range resolutions {
		later := slices.IndexFunc(s.Messages, func(m message) bool { return m.At >= resolution.At && m.ID != m.RecordID })
		if later < 0 {
			later = len(s.Messages)
		}
		s.Messages = slices.Insert(s.Messages, later, resolution)
	}
	for _, merged := range threads[1:] {
		if merged.since == 0 {
			if number := v.newListRow(merged.state).Number; lineage.Current(v.records, merged.state, lineage.Conversion).ID == state.ID {
				s.FormerNumbers = append(s.FormerNumbers, number)
			} else {
				s.Merged = append(s.Merged, number)
			}
			s.MergedIDs = append(s.MergedIDs, merged.state.ID)
		}
	}
	if state.Ref(trait.FieldCaller) == v.person.ID {
		s.Rating, _ = ticket.LatestRating(state)
	}
	s.Resolution, s.Rejection = state.Text(trait.FieldResolutionText), markdown.Escape(state.Text(trait.FieldRejectReason))
	_, s.AsksIfSolved = v.closingTransition(state)
	s.Survey = ticketservice.IsRateable(v.services.Desk, state) && state.Ref(trait.FieldCaller) == v.person.ID && !s.AsksIfSolved &&
		len(state.Fields[ticket.FieldRatings].Items) == 0
	s.AcceptsReplies, s.Closed = true, ticketservice.NeedsFollowUp(v.services.Desk, current)
	s.ReplyReopens = desk.ReplyReopens(v.services.Desk, current) && ticketservice.IsRequester(v.records, current, v.person.ID)
	if v.controls(state) {
		s.MayWithdraw, s.MayResubmit = len(v.withdrawal(state)) > 0, len(ticketservice.Resubmission(v.services.Desk, state)) > 0
	}
	if s.IsCopy = migration.IsCopy(current); s.IsCopy {
		s.AcceptsReplies, s.AsksIfSolved, s.ReplyReopens, s.Survey = s.Closed, false, false, false
	}
	return s, nil
}

// recordPage shows the requested record, or redirects to the ticket that it was merged into if the visitor follows that.
func (v *visit) recordPage() error {
	page, err := v.newRecordView(v.requestedRecord())
	if err != nil {
		return err
	}
	if current := ticketservice.CurrentTicket(v.records, page.state); current.ID != page.ID && v.follows(current) {
		return v.redirect("records/" + current.ID.String())
	}
	if slices.ContainsFunc(page.Messages, func(m message) bool { return m.ID.String() == v.FormValue("reply") }) {
		v.NoticeInPage = true
	}
	omitRepeatedResolutions(page.Messages, page.Resolution)
	return v.render("record", page.Title, page)
}
