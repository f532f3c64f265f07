package portal

import (
	"cmp"
	"mime"
	"net/http"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/approval"
)

// message is a description or reply with its attachments.
type message struct {
	RecordID     record.ID
	Author, Text string
	Quoted       string // the signature and earlier mails below a reply by mail
	At           clock.Stamp
	Files        []attachment.File
}

// recordView is everything that a visitor sees of a record. It excludes work notes and files that were not sent to anybody.
type recordView struct {
	listRow
	Provisional    bool
	Confidential   bool // it is restricted to a team
	Messages       []message
	Merged         []string // the numbers of the visitor's tickets that were merged into this one
	Deciders       []string
	Resolution     string
	Rejection      string
	AcceptsReplies bool
	ReplyReopens   bool
	Survey         bool // the satisfaction survey is still open
	Asked          *api.PendingApproval
	state          *record.State
}

// newRecordView builds the visitor's view of a record: the messages that they may see, including those of merged tickets, the outcome, and
// whether they can reply or rate it. An approver who does not follow the record gets only its summary, its description and any pending
// approval. Anyone who neither follows it, is asked to approve it nor has voted on it gets errPageNotFound.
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
	if at := slices.IndexFunc(all.Records, func(p api.PendingApproval) bool { return p.Record.ID == state.ID.String() }); at >= 0 {
		s.Asked = &all.Records[at]
	}
	threads := v.visibleThreads(state)
	asked := s.Asked != nil || slices.ContainsFunc(approval.VotesOn(state), func(vote approval.Vote) bool { return vote.By == v.person.ID })
	if !v.mayRead(state) {
		asked, s.Asked = false, nil
	}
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
	for _, merged := range threads[1:] {
		if merged.since == 0 {
			s.Merged = append(s.Merged, v.newListRow(merged.state).Number)
		}
	}
	for _, person := range state.Refs(trait.FieldDeciders) {
		s.Deciders = append(s.Deciders, v.services.Desk.NameOf(person))
	}
	s.Resolution, s.Rejection = state.Text(trait.FieldResolutionText), markdown.Escape(state.Text(trait.FieldRejectReason))
	s.Survey = ticketservice.IsRateable(v.services.Desk, state) && state.Ref(trait.FieldCaller) == v.person.ID &&
		len(state.Fields[ticket.FieldRatings].Items) == 0
	s.AcceptsReplies = v.services.Desk.PhaseOf(current) != string(workflow.Closed)
	s.ReplyReopens = v.services.Desk.PhaseOf(current) == string(workflow.Resolved) &&
		ticketservice.IsRequester(v.records, current, v.person.ID) && v.services.Desk.Transitions().ResumeTransition(current).Op != ""
	return s, nil
}

// description returns a record's description, or else its body, as a message with its author and attachments.
func (v *visit) description(state *record.State) message {
	text := cmp.Or(state.Text(trait.FieldDescription), state.Text(knowledge.FieldBody))
	text = v.services.Desk.Approvals().FormOf(state).Display(text, v.Locale)
	origin := state.Created
	// An agent who forwards a mail creates the ticket, but the description is by the author of that mail.
	if written := state.Origin(trait.FieldDescription); written.Edit == origin.Edit && written.When() == origin.When() {
		origin.Author = cmp.Or(written.Author, origin.Author)
	}
	return v.messageOn(state, origin, text, entryfile.Of(state).Files(state.ID))
}

// visibleMessages returns the description and replies of a thread that the visitor may read.
func (v *visit) visibleMessages(t thread) (all []message) {
	if t.since == 0 {
		all = append(all, v.description(t.state))
	}
	replies, files := t.state.Fields[trait.FieldReplies].Items, entryfile.Of(t.state)
	retracted := trait.Retracted(replies)
	for _, item := range replies {
		if _, doesNotCount := retracted[item.ID]; doesNotCount || item.When() < t.since || v.isForOtherRequester(t, item) {
			continue
		}
		text, quoted := trait.SplitComment(item.Value)
		entry := v.messageOn(t.state, item.Origin, text, files.Files(item.ID))
		// The history below the mail of an agent or a supplier may quote internal mail.
		if item.Author == v.person.ID ||
			item.Value.AsNamed()[trait.ItemExternal].AsFlag() && ticketservice.IsParticipant(t.state, item.Author) {
			entry.Quoted = quoted
		}
		all = append(all, entry)
	}
	return all
}

// messageOn builds a message of a record with the author and time in origin. One without a named author is attributed to the portal.
func (v *visit) messageOn(state *record.State, origin record.Origin, text string, files []attachment.File) message {
	return message{
		RecordID: state.ID, Author: cmp.Or(v.services.Desk.NameOf(origin.Author), v.PortalName()), Text: text, At: origin.When(),
		Files: files,
	}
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
	return v.render("record", page.Title, page)
}

// visibleFiles returns the attachments of an article or record that the visitor may download.
func (v *visit) visibleFiles(state *record.State) (files []attachment.File, err error) {
	if article := v.publishedArticle(cmp.Or(state, &record.State{}).ID); article != nil {
		return attachment.Of(article), nil
	}
	page, err := v.newRecordView(state)
	if err != nil {
		return nil, err
	}
	for _, entry := range page.Messages {
		if entry.RecordID == state.ID {
			files = append(files, entry.Files...)
		}
	}
	return files, nil
}

// downloadFile serves an attachment that the visitor may see as a sandboxed download. Any other file is errPageNotFound.
func (v *visit) downloadFile() error {
	files, err := v.visibleFiles(v.requestedRecord())
	at := slices.IndexFunc(files, func(f attachment.File) bool { return f.ID.String() == v.r.PathValue("file") })
	if at < 0 {
		return cmp.Or[error](err, errPageNotFound)
	}
	content, err := v.services.Files.Open(files[at].Blob)
	if err != nil {
		return internalError(err)
	}
	defer content.Close()
	v.w.Header().Set("Content-Type", attachment.ServedType(files[at].Media))
	v.w.Header().Set("Content-Security-Policy", "sandbox")
	v.w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": files[at].Name}))
	http.ServeContent(v.w, v.r, "", time.Time{}, content)
	return nil
}

// submitVote records the visitor's approval or rejection of a record that awaits it. A refused vote shows the record again with the
// reason.
func (v *visit) submitVote() error {
	page, err := v.newRecordView(v.requestedRecord())
	if err != nil {
		return err
	}
	round, err := uuid.Parse(v.FormValue("round"))
	if err != nil || page.Asked == nil {
		return errPageNotFound
	}
	ballot := desk.Ballot{
		Round: round, Yes: v.FormValue("vote") == "yes", Reason: v.FormValue("reason"), Alone: page.Asked.Approval.Escalated,
	}
	if _, err := v.services.Desk.Approvals().Vote(v.r.Context(), v.services.Actor, page.ID, ballot); err != nil {
		v.ErrorMessage = fault.MessageOf(err)
		return v.recordPage()
	}
	return v.redirect("?sent=decision")
}
