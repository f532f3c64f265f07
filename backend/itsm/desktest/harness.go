// Package desktest runs a desk with all ITSM areas in memory, for fast tests of rules that need no real store, cluster or API.
package desktest

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/desk/leader"
	"holdfast/backend/desk/membership"
	"holdfast/backend/desk/parts"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
)

// Harness is a desk with all areas' modules, on an in-memory store that decides every edit at once, as a standalone desktop does.
// Devices are known by short names such as "a".
type Harness struct {
	*desk.Desk
	T         *testing.T
	States    map[record.ID]*record.State // the committed records
	Tentative map[record.ID]*record.State // records that View returns in place of the committed ones
	Outcomes  []*record.Outcome           // of all edits so far
	Rules     *desk.Rulebook              // may be modified
	Device    string                      // the current device, whose edits Append writes
	Clock     time.Time                   // advances by a second with each edit
	ViewDelay time.Duration               // how long each call of View takes

	keys     map[string]ed25519.PrivateKey
	sequence map[string]uint64
	previous map[string]record.Hash
}

// The people of the test organisation. Cleo and Dora exist only in a harness from WithApprovers.
var (
	Ana  = uuid.MustParse("01890000-0000-7000-8000-00000000000a")
	Ben  = uuid.MustParse("01890000-0000-7000-8000-00000000000b")
	Cleo = uuid.MustParse("01890000-0000-7000-8000-00000000000c")
	Dora = uuid.MustParse("01890000-0000-7000-8000-00000000000d")
)

// Admin is Ana, and Technician is Ben, both at the site LYO.
var (
	Admin      = desk.Actor{Person: Ana, Site: "LYO"}
	Technician = desk.Actor{Person: Ben, Site: "LYO"}
)

// SwitchDevice makes a device the current one, and returns the function that switches back.
func (h *Harness) SwitchDevice(device string) (back func()) {
	before := h.Device
	h.Device = device
	return func() { h.Device = before }
}

// Must fails the test at once if there is an error.
func Must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// CommitAsLeader submits drafts from the founding node and expects them to be applied.
func (h *Harness) CommitAsLeader(drafts ...record.Draft) {
	h.T.Helper()
	for _, draft := range drafts {
		h.OnDevice("a", func() {
			if _, err := h.Append(h.T.Context(), draft); err != nil {
				h.T.Fatal(err)
			}
		})
		h.Expect(record.Applied, "")
	}
}

// NewID returns a new id for a record or a list entry.
func NewID(t *testing.T) record.ID {
	t.Helper()
	id, err := uuid.NewV7()
	if err != nil {
		t.Fatal(err)
	}
	return id
}

// Committed returns a committed record, or nil.
func (h *Harness) Committed(id record.ID) (*record.State, error) { return h.States[id], nil }

// View returns a record as a device would show it: the uncommitted version that the test has put in h.Tentative, or else the committed
// one. It first sleeps for h.ViewDelay.
func (h *Harness) View(id record.ID) (*record.State, error) {
	time.Sleep(h.ViewDelay)
	if state, tentative := h.Tentative[id]; tentative {
		return state, nil
	}
	return h.States[id], nil
}

// Append routes and seals the drafts as edits of the current device, decides each at once and stores the results in Outcomes and States.
func (h *Harness) Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error) {
	drafts, positions, err := restriction.StoreRouter(h.Desk)(drafts)
	if err != nil {
		return nil, err
	}
	ids := make([]record.EditID, 0, len(drafts))
	for i, edit := range h.SealAll(drafts) {
		if slices.Contains(positions, i) {
			ids = append(ids, edit.ID)
		}
		outcome, states, err := h.Decider().Decide(ctx, h, edit, edit.Time)
		if err != nil {
			return nil, err
		}
		h.Outcomes = append(h.Outcomes, outcome)
		for id, state := range states {
			h.States[id] = state
		}
	}
	return ids, nil
}

