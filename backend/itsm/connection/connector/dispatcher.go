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
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/itsm/people/notification"
	peopleservice "holdfast/backend/itsm/people/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// dispatcher reads the committed log and creates a delivery record for each mail and webhook call that an edit triggers. Delivery ids
// are derived from the edit, so reading the log twice creates no duplicates.
type dispatcher struct {
	*Connector
	next map[record.Space]uint64 // the next commit to read in each space
}

const logBatchBytes = 256 << 10

// dispatchNewCommits creates the mail, webhook and chat deliveries for the unread commits of all spaces. It does nothing without an
// outgoing mailbox, a webhook or a notification channel.
func (d *dispatcher) dispatchNewCommits(ctx context.Context) error {
	records := d.desk.CommittedRecords()
	connections := slices.Concat(
		integrationservice.OutgoingMailboxes(records), records.Find(connection.KindWebhook, nil),
		records.Find(connection.KindChannel, nil),
	)
	if d.next == nil || len(connections) == 0 {
		d.next = map[record.Space]uint64{}
	}
	for _, frontier := range d.Store.Frontiers() {
		for len(connections) > 0 && d.next[frontier.Space] <= frontier.Commit && ctx.Err() == nil {
			if err := d.readBatch(ctx, frontier.Space, connections); err != nil {
				delete(d.next, frontier.Space)
				return err
			}
		}
	}
	return records.Err()
}

// readBatch commits the deliveries that the next commits of a space trigger, and saves its position at most once a minute. The first
// call for a space only finds where to start: at the saved position, but no earlier than the oldest connection or lookbackMax ago.
func (d *dispatcher) readBatch(ctx context.Context, space record.Space, connections []*record.State) (err error) {
	progressID := connection.ProgressID(uuid.Nil, string(space))
	savedPosition := connection.DecodePosition[clock.Stamp](d.desk.Records().Get(progressID))
	if d.next[space] == 0 {
		oldest := slices.MinFunc(connections, func(a, b *record.State) int { return cmp.Compare(a.Created.At, b.Created.At) })
		// A mailbox that only received mail for a year must not send that year's replies now.
		d.next[space], err = d.Store.LogSince(
			space, max(savedPosition, clock.At(oldest.Created.At.Time()), clock.At(d.Services.Now().Add(-lookbackMax))),
		)
		return err
	}
	commits, err := d.Store.CommitsWithRedacted(space, d.next[space], logBatchBytes)
	if err != nil || len(commits) == 0 {
		return cmp.Or(err, io.ErrNoProgress)
	}
	d.CatchUp(ctx)
	batch := &deliveryBatch{
		Connector: d.Connector, records: d.desk.CommittedRecords(), outgoing: connections, drafted: map[record.ID]bool{},
	}
	for i := range commits {
		batch.addCommit(&commits[i])
	}
	if err := cmp.Or(batch.records.Err(), d.commit(ctx, batch.drafts...), batch.err); err != nil {
		return err
	}
	d.next[space] += uint64(len(commits))
	if at := commits[len(commits)-1].Time; batch.hasRelevantEdits && at.Time().Sub(savedPosition.Time()) > time.Minute {
		return d.upsert(ctx, desk.Creation{
			ID: progressID, Kind: connection.KindProgress,
			Fields: map[string]record.Value{connection.FieldPosition: connection.EncodePosition(at)},
		})
	}
	return nil
}

// lookbackMax is how far back the log is read at most.
const lookbackMax = 7 * 24 * time.Hour

// deliveryBatch collects the deliveries that a run of commits triggers.
type deliveryBatch struct {
	*Connector
	records          *desk.RecordCache
	outgoing         []*record.State
	drafts           []record.Draft
	drafted          map[record.ID]bool // the deliveries in drafts
	hasRelevantEdits bool
	err              error
}

// addCommit drafts the webhook calls, mails and chat posts for each record that a commit changed. Redacted commits, silent edits and
// internal kinds trigger none, and webhooks and mailboxes that were created after the commit are not used.
func (b *deliveryBatch) addCommit(commit *store.Commit) {
	var outcome record.Outcome
	edit, err := record.Open(commit.Sealed)
	if commit.Redacted || err != nil {
		return
	}
	if edit.IsTransfer() {
		b.addOvertakenMail(edit.Mutations[0].Record, commit.Time)
	}
	if delivery, isDelivered := record.DeliveryIn(edit.Mutations); isDelivered {
		edit = delivery.AsOriginal(edit) // notices name the edit of its author
	}
	if integrationservice.IsSilent(edit) || record.DecodeOutcome(commit.Outcome, &outcome) != nil {
		return
	}
	b.hasRelevantEdits = true
	connections := slices.DeleteFunc(slices.Clone(b.outgoing), func(conn *record.State) bool {
		return commit.Time.Time().Before(conn.Created.At.Time())
	})
	for _, id := range outcome.Records() {
		state := b.records.Get(id)
		if state == nil || b.desk.Kinds().Has(state.Kind, trait.Internal) {
			continue
		}
		for _, hook := range connections {
			if hook.Kind == connection.KindWebhook && integrationservice.IsSubscribed(b.desk, hook, state.Kind) &&
				integrationservice.MayReport(hook, state) {
				b.addDelivery(
					hook, state, uuid.NewSHA1(state.ID, []byte(hook.ID.String()+edit.ID.String())), record.ID{},
					webhookPayload(state, edit, &outcome),
				)
			}
		}
		b.addMailDeliveries(state, edit.ID, connections)
		b.addPolicyDeliveries(state, edit.ID, connections)
		b.addChatDeliveries(state, edit)
		b.addStatusDeliveries(state, edit.ID, commit.Time, connections)
	}
}

