package connector

import (
	"cmp"
	"context"
	"io"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/people/notification"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// dispatcher reads the agreed log and notes a delivery for each mail and call that follows from it. Their ids follow from the edit, so reading twice does no harm.
type dispatcher struct {
	*Connector
	next map[record.Space]uint64 // the commit to read
}

const logBytes = 256 << 10

// silent are the actions that tell nobody anything: what they bring is no news.
var silent = []string{desk.ActionImport, desk.ActionArrive, desk.ActionFollow, desk.ActionKeep}

// Senders gives the mailboxes that can send, oldest first.
func Senders(shelf *desk.Shelf) []*record.State {
	return slices.DeleteFunc(shelf.All(connection.KindMailbox, nil), func(one *record.State) bool { return !slices.Contains(connection.Jobs(one), connection.Out) })
}

func (d *dispatcher) follow(ctx context.Context) error {
	shelf := d.desk.AgreedShelf()
	outlets := append(Senders(shelf), shelf.All(connection.KindWebhook, nil)...)
	if d.next == nil || len(outlets) == 0 {
		d.next = map[record.Space]uint64{}
	}
	for _, frontier := range d.Store.Frontiers() {
		for len(outlets) > 0 && d.next[frontier.Space] <= frontier.Commit && ctx.Err() == nil {
			if err := d.readOn(ctx, frontier.Space, outlets); err != nil {
				delete(d.next, frontier.Space)
				return err
			}
		}
	}
	return shelf.Err()
}

func (d *dispatcher) readOn(ctx context.Context, space record.Space, outlets []*record.State) (err error) {
	mark := connection.ProgressOf(uuid.Nil, string(space))
	marked := connection.PositionIn[clock.Stamp](d.desk.Shelf().One(mark))
	if d.next[space] == 0 {
		oldest := slices.MinFunc(outlets, func(a, b *record.State) int { return cmp.Compare(a.Created.At, b.Created.At) })
		// A mailbox that only read for a year does not send that year's replies.
		d.next[space], err = d.Store.LogSince(space, max(marked, clock.At(oldest.Created.At.Time()), clock.At(d.Services.Now().Add(-staleNews))))
		return err
	}
	commits, err := d.Store.Steps(space, d.next[space], logBytes)
	if err != nil || len(commits) == 0 {
		return cmp.Or(err, io.ErrNoProgress)
	}
	d.CatchUp(ctx)
	news := &news{Connector: d.Connector, shelf: d.desk.AgreedShelf(), outlets: outlets}
	for i := range commits {
		news.read(&commits[i])
	}
	if err := cmp.Or(news.shelf.Err(), d.agree(ctx, news.drafts...), news.err); err != nil {
		return err
	}
	d.next[space] += uint64(len(commits))
	if at := commits[len(commits)-1].Time; news.any && at.Time().Sub(marked.Time()) > time.Minute {
		return d.keep(ctx, desk.Creation{ID: mark, Kind: connection.KindProgress, Fields: map[string]record.Value{connection.FieldPosition: connection.Position(at)}})
	}
	return nil
}

// staleNews is how far back the log is read at most.
const staleNews = 7 * 24 * time.Hour

// news are the deliveries that follow from some commits.
type news struct {
	*Connector
	shelf   *desk.Shelf
	outlets []*record.State
	drafts  []record.Draft
	any     bool
	err     error
}

func (n *news) read(commit *store.Commit) {
	var outcome record.Outcome
	edit, err := record.Open(commit.Sealed)
	if commit.Redacted || err != nil || slices.Contains(silent, edit.Action) || record.DecodeOutcome(commit.Outcome, &outcome) != nil {
		return
	}
	n.any = true
	outlets := slices.DeleteFunc(slices.Clone(n.outlets), func(one *record.State) bool { return commit.Time.Time().Before(one.Created.At.Time()) })
	for _, id := range outcome.Records() {
		state := n.shelf.One(id)
		if state == nil || n.desk.Kinds().Has(state.Kind, trait.Clerical) {
			continue
		}
		for _, hook := range outlets {
			if hook.Kind == connection.KindWebhook && n.hears(hook, state.Kind) {
				n.deliver(hook, state, uuid.NewSHA1(state.ID, []byte(hook.ID.String()+edit.ID.String())), record.ID{}, happeningOf(state, edit, &outcome))
			}
		}
		n.mailNotices(state, edit.ID, outlets)
	}
}

// mailNotices notes the mails that follow from an edit of a record. People who follow it through a merged ticket get theirs about that
// ticket, so that they see only their own number, title and thread.
func (n *news) mailNotices(state *record.State, edit record.EditID, outlets []*record.State) {
	told := map[string]bool{}
	for _, about := range append([]*record.State{state}, ticketservice.MergedTickets(n.shelf, state)...) {
		for _, one := range peopleservice.Notices(n.shelf, about) {
			if one.Edit == edit && one.Source == state.ID && !told[one.Topic()] && n.mails(&one, about) {
				told[one.Topic()] = true
				n.deliver(n.mailboxFor(about, outlets), about, uuid.NewSHA1(state.ID, []byte(one.Person.String()+one.Key())), one.Person, one.Key())
			}
		}
	}
}

func (n *news) hears(hook *record.State, name string) bool {
	kind, known := n.desk.Kinds().Kind(name)
	wanted := hook.Texts(connection.FieldKinds)
	return len(wanted) == 0 && ticket.Is(name) || known && slices.ContainsFunc(wanted, func(word string) bool { return connection.Means(word, kind) })
}

func (n *news) mails(one *notification.Notice, about *record.State) bool {
	person := n.desk.Shelf().One(one.Person) // a new sender may be agreed a moment after their ticket
	switch {
	case identity.Address(person) == "" || !notification.WishesOf(person).Wants(notification.ByMail, one.Category()):
		return false
	case one.Occasion == notification.Receipt:
		first := cmp.Or(n.shelf.Naming(connection.KindMail, connection.FieldAbout, about.ID)...)
		return first == nil || first.Created.Edit != about.Created.Edit || !first.Shown(connection.FieldNoReceipt).AsFlag()
	}
	return !one.Mailed && one.Occasion != notification.Mention || n.desk.IsAgent(one.Person)
}

// mailboxFor gives the one by which a record's mail came, else its team's, its site's, or the oldest; nil: there is none.
func (n *news) mailboxFor(about *record.State, outlets []*record.State) *record.State {
	first := cmp.Or(n.shelf.Naming(connection.KindMail, connection.FieldAbout, about.ID)...)
	for _, fits := range []func(*record.State) bool{
		func(one *record.State) bool { return first != nil && first.Ref(connection.FieldConnection) == one.ID },
		func(one *record.State) bool {
			return one.Ref(trait.FieldTeam) != (record.ID{}) && one.Ref(trait.FieldTeam) == about.Ref(trait.FieldTeam)
		},
		func(one *record.State) bool { return n.SiteFor(n.shelf, one) == about.Space.Site() },
		func(*record.State) bool { return true },
	} {
		if at := slices.IndexFunc(outlets, func(one *record.State) bool { return one.Kind == connection.KindMailbox && fits(one) }); at >= 0 {
			return outlets[at]
		}
	}
	return nil
}

func (n *news) deliver(by, about *record.State, id, to record.ID, tells string) {
	if by == nil || n.shelf.One(id) != nil || notification.OccasionIn(tells) == notification.Survey && by.Shown(connection.FieldNoSurveys).AsFlag() {
		return
	}
	draft, _, err := n.desk.DraftOf(desk.Actor{Site: n.Services.Actor.Site}, desk.Creation{
		ID: id, Kind: connection.KindDelivery, Site: about.Space.Site(), Action: desk.ActionKeep, Fields: map[string]record.Value{
			trait.FieldTitle: about.Shown(trait.FieldNumber), connection.FieldConnection: record.Ref(by.ID), connection.FieldAbout: record.Ref(about.ID),
			connection.FieldRecipient: record.Ref(to), connection.FieldTells: record.Text(tells), connection.FieldStanding: record.Text(connection.Waiting),
		},
	})
	if n.err = cmp.Or(n.err, err); err == nil {
		n.drafts = append(n.drafts, draft)
	}
}