// Seal turns a draft into the next edit of the current device, without deciding it. It advances the clock by a second.
func (h *Harness) Seal(draft record.Draft) *record.Edit { return h.SealAll([]record.Draft{draft})[0] }

// SealAll is Seal for the drafts of one save.
func (h *Harness) SealAll(drafts []record.Draft) (edits []*record.Edit) {
	var ids []record.EditID
	for range drafts {
		edit := h.sealNext(drafts, ids)
		edits, ids = append(edits, edit), append(ids, edit.ID)
	}
	return edits
}

// sealNext seals the draft behind those that have the earlier ids.
func (h *Harness) sealNext(drafts []record.Draft, earlier []record.EditID) *record.Edit {
	h.T.Helper()
	draft := drafts[len(earlier)]
	place := h.Device + string(draft.Space)
	h.sequence[place]++
	h.Clock = h.Clock.Add(time.Second)
	id := record.EditID{
		Incarnation: record.Incarnation{Device: h.DeviceID(h.Device), Number: uint64(len(draft.Space))}, Sequence: h.sequence[place],
	}
	sealed, err := record.Seal(record.Header{
		Format: record.FormatVersion, Time: clock.At(h.Clock), Author: draft.Author, Space: draft.Space, Action: draft.Action,
		Previous: h.previous[place], ID: id,
	}, record.Payload{
		Salt: make([]byte, 16), Mutations: draft.Mutations, First: record.FirstOfAction(drafts, earlier, id), OnBehalfOf: draft.OnBehalfOf,
	})
	if err != nil {
		h.T.Fatal(err)
	}
	h.previous[place] = sealed.Hash()
	edit, err := record.Open(sealed)
	if err != nil {
		h.T.Fatal(err)
	}
	return edit
}

// DeviceKey returns the public key of the device with a name. On first use it derives the key pair from the name and stores it in h.
func (h *Harness) DeviceKey(device string) ed25519.PublicKey {
	if h.keys[device] == nil {
		seed := bytes.Repeat([]byte(fmt.Sprintf("%-4s", device)), 8)
		h.keys[device] = ed25519.NewKeyFromSeed(seed)
	}
	return h.keys[device].Public().(ed25519.PublicKey)
}

// DeviceID returns the id of the device with a name.
func (h *Harness) DeviceID(device string) record.DeviceID {
	return record.DeviceOf(h.DeviceKey(device))
}

// Backlinks returns the ids of the records that hold a link to the given record.
func (h *Harness) Backlinks(to record.ID) []record.ID {
	var ids []record.ID
	for id, state := range h.States {
		for _, link := range record.LinksOf(state) {
			if link.To == to {
				ids = append(ids, id)
			}
		}
	}
	return ids
}

// having stands in for the desk's lookup of records by field values. It ignores the filter and returns all records of the kind, which
// tests that callers cope with the extra results that an outdated index can return.
func (h *Harness) having(kind string, _ map[string][]string) []record.ID {
	var ids []record.ID
	for id, state := range h.States {
		if state.Kind == kind {
			ids = append(ids, id)
		}
	}
	return ids
}

// LastOutcome returns the outcome of the latest edit.
func (h *Harness) LastOutcome() *record.Outcome { return h.Outcomes[len(h.Outcomes)-1] }

// starterConfiguration is loaded once, because that takes longer than most tests.
var starterConfiguration = sync.OnceValues(func() (*config.Configuration, error) {
	tree, err := config.Starter()
	if err != nil {
		return nil, err
	}
	loaded, problems := itsm.ConfigSchema().Load(tree)
	if len(problems) > 0 {
		return nil, fmt.Errorf("the starter pack has mistakes: %v", problems)
	}
	return loaded, nil
})

