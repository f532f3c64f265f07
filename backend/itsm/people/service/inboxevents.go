package service

import (
	"cmp"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
	"holdfast/backend/itsm/people/notification"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/site/readmarks"
)

// inboxReader finds what has happened on records from the point of view of one request's user. Read errors are kept in its Cache.
type inboxReader struct {
	*site.ReadContext
	me      record.ID
	since   clock.Stamp // nothing older is news
	isAgent bool
	teams   []string
	imports map[record.EditID]bool
}

func newInboxReader(r *site.ReadContext) *inboxReader {
	in := &inboxReader{ReadContext: r, me: r.Actor.Person, since: clock.At(r.ReadMarks.Since), isAgent: r.Desk.IsAgent(r.Actor.Person)}
	in.imports = map[record.EditID]bool{}
	if person := r.Cache.Get(in.me); person != nil {
		in.since = max(in.since, min(person.Created.When(), clock.At(r.AsOf)))
	}
	for _, team := range r.Cache.TeamsOf(in.me) {
		in.teams = append(in.teams, team.ID.String())
	}
	return in
}

// event is a message on a record, or another notice about it.
type event struct {
	notification.Notice
	id        record.ID // for a message its item, and for a ticket's creation the ticket
	isMessage bool
	isForMe   bool // it belongs in the inbox; any other event is only unread on the record's page
	isRead    bool
}

// originalID returns the id that a ticket had before its conversions, under which its mark is kept. It returns any other id unchanged.
func (in *inboxReader) originalID(id record.ID) record.ID {
	if formers := lineage.Former(in.Cache.Reader(), in.Cache.Get(id)); len(formers) > 0 {
		return formers[0].ID
	}
	return id
}

// whereSet returns the record of a ticket on which a field got its value, so that the copy made by a conversion is no new event.
func (in *inboxReader) whereSet(state *record.State, field string) *record.State {
	for _, former := range slices.Backward(lineage.Former(in.Cache.Reader(), state)) {
		if edit := state.Origin(field).Edit; !edit.IsZero() && edit != state.Created.Edit || state.Ref(field) != former.Ref(field) {
			break
		}
		state = former
	}
	return state
}

func (in *inboxReader) markOf(id record.ID) readmarks.Mark {
	mark, err := in.ReadMarks.Get(in.me, in.originalID(id))
	in.Cache.Fail(err)
	return mark
}

// eventsOf returns the events of a record and of the tickets that were merged into it, oldest first. mark is the record's own.
func (in *inboxReader) eventsOf(state *record.State, mark readmarks.Mark) []event {
	family := slices.DeleteFunc(ticketservice.WithMerged(in.Cache, state), (*record.State).IsPlaceholder)
	fallsToMe := in.fallsToMe(state)
	isQueued := fallsToMe && ticket.IsTicket(state.Kind) && in.Desk.IsActive(state)
	follows := isQueued || !mark.Followed.IsZero() || state.Ref(trait.FieldAssignee) == in.me
	read, mentions := mark.Read, mark.Mentions
	for _, member := range family {
		follows = follows || slices.Contains(member.Refs(trait.FieldWatchers), in.me)
		movedFrom, _ := sitemove.MovedFrom(member)
		for _, id := range []record.ID{member.ID, movedFrom} {
			if id != state.ID && id != (record.ID{}) {
				earlier := in.markOf(id)
				read, mentions = slices.Concat(read, earlier.Read), slices.Concat(mentions, earlier.Mentions)
				follows = follows || !earlier.Followed.IsZero()
			}
		}
	}
	var events []event
	for _, member := range family {
		if ticket.IsTicket(member.Kind) && in.originalID(member.ID) == member.ID && in.isNews(member, member.Created) {
			first := event{Notice: queueNotice(member, member.Created), id: member.ID, isForMe: isQueued}
			if member.ID != in.originalID(state.ID) {
				first.Occasion, first.isForMe = notification.Reply, follows || fallsToMe
			}
			events = append(events, first)
		}
		for _, e := range in.messagesOf(member, follows, mentions) {
			e.isForMe = e.isForMe || fallsToMe && in.needsReader(state, &e)
			events = append(events, e)
		}
		for _, n := range notification.CommentedRatings(member, in.me) {
			if in.isNews(member, n.Origin) {
				events = append(events, event{Notice: n, id: n.Item, isForMe: follows || fallsToMe})
			}
		}
	}
	events = append(events, in.assignmentsOf(state, isQueued)...)
	for i := range events {
		events[i].isRead = read.Has(events[i].id)
	}
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.When(), b.When()) })
	return events[max(0, len(events)-readmarks.EventsMax/2):]
}

