package lineagetest

import (
	"fmt"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket"
)

// violation has a summary that is the same for every sequence that meets the same fault.
type violation struct {
	summary, detail string
	round           int
}

// violate ignores what only remains from an earlier round.
func (x *trial) violate(problem, format string, values ...any) {
	if slices.ContainsFunc(x.violations, func(v violation) bool { return v.round < x.round && strings.HasSuffix(v.summary, problem) }) {
		return
	}
	operation := "no operation"
	for _, s := range x.done {
		if verbs[s.verb].isOperation {
			operation = s.verb
		}
	}
	kind := x.spec.kind
	if ticket.IsTicket(kind) {
		kind = "ticket"
	}
	summary := fmt.Sprintf("%s, %s: %s", kind, operation, problem)
	x.violations = append(x.violations, violation{summary, fmt.Sprintf(format, values...), x.round})
}

func (f fact) String() string { return fmt.Sprintf("%s of %s: %s", f.place, f.of.label, f.shows.label) }

// topic names the neighbour or word that a fact is about.
func (f fact) topic() string {
	if f.place == portal {
		return f.shows.label + " in the portal"
	} else if f.of.on != nil {
		return f.of.label
	} else if f.place == history {
		return "history"
	}
	return f.shows.label
}

func (x *trial) check(r *reader, after view) {
	x.undoAppliesOrWaits(r)
	x.nothingIsMissing(r, after)
	x.undoSeparates(r, after)
	x.workIsKept(r, after)
	x.erasedWordsAreGone(r, after)
	x.requestersStayApart(r, after)
	x.ordersAndLoansStayApart(r)
	x.parisKnowsOnlyItsOwn(r)
	x.reportsCountEachOnce(r)
}

// givesWay reports whether a mark is a duplicate's value in a field that has room for only one.
func (x *trial) givesWay(r *reader, m *mark) bool {
	isSingle := slices.Contains([]string{"title", "value", "hold", "requester", "user"}, m.label)
	isSingle = isSingle || m.label == "tag" && ticket.IsTicket(x.spec.kind) // a merged ticket keeps all of its values
	return isSingle && x.survivor(r, m.on) != m.on
}

var judgedVerbs = []string{"edits", "retitles", "attaches", "changes-requester", "erases-text", "erases-entry"}

// endsWithRecall reports whether a mark is the reason for a hold of an approved order that has gone back to its approvers.
func (x *trial) endsWithRecall(m *mark) bool {
	return m.label == "hold" && x.did("approves") && x.did("changes-requester")
}

// isMeantToGo lists what an operation or the work beside it is meant to change.
func (x *trial) isMeantToGo(r *reader, f fact) bool {
	switch {
	case f.shows.isReplaced, f.shows.isErased, f.of.isReplaced:
		return true
	case f.shows.id != "" && r.current(f.shows).ID == r.current(f.of).ID: // they are one record now
		return true
	case x.givesWay(r, f.shows), x.givesWay(r, f.of): // the kept record's value counts, and the duplicate keeps its own
		return true
	case x.endsWithRecall(f.shows):
		return true
	case r.isInConflict(f.shows): // most places show only one side
		return true
	case f.place == history && f.of.on == nil && x.survivor(r, f.of) != f.of: // a duplicate keeps its history
		return true
	case f.shows.label == "title" && f.place != anyPage && f.place != portal: // other places only repeat it in references
		return true
	case f.shows.label == "vote" && x.did("converts"): // an incident has no approvals, and a former record's history does not move
		return f.place != history || x.did("moves")
	case f.shows.label == "file" && f.place == anyPage && x.didInRound("approves"): // it was listed as changed since the last approval
		return true
	case f.shows.label == "vote" && f.place != history: // an edit of what was approved needs a new approval
		return slices.ContainsFunc(x.done, func(s step) bool { return s.round >= f.shows.round && slices.Contains(judgedVerbs, s.verb) })
	case slices.Contains([]string{"/tickets/{id}/major", "/problems/{id}/workaround"}, f.place): // they show only incidents
		return x.did("converts")
	case f.place == "/records/{id}/uses" && (ticket.IsTicket(x.spec.kind) || f.shows.label == "receipt"):
		return true // it counts what a successor would get of this one record
	case f.place == portal: // a former requester loses the ticket, and the portal's links are no content
		return x.did("changes-requester") || f.shows.id != ""
	}
	return false
}

