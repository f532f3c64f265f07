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

// said is a text with its files.
type said struct {
	On       record.ID
	By, Text string
	Quoted   string // the signature and earlier mails below a reply by mail
	At       clock.Stamp
	Files    []attachment.File
}

// shown is all that a visitor sees of a record. Notes and the files that went to nobody are no part of it.
type shown struct {
	line
	Provisional bool
	Said        []said
	Merged      []string // the numbers of the visitor's tickets that were merged into this one
	Deciders    []string
	Outcome     string
	Takes       bool // an answer
	Survey      bool // is still to be answered
	Asked       *api.AskedOf
	state       *record.State
}

// shownOf fails for whoever neither follows a record nor is or was asked about it.
func (v *visit) shownOf(state *record.State) (*shown, error) {
	if state == nil {
		return nil, errNotHere
	}
	all, err := v.services.Approvals()
	if err != nil {
		return nil, err
	}
	current := ticketservice.CurrentTicket(v.shelf, state)
	s := &shown{line: v.lineOf(state), Provisional: state.Text(trait.FieldNumber) == "", state: state}
	if at := slices.IndexFunc(all.Records, func(one api.AskedOf) bool { return one.Record.ID == state.ID.String() }); at >= 0 {
		s.Asked = &all.Records[at]
	}
	threads := v.threadsOf(state)
	asked := s.Asked != nil || slices.ContainsFunc(approval.VotesOn(state), func(vote approval.Vote) bool { return vote.By == v.me.ID })
	if asked && (len(threads) == 0 || threads[0].since != 0) {
		s.Said = []said{v.descriptionOf(state)}
	}
	switch {
	case len(threads) == 0 && !asked:
		return nil, errNotHere
	case len(threads) == 0:
		return s, nil
	}
	for _, one := range threads {
		s.Said = append(s.Said, v.conversationOf(one)...)
	}
	if len(threads) > 1 {
		slices.SortStableFunc(s.Said, func(a, b said) int { return cmp.Compare(a.At, b.At) })
	}
	for _, merged := range threads[1:] {
		if merged.since == 0 {
			s.Merged = append(s.Merged, v.lineOf(merged.state).Number)
		}
	}
	for _, person := range state.Refs(trait.FieldDeciders) {
		s.Deciders = append(s.Deciders, v.services.Desk.NameOf(person))
	}
	s.Outcome = cmp.Or(state.Text(trait.FieldResolutionText), markdown.Escape(state.Text(trait.FieldRejectReason)))
	s.Survey = ticketservice.IsRateable(v.services.Desk, state) && state.Ref(trait.FieldCaller) == v.me.ID && len(state.Fields[ticket.FieldRatings].Items) == 0
	s.Takes = v.services.Desk.PhaseOf(current) != string(workflow.Closed)
	return s, nil
}

func (v *visit) descriptionOf(state *record.State) said {
	text := cmp.Or(state.Text(trait.FieldDescription), state.Text(knowledge.FieldBody))
	origin := state.Created
	// An agent who forwards a mail creates the ticket, but the description is by the author of that mail.
	if written := state.Origin(trait.FieldDescription); written.Edit == origin.Edit && written.When() == origin.When() {
		origin.Author = cmp.Or(written.Author, origin.Author)
	}
	return v.saidIn(state, origin, text, entryfile.Of(state).Files(state.ID))
}

func (v *visit) conversationOf(t thread) (all []said) {
	if t.since == 0 {
		all = append(all, v.descriptionOf(t.state))
	}
	replies, files := t.state.Fields[trait.FieldReplies].Items, entryfile.Of(t.state)
	unsaid := trait.TakenBack(replies)
	for _, item := range replies {
		if _, doesNotCount := unsaid[item.ID]; doesNotCount || item.When() < t.since || v.forOtherRequester(t, item) {
			continue
		}
		text, quoted := trait.Said(item.Value)
		one := v.saidIn(t.state, item.Origin, text, files.Files(item.ID))
		// The history below the mail of an agent or a supplier may quote internal mail.
		if item.Author == v.me.ID || item.Value.AsNamed()[trait.ItemOutside].AsFlag() && ticketservice.TakesPart(t.state, item.Author) {
			one.Quoted = quoted
		}
		all = append(all, one)
	}
	return all
}

func (v *visit) saidIn(state *record.State, origin record.Origin, text string, files []attachment.File) said {
	return said{On: state.ID, By: cmp.Or(v.services.Desk.NameOf(origin.Author), v.House()), Text: text, At: origin.When(), Files: files}
}

func (v *visit) recordPage() error {
	page, err := v.shownOf(v.named())
	if err != nil {
		return err
	}
	if current := ticketservice.CurrentTicket(v.shelf, page.state); current.ID != page.ID && v.follows(current) {
		return v.goTo("records/" + current.ID.String())
	}
	return v.show("record", page.Title, page)
}

func (v *visit) filesOf(state *record.State) (files []attachment.File, err error) {
	if article := v.offered(cmp.Or(state, &record.State{}).ID); article != nil {
		return attachment.Of(article), nil
	}
	page, err := v.shownOf(state)
	if err != nil {
		return nil, err
	}
	for _, one := range page.Said {
		if one.On == state.ID {
			files = append(files, one.Files...)
		}
	}
	return files, nil
}

func (v *visit) file() error {
	files, err := v.filesOf(v.named())
	at := slices.IndexFunc(files, func(f attachment.File) bool { return f.ID.String() == v.r.PathValue("file") })
	if at < 0 {
		return cmp.Or[error](err, errNotHere)
	}
	content, err := v.services.Files.Open(files[at].Blob)
	if err != nil {
		return ours(err)
	}
	defer content.Close()
	v.w.Header().Set("Content-Type", attachment.Served(files[at].Media))
	v.w.Header().Set("Content-Security-Policy", "sandbox")
	v.w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": files[at].Name}))
	http.ServeContent(v.w, v.r, "", time.Time{}, content)
	return nil
}

func (v *visit) vote() error {
	page, err := v.shownOf(v.named())
	if err != nil {
		return err
	}
	round, err := uuid.Parse(v.Typed("round"))
	if err != nil || page.Asked == nil {
		return errNotHere
	}
	ballot := desk.Ballot{Round: round, Yes: v.Typed("vote") == "yes", Reason: v.Typed("reason"), Alone: page.Asked.Approval.Escalated}
	if _, err := v.services.Desk.Approvals().Vote(v.r.Context(), v.services.Actor, page.ID, ballot); err != nil {
		v.Mistake = fault.SentenceOf(err)
		return v.recordPage()
	}
	return v.goTo("?sent=1")
}