// messagesOf returns the new messages of one record. An open mention counts whatever its age, because the record itself says that the
// user has not seen it.
func (in *inboxReader) messagesOf(state *record.State, follows bool, mentions readmarks.Set) (events []event) {
	for _, n := range notification.Messages(state, in.me) {
		if mentions.Has(n.Item) {
			n.Occasion = notification.Mention
		}
		isMention := n.Occasion == notification.Mention
		if isMention && n.Author == (record.ID{}) && in.Extensions.IsMentionAnswered(state, in.me) {
			continue
		}
		if isMention && (n.On == 0 || paging.IsPageFor(state, n.Item, in.me)) || in.isNews(state, n.Origin) {
			isAnswer := n.Occasion == notification.Reply && state.Ref(trait.FieldCaller) == in.me
			events = append(events, event{Notice: n, id: n.Item, isMessage: true, isForMe: follows || isMention || isAnswer})
		}
	}
	for _, n := range notification.BareMentions(state, in.me) {
		events = append(events, event{Notice: n, id: n.AlertID(), isForMe: true})
	}
	return events
}

// assignmentsOf returns the events that gave a record to the user or to their queue. An article changes hands in its review.
func (in *inboxReader) assignmentsOf(state *record.State, isQueued bool) (events []event) {
	all := slices.Concat(
		notification.ForAssignments(state), notification.ForReviewers(state, knowledgeservice.Reviewers(in.Desk, state)),
		notification.ForSubmitter(state, knowledgeservice.ReturnedTo(in.Desk, state)),
	)
	if former := in.whereSet(state, trait.FieldAssignee); former != state {
		all = slices.DeleteFunc(all, func(n notification.Notice) bool { return n.Occasion == notification.Assigned })
		all = append(all, notification.ForAssignments(former)...)
	}
	all = slices.DeleteFunc(all, func(n notification.Notice) bool {
		return n.Person != in.me || n.Occasion == notification.Assigned && !in.Desk.IsActive(state)
	})
	for _, field := range []string{trait.FieldTeam, trait.FieldAssignee, sitemove.FieldMovedFrom} {
		holder := in.whereSet(state, field)
		if origin := holder.Origin(field); isQueued && origin != holder.Created {
			all = append(all, queueNotice(holder, origin))
		}
	}
	for _, n := range all {
		if in.isNews(state, n.Origin) {
			events = append(events, event{Notice: n, id: n.AlertID(), isForMe: true})
		}
	}
	return events
}

func queueNotice(state *record.State, origin record.Origin) notification.Notice {
	return notification.Notice{Origin: origin, Occasion: notification.Queued, Source: state.ID, Text: state.Text(trait.FieldDescription)}
}

// isNews reports whether somebody else did something in Holdfast since the marks began. A move to another site backdates what it copies,
// as an import does, and an import without dates shows only in its edit.
func (in *inboxReader) isNews(state *record.State, origin record.Origin) bool {
	if origin.Author == in.me || origin.When() < in.since {
		return false
	}
	if from, _ := sitemove.MovedFrom(state); from != (record.ID{}) {
		return true
	}
	return origin.On == 0 && (origin.Edit != state.Created.Edit || !in.isImport(origin.Edit))
}

// isImport reports whether an edit is known to be an import. One such edit can create many records, so the answer is cached.
func (in *inboxReader) isImport(id record.EditID) bool {
	if _, isKnown := in.imports[id]; !isKnown {
		edit, err := in.Store.Edit(id)
		in.Cache.Fail(err)
		in.imports[id] = edit != nil && edit.Action == desk.ActionImport
	}
	return in.imports[id]
}