// nothingIsMissing compares an undo with the view before the merge. A requester also keeps what they could read meanwhile.
func (x *trial) nothingIsMissing(r *reader, after view) {
	isUndo := x.didInRound("unmerges")
	require := func(f fact) {
		// A page shows only the links that its own record stores, and they may name the record into which the other end was merged.
		isLinked := f.place == anyPage && f.shows.id != "" && after[fact{f.of, "/records/{id}/links", f.shows}]
		isLinked = isLinked || f.shows.on == nil && after[fact{f.of, f.place, x.survivor(r, f.shows)}]
		if !after[f] && !isLinked && !x.isMeantToGo(r, f) {
			x.violate("missing: "+f.topic(), "%v", f)
		}
	}
	for f := range x.before {
		wasWrittenMeanwhile := f.shows.round > x.lastMerge.round && (f.shows.label == "reply" || f.shows.on == f.of)
		if !isUndo || f.place == portal && f.shows.field == "replies" && wasWrittenMeanwhile {
			require(f)
		}
	}
	for f := range x.beforeMerge {
		if isUndo {
			require(f)
		}
	}
}

// undoAppliesOrWaits forgets an undo that waits on a card, so that the records are judged as merged.
func (x *trial) undoAppliesOrWaits(r *reader) {
	if duplicate := x.subjects[x.lastMerge.on]; x.didInRound("unmerges") && x.survivor(r, duplicate) != duplicate {
		if slices.ContainsFunc(r.cards(), card.keepsWork) {
			x.done = slices.DeleteFunc(x.done, func(s step) bool { return s.verb == "unmerges" })
		} else {
			x.violate("the undo has no effect", "on %s", duplicate.label)
		}
	}
}

// undoSeparates requires that an undo leaves nothing where it was not before the merge, unless a further operation put it there. The
// histories and the notes of both records still name the merge.
func (x *trial) undoSeparates(r *reader, after view) {
	operations := slices.DeleteFunc(slices.Clone(x.done), func(s step) bool { return !verbs[s.verb].isOperation })
	if !x.didInRound("unmerges") || operations[len(operations)-2].verb != "merges" {
		return
	}
	for f := range after {
		isOld := max(f.of.round, f.shows.round) < x.lastMerge.round
		namesMerge := f.place == history || f.of.on == nil && (f.shows.on == nil || f.shows.label == "title")
		isOnReceipt := f.of.isReturned || f.shows.isReturned // which names the asset that was checked in
		// A value that the merge took across an erasure became a note, and a withdrawn note keeps its text.
		isInNote := f.shows.label == "value" && r.current(f.of).text(x.value) == record.Removed
		if isOld && !namesMerge && !isOnReceipt && !isInNote && !x.beforeMerge[f] && !r.isInConflict(f.shows) {
			x.violate("left behind: "+f.topic(), "%v", f)
		}
	}
}

// workIsKept requires this round's work on its record, or on a card that can apply it. After an undo, the work since the merge is on either
// record, and whatever a requester wrote is on their own.
func (x *trial) workIsKept(r *reader, after view) {
	since := x.round
	if x.didInRound("unmerges") {
		since = x.lastMerge.round
	} else if x.didInRound("applies") {
		since = 0
	}
	for _, m := range x.marks {
		mayBeGone := m.on == nil || m.isReplaced || m.isErased || x.givesWay(r, m) || x.crossesErasure(m) || x.endsWithRecall(m)
		if m.round < since || mayBeGone || x.isOnRecord(after, m) {
			continue
		}
		cards := slices.DeleteFunc(r.cards(), func(c card) bool { return !r.shows(c.page, m) && !r.showsNumber(c.page, m) })
		if len(cards) == 0 && m.label != "receipt" { // a card names the person instead
			x.violate("lost work: "+m.label, "on %s", m.on.label)
		} else if len(cards) > 0 && !slices.ContainsFunc(cards, card.keepsWork) {
			x.violate("the card offers only Dismiss: "+m.label, "%s", cards[0].Reason.Sentence)
		}
	}
}

// crossesErasure reports whether a value has arrived after the erasure of its field, on a record without notes. A card asks for it again.
func (x *trial) crossesErasure(m *mark) bool {
	kind, _ := registry.Kind(x.spec.kind)
	return m.label == "value" && !has("notes")(kind) && slices.ContainsFunc(x.done, func(s step) bool {
		return s.verb == "erases-value" && s.round == m.round && (s.by == "Ana" || m.by == "Ben")
	})
}

func (x *trial) isOnRecord(after view, m *mark) bool {
	isOnEither := x.didInRound("unmerges") && m.label != "requester's message"
	for f := range after {
		isPlace := f.place != portal && (f.place != history || m.label == "vote")
		if f.shows == m && isPlace && (f.of == m.on || isOnEither && f.of.on == nil) {
			return true
		}
	}
	return false
}

// traces returns the pages of a device on which content can remain, for every identity of the subjects and their splits.
func (x *trial) traces(r, on *reader) map[string]string {
	pages := map[string]string{"the cards": on.page("/conflicts", "") + on.page("/conflicts/settled?limit=20", "")}
	for _, m := range slices.DeleteFunc(x.records(), func(m *mark) bool { return m.on != nil && m.label != "split ticket" }) {
		for _, i := range r.chain(m.id) {
			for _, route := range []string{"/records/{id}", history, "/records/{id}/attachments", "/records/{id}/links", "/tickets/{id}"} {
				pages[route+" of "+m.label] += on.page(route, i.ID)
			}
		}
	}
	return pages
}

