package connector

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/app/remote"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/connection"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/itsm/people/notification"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/reporting"
)

const (
	// gatherTime lets what is done in one go make one mail, and a reply be taken back.
	gatherTime = 10 * time.Second
	// spacing is the least time between two mails to an agent about one record.
	spacing = 5 * time.Minute
	// digestFrom is from how many records on an agent gets one mail for all.
	digestFrom = 4
	// No address gets more automatic answers than this in such a time, which ends any loop between two machines.
	answersMax  = 10
	answersTime = 3 * time.Hour
)

// postman sends what waits at one mailbox.
type postman struct {
	*job
	lastMail map[[2]record.ID]time.Time // by person and record
	answers  map[record.ID][]time.Time  // by person
}

func newPostman(j *job) *postman {
	return &postman{job: j, lastMail: map[[2]record.ID]time.Time{}, answers: map[record.ID][]time.Time{}}
}

// telling is a delivery with the notice that it is for.
type telling struct {
	notification.Notice
	delivery, about, to *record.State
	files               []attachment.File
}

// envelope is what goes into one mail.
type envelope []telling

func (e envelope) deliveries() (all []*record.State) {
	for _, one := range e {
		all = append(all, one.delivery)
	}
	return all
}

func (p *postman) work(ctx context.Context) error {
	account, err := p.account(p.of)
	if err != nil {
		return err
	}
	for ctx.Err() == nil {
		shelf := p.desk.AgreedShelf()
		tellings, needless := p.sortOut(shelf)
		if shelf.Err() != nil {
			return shelf.Err()
		}
		if err := p.settle(ctx, needless, connection.Dropped, nil, time.Time{}); err != nil {
			return err
		}
		if tellings, err = p.withFilesPresent(ctx, shelf, tellings); err != nil {
			return err
		}
		if envelopes := p.fill(tellings); len(envelopes) > 0 || !p.worked { // it connects at first, so that a mistake shows before any mail waits
			if err := p.send(ctx, account, shelf, envelopes); err != nil {
				return err
			}
		}
		pause(ctx, p.PollInterval)
	}
	return ctx.Err()
}

// sortOut finds what each delivery is to tell. It is read now, so that nothing goes out that was taken back meanwhile.
func (p *postman) sortOut(shelf *desk.Shelf) (tellings []telling, needless []*record.State) {
	own, notices := ownAddresses(shelf), map[*record.State][]notification.Notice{}
	for _, delivery := range p.waiting(shelf) {
		about, to := shelf.One(delivery.Ref(connection.FieldAbout)), shelf.One(delivery.Ref(connection.FieldRecipient))
		if about == nil || to == nil {
			continue // not agreed yet
		}
		if notices[about] == nil {
			notices[about] = peopleservice.Notices(shelf, about)
		}
		at := slices.IndexFunc(notices[about], func(n notification.Notice) bool {
			return n.Person == to.ID && n.Key() == delivery.Text(connection.FieldTells)
		})
		if address := strings.ToLower(identity.Address(to)); at < 0 || address == "" || slices.Contains(own, address) {
			needless = append(needless, delivery)
		} else if !notification.WishesOf(to).Holds(notices[about][at].Occasion, p.Services.Now()) {
			tellings = append(tellings, telling{notices[about][at], delivery, about, to, p.filesFor(shelf, &notices[about][at], to)})
		}
	}
	return tellings, needless
}

// fill gives the mails that are due, oldest first: one for each person and record, or one for all where an agent has many.
func (p *postman) fill(tellings []telling) (due []envelope) {
	now := p.Services.Now()
	maps.DeleteFunc(p.lastMail, func(_ [2]record.ID, at time.Time) bool { return now.Sub(at) >= spacing })
	envelopes, routine := map[[2]record.ID]envelope{}, map[record.ID][]envelope{}
	for _, one := range tellings {
		key := [2]record.ID{one.to.ID, one.about.ID}
		envelopes[key] = append(envelopes[key], one)
	}
	for key, e := range envelopes {
		slices.SortStableFunc(e, byTime)
		switch {
		case slices.ContainsFunc(e, func(one telling) bool { return one.Occasion == notification.CallOut }):
			due = append(due, e)
		case now.Sub(e[0].At.Time()).Abs() < gatherTime:
		case slices.ContainsFunc(e, func(one telling) bool { return notification.ForCaller(one.Occasion) }), !p.desk.IsAgent(key[0]), e[0].about.Kind == reporting.KindReport:
			due = append(due, e)
		case p.lastMail[key].IsZero():
			routine[key[0]] = append(routine[key[0]], e)
		}
	}
	for _, several := range routine {
		if len(several) >= digestFrom {
			several = []envelope{slices.SortedFunc(slices.Values(slices.Concat(several...)), byTime)}
		}
		due = append(due, several...)
	}
	slices.SortFunc(due, func(a, b envelope) int { return byTime(a[0], b[0]) })
	return due
}

func byTime(a, b telling) int {
	return cmp.Or(cmp.Compare(a.At, b.At), bytes.Compare(a.delivery.ID[:], b.delivery.ID[:]))
}

func (p *postman) send(ctx context.Context, account *remote.Account, shelf *desk.Shelf, envelopes []envelope) error {
	lasting, end := withGrace(ctx)
	defer end()
	sender, err := account.OpenSender(lasting)
	if err != nil {
		return err
	}
	defer sender.Close()
	for _, e := range envelopes {
		for _, part := range e.split() {
			if err := p.post(ctx, sender, shelf, part); err != nil {
				return err
			}
		}
	}
	return p.works(ctx, nil)
}

func (p *postman) post(ctx context.Context, sender *remote.Sender, shelf *desk.Shelf, e envelope) error {
	now, to := p.Services.Now(), e[0].to.ID
	p.answers[to] = slices.DeleteFunc(p.answers[to], func(at time.Time) bool { return now.Sub(at) >= answersTime })
	letter, err := p.letter(shelf, e)
	if letter.Submitted == mail.AutoReplied && len(p.answers[to]) >= answersMax {
		return p.settle(ctx, e.deliveries(), connection.Dropped, nil, time.Time{})
	}
	if err == nil {
		err = sender.Send(letter)
	}
	if refusal, is := errors.AsType[*remote.Refusal](err); is {
		return p.refused(ctx, shelf, e, refusal)
	}
	if err != nil {
		return err
	}
	if letter.Submitted == mail.AutoReplied {
		p.answers[to] = append(p.answers[to], now)
	}
	for _, one := range e {
		p.lastMail[[2]record.ID{to, one.about.ID}] = now
	}
	return p.settle(ctx, e.deliveries(), connection.Sent, nil, time.Time{})
}

// refused treats a last refusal as a bounce.
func (p *postman) refused(ctx context.Context, shelf *desk.Shelf, e envelope, refusal *remote.Refusal) error {
	if failed, err := p.putOff(ctx, e.deliveries(), refusal); err != nil || !failed {
		return err
	}
	first := e[0]
	bounce := mail.Bounce{Email: strings.ToLower(identity.Address(first.to)), Status: refusal.Status, Diagnosis: p.answer(refusal).AsText()}
	if bounce.Lasting() {
		if err := p.keep(ctx, desk.Creation{ID: first.to.ID, Fields: map[string]record.Value{identity.FieldBounced: record.Text(bounce.Email)}}); err != nil {
			return err
		}
	}
	if !notification.ForCaller(first.Occasion) { // a warning that cannot be mailed would warn again
		return nil
	}
	return p.agree(ctx, integrationservice.Warning(shelf.One(first.Source), first.delivery.ID, integrationservice.Undelivered(p.of, bounce)))
}