// New returns a test harness with an in-memory desk. It founds the site LYO with Ana, its administrator, on the device "a", and admits
// Ben, a technician, on "b".
func New(t *testing.T) *Harness {
	t.Helper()
	loaded, err := starterConfiguration()
	if err != nil {
		t.Fatal(err)
	}
	h := &Harness{
		T: t, States: map[record.ID]*record.State{}, keys: map[string]ed25519.PrivateKey{}, Device: "a",
		sequence: map[string]uint64{}, previous: map[string]record.Hash{}, Clock: time.Date(2026, 3, 10, 9, 0, 0, 0, time.UTC),
	}
	h.Rules = &desk.Rulebook{Workflows: loaded.Workflows, Priorities: loaded.Priorities, Policy: loaded.Policy, Choices: choicesOf(loaded)}
	h.Desk, err = parts.NewDesk(desk.Config{
		Store: h, Kinds: itsm.Kinds(), Modules: itsm.DeskModules(), Rulebook: func() *desk.Rulebook { return h.Rules }, NewID: uuid.NewV7,
		Log: slog.New(slog.DiscardHandler), Backlinks: h.Backlinks, Having: h.having, Now: func() time.Time { return h.Clock },
	})
	if err != nil {
		t.Fatal(err)
	}
	_, err = membership.Found(t.Context(), h.Desk, membership.Founding{
		SiteName: "Lyon", SiteCode: "LYO", Person: Ana, PersonName: "Ana", DeviceName: "laptop", Device: h.DeviceKey("a"),
	})
	if err != nil {
		t.Fatal(err)
	}
	_, err = membership.Admit(
		t.Context(), h.Desk,
		membership.DeviceInfo{Key: h.DeviceKey("b"), Name: "other laptop", Role: identity.RoleDesktop, Site: "LYO", Person: Ben},
		"Ben", false,
	)
	if err != nil {
		t.Fatal(err)
	}
	h.Expect(record.Applied, "")
	return h
}

// choicesOf returns a function that looks up a field's configured choices, in the form that a desk.Rulebook needs.
func choicesOf(loaded *config.Configuration) func(kind, field string) []record.Choice {
	return func(kind, field string) []record.Choice {
		var choices []record.Choice
		for _, choice := range loaded.Choices(kind, field) {
			choices = append(choices, record.Choice{Key: choice.Key, Label: choice.Label})
		}
		return choices
	}
}

// Expect checks the result of the latest edit and the code of its reason.
func (h *Harness) Expect(result record.Result, code string) {
	h.T.Helper()
	got := ""
	if reason := h.LastOutcome().Reason; reason != nil {
		got = reason.Code
	}
	if h.LastOutcome().Result != result || got != code {
		h.T.Errorf("the outcome is %s %q, want %s %q", h.LastOutcome().Result, got, result, code)
	}
}

// Force submits an edit without the checks of the author's device, as a modified client would.
func (h *Harness) Force(device string, author, id record.ID, action string, mutations ...record.Mutation) {
	h.T.Helper()
	before := h.Device
	h.Device = device
	defer func() { h.Device = before }()
	space := record.Organisation
	if state := h.States[id]; state != nil {
		space = state.Space
	}
	for i := range mutations {
		mutations[i].Record = id
	}
	if _, err := h.Append(h.T.Context(), record.Draft{Space: space, Author: author, Action: action, Mutations: mutations}); err != nil {
		h.T.Fatal(err)
	}
}

// OnDevice makes a device the current one while do runs.
func (h *Harness) OnDevice(device string, do func()) {
	before := h.Device
	h.Device = device
	defer func() { h.Device = before }()
	do()
}

// Decider returns the leader's decider for the harness's desk.
func (h *Harness) Decider() leader.Decider { return leader.Decider{Desk: h.Desk} }

// ExpectNoEffect checks that the latest edit was committed without effect, and that the record has a status.
func (h *Harness) ExpectNoEffect(id record.ID, status string) {
	h.T.Helper()
	h.Expect(record.Applied, "")
	if len(h.LastOutcome().Writes) > 0 || h.States[id].Shown("status").AsText() != status {
		h.T.Errorf("it was not passed over: %d writes, and it is %s", len(h.LastOutcome().Writes), h.States[id].Shown("status").AsText())
	}
}