func (x *trial) erasedWordsAreGone(r *reader, after view) {
	erased := slices.DeleteFunc(slices.Clone(x.marks), func(m *mark) bool { return !m.isErased })
	if len(erased) == 0 {
		return
	}
	for f := range after {
		if f.shows.isErased {
			x.violate("erased but readable: "+f.shows.field, "%v", f)
		}
	}
	for name, device := range map[string]*reader{"Ana": r, "Ben": x.readOn(x.ben), "Cem": x.readOn(x.cem)} {
		pages := x.traces(r, device)
		for _, m := range erased {
			pages["search"] = device.search(m.word)
			for place, page := range pages {
				if strings.Contains(page, m.word) {
					x.violate("erased but readable: "+m.field, "%s for %s: %s", place, name, around(page, m.word))
				}
			}
		}
	}
}

// around returns a word with what precedes it on a page.
func around(page, word string) string {
	end := strings.Index(page, word) + len(word)
	return page[max(0, end-200):end]
}

func (r *reader) search(word string) string {
	return fmt.Sprint(decode[struct{ Hits []any }](r, "/search?limit=50&q={id}", word).Hits)
}

// requestersStayApart lets a requester read nothing internal, and of another's ticket only its title and what agents wrote since the merge.
func (x *trial) requestersStayApart(r *reader, after view) {
	merge := slices.IndexFunc(x.done, func(s step) bool { return s.verb == "merges" })
	for f := range after {
		if m := f.shows; f.place == portal && m.on != nil {
			isShared := merge >= 0 && m.round >= x.done[merge].round && m.label != "requester's message"
			isShared = isShared || m.label == "title" && r.current(m.on).ID == r.current(f.of).ID
			if m.label == "note" || m.on.requester != f.of.requester && !isShared {
				x.violate("the portal reveals: "+m.label, "%v", f)
			}
		}
	}
}

func (x *trial) ordersAndLoansStayApart(r *reader) {
	if a, b := x.subjects["a"], x.subjects["b"]; x.sequence.kind == "order" && b != nil && r.current(a).ID == r.current(b).ID &&
		!x.did("converts") { // an incident is no order
		x.violate("two orders are merged", "a and b")
	}
	for _, m := range x.marks {
		if m.isReturned && r.current(m.on).text("user") == m.id && len(r.cards()) == 0 {
			x.violate("a returned asset is out again", "%s", m.on.label)
		}
		if m.label == "task.task_for" && strings.Count(r.page("/records/{id}/tasks", r.current(m.on).ID), m.word) > 1 {
			x.violate("a task is listed twice", "of %s", m.on.label)
		}
		if m.label != "borrower" || m.isReplaced || slices.ContainsFunc(r.cards(), func(c card) bool { return r.shows(c.page, m) }) {
			continue
		}
		asset := r.current(m.on)
		status, until := asset.text("status"), asset.text("lent_until")
		if status != "in_use" || until == "" || asset.text("user") != m.id {
			x.violate("a loan has ended", "status %s, until %q, same borrower: %t", status, until, asset.text("user") == m.id)
		}
	}
}

// parisKnowsOnlyItsOwn requires on Cem's laptop the content of what has moved to Paris, and no word of what has always been in Berlin.
func (x *trial) parisKnowsOnlyItsOwn(r *reader) {
	if !x.did("moves") {
		return
	}
	cem := x.readOn(x.cem)
	pages := x.traces(r, cem)
	pages["search"] = cem.search(x.stem())
	for _, m := range x.marks {
		holder := m
		if m.id == "" {
			holder = m.on
		}
		chain := r.chain(holder.id)
		if x.did("merges") && holder == x.subjects[x.lastMerge.on] { // its values went there, even if the merge waits on a card
			chain = slices.Concat(chain, r.chain(x.subjects[nextSubject(x.lastMerge.on)].id))
		}
		m.wasInParis = m.wasInParis || slices.ContainsFunc(chain, func(i identity) bool { return i.Site != berlin })
		for place, page := range pages {
			if m.word != "" && !m.wasInParis && strings.Contains(page, m.word) {
				x.violate("Paris learns of: "+m.label, "%s", place)
			}
		}
		now := r.current(holder)
		isShown := func(r *reader) bool { return r.shows(r.content(now)+r.page("/records/{id}/attachments", now.ID), m) }
		isContent := m.id == "" && !m.isReplaced && !x.givesWay(r, m)
		if isContent && now.hasArrived && now.Site == paris && isShown(r) && !isShown(cem) {
			x.violate("Paris lacks: "+m.label, "of %s", holder.label)
		}
	}
}
