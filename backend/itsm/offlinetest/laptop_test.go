//holdfast:serial

package offlinetest

import (
	"context"
	"log/slog"
	"maps"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/desk/parts"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/desktest"
)

// laptop is a real desk on an in-memory store that keeps its edits tentative. It shows the leader's records beneath them.
type laptop struct {
	*desk.Desk
	leader    *desktest.Harness
	name      string
	actor     desk.Actor
	rules     *desk.Rulebook
	tentative []*record.Edit
}

// admit enrols an administrator with a laptop.
func admit(leader *desktest.Harness, name string) *laptop {
	l := &laptop{leader: leader, name: name, actor: desk.Actor{Person: desktest.NewID(leader.T), Site: "LYO"}, rules: leader.Rules}
	device := membership.DeviceInfo{
		Key: leader.DeviceKey(name), Name: name, Role: identity.RoleDesktop, Site: "LYO", Person: l.actor.Person,
	}
	_, err := membership.Admit(leader.T.Context(), leader.Desk, device, name, true)
	desktest.Must(leader.T, err)
	l.Desk, err = parts.NewDesk(desk.Config{
		Store: l, Kinds: itsm.Kinds(), Modules: itsm.DeskModules(), Rulebook: func() *desk.Rulebook { return l.rules }, NewID: uuid.NewV7,
		Tentative: func(record.ID) []*record.Edit { return l.tentative }, Log: slog.New(slog.DiscardHandler),
		Backlinks: leader.Backlinks, Now: func() time.Time { return leader.Clock },
	})
	desktest.Must(leader.T, err)
	return l
}

func (l *laptop) Committed(id record.ID) (*record.State, error) { return l.leader.States[id], nil }

func (l *laptop) View(id record.ID) (*record.State, error) { return l.shown(id), nil }

func (l *laptop) shown(id record.ID) *record.State {
	return record.Fold(id, l.leader.States[id], l.tentative)
}

func (l *laptop) Append(_ context.Context, drafts ...record.Draft) (ids []record.EditID, err error) {
	for _, edit := range l.seal(drafts) {
		l.tentative, ids = append(l.tentative, edit), append(ids, edit.ID)
	}
	return ids, nil
}

func (l *laptop) seal(drafts []record.Draft) []*record.Edit {
	defer l.leader.SwitchDevice(l.name)()
	return l.leader.SealAll(drafts)
}

// takeEdits returns and forgets the tentative edits.
func (l *laptop) takeEdits() (edits []*record.Edit) {
	edits, l.tentative = l.tentative, nil
	return edits
}

// decide commits one edit on the leader.
func decide(leader *desktest.Harness, edit *record.Edit) *record.Outcome {
	outcome, states, err := leader.Decider().Decide(leader.T.Context(), leader, edit, clock.At(leader.Clock))
	desktest.Must(leader.T, err)
	if outcome.Result == record.Poison {
		panic(outcome.PanicMessage)
	}
	maps.Copy(leader.States, states)
	return outcome
}