// overtakenMax is how long before a record's transfer to another space its edits may still lack their mail.
const overtakenMax = 5 * time.Minute

// addOvertakenMail adds the missing mail for the last edits of a record that changed its space at a time. The transfer erases those edits
// from the log, possibly before they were read, as when a rule restricts a new ticket.
func (b *deliveryBatch) addOvertakenMail(id record.ID, transferred clock.Stamp) {
	state, mailboxes := b.records.Get(id), integrationservice.OutgoingMailboxes(b.records)
	if state == nil || len(mailboxes) == 0 || b.desk.Kinds().Has(state.Kind, trait.Internal) {
		return
	}
	since := clock.Later(transferred.Time().Add(-overtakenMax), mailboxes[0].Created.At.Time().Add(-time.Millisecond))
	for _, edit := range integrationservice.EditsSince(b.desk, id, since) {
		b.addMailDeliveries(state, edit, mailboxes)
	}
}

// addMailDeliveries adds a mail for each notice that an edit of a record triggers and that ShouldMail accepts. People who follow the record
// through a merged ticket are mailed about that ticket, so that they see only their own number, title and thread.
func (b *deliveryBatch) addMailDeliveries(state *record.State, edit record.EditID, connections []*record.State) {
	b.addAddressedDeliveries(state, edit, connections)
	notified := map[string]bool{}
	for _, about := range append([]*record.State{state}, ticketservice.MergedTickets(b.records, state)...) {
		for _, notice := range peopleservice.CurrentNotices(b.records, about, b.Services.Now()) {
			if notice.Edit == edit && notice.Source == state.ID && !notified[notice.DedupKey()] &&
				integrationservice.ShouldMail(b.records, &notice, about) {
				notified[notice.DedupKey()] = true
				b.addDelivery(
					b.mailboxFor(about, connections), about, integrationservice.MailDeliveryID(&notice),
					notice.Person, notice.Key(),
				)
			}
		}
	}
}

// mailboxFor chooses the mailbox to send from: the one that received the record's first mail, else one that restricts to its
// team, its team's, its site's, or the oldest. Mailboxes that restrict to another team come last, because replies arrive there. It returns
// nil if there is none.
func (b *deliveryBatch) mailboxFor(about *record.State, connections []*record.State) *record.State {
	original := conversion.Records(b.records.Reader(), about)[0]
	first := cmp.Or(b.records.Referring(connection.KindMail, connection.FieldAbout, original.ID)...)
	isGeneral := func(one *record.State) bool { return one.Ref(connection.FieldRestrictTo) == record.ID{} }
	for _, fits := range []func(*record.State) bool{
		func(one *record.State) bool { return first != nil && first.Ref(connection.FieldConnection) == one.ID },
		func(one *record.State) bool {
			return !isGeneral(one) && one.Ref(connection.FieldRestrictTo) == about.RestrictedTo()
		},
		func(one *record.State) bool {
			return one.Ref(trait.FieldTeam) != (record.ID{}) && one.Ref(trait.FieldTeam) == about.Ref(trait.FieldTeam)
		},
		func(one *record.State) bool { return isGeneral(one) && b.SiteFor(b.records, one) == about.Space.Site() },
		isGeneral,
		func(*record.State) bool { return true },
	} {
		if at := slices.IndexFunc(connections, func(one *record.State) bool {
			return one.Kind == connection.KindMailbox && fits(one)
		}); at >= 0 {
			return connections[at]
		}
	}
	return nil
}

// addDelivery drafts the delivery id about a record through the connection via, unless via is nil, the delivery exists already or it is a
// survey that via does not send. For a mail, to is the recipient and payload the notice's key. Otherwise to is zero, and payload is a
// webhook's JSON body or a chat post's template.
func (b *deliveryBatch) addDelivery(via, about *record.State, id, to record.ID, payload string) {
	if via == nil || b.records.Get(id) != nil || b.drafted[id] ||
		notification.OccasionOfKey(payload) == notification.Survey && via.Shown(connection.FieldNoSurveys).AsFlag() {
		return
	}
	draft, _, err := b.desk.CreationDraft(desk.Actor{Site: b.Services.Actor.Site}, desk.Creation{
		ID: id, Kind: connection.KindDelivery, Site: about.Space.Site(), Action: desk.ActionUpsert, Fields: map[string]record.Value{
			trait.FieldTitle: about.Shown(trait.FieldNumber), connection.FieldConnection: record.Ref(via.ID),
			connection.FieldAbout:     record.Ref(about.ID),
			connection.FieldRecipient: record.Ref(to), connection.FieldTopic: record.Text(payload),
			connection.FieldDeliveryStatus: record.Text(connection.Waiting),
		},
	})
	if b.err = cmp.Or(b.err, err); err == nil {
		b.drafts, b.drafted[id] = append(b.drafts, draft), true
	}
}
