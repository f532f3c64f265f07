package module_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"pgregory.net/rapid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/desktest"
	relocation "holdfast/backend/itsm/relocation/service"
	"holdfast/backend/itsm/ticket"
)

var lyon, berlin = record.SiteSpace("LYO"), record.SiteSpace("BER")

// withTwoSites returns a harness whose device "b" serves only Lyon, and whose device "c", Cem's, serves Lyon and Berlin.
func withTwoSites(t *testing.T) *desktest.Harness {
	t.Helper()
	h := desktest.New(t)
	if _, err := h.Create(t.Context(), desktest.Admin, desk.Creation{Kind: identity.Site, Fields: map[string]record.Value{
		"title": record.Text("Berlin"), "code": record.Text("BER"),
	}}); err != nil {
		t.Fatal(err)
	}
	if _, err := membership.Admit(
		t.Context(), h.Desk,
		membership.DeviceInfo{Key: h.DeviceKey("c"), Name: "third laptop", Role: identity.RoleDesktop, Site: "LYO", Person: cem},
		"Cem", false,
	); err != nil {
		t.Fatal(err)
	}
	h.Force("a", desktest.Ana, identity.DeviceRecord(h.DeviceID("c")), "edit", record.Mutation{
		Op: record.OpAdd, Field: identity.FieldSites, Value: record.Text("BER"),
	})
	h.Expect(record.Applied, "")
	return h
}

var cem = uuid.MustParse("01890000-0000-7000-8000-00000000000c")

// completeMove lets the leader complete a move. Each edit is proposed twice, as two leaders would.
func completeMove(h *desktest.Harness, id record.ID) {
	h.T.Helper()
	for range 20 {
		drafts, err := relocation.MoveEdits(h.Desk, h, id, false)
		if err != nil {
			h.T.Fatal(err)
		}
		if len(drafts) == 0 {
			return
		}
		for _, draft := range append(drafts, drafts...) {
			h.OnDevice("a", func() {
				if _, err := h.Append(h.T.Context(), draft); err != nil {
					h.T.Fatal(err)
				}
			})
			h.Expect(record.Applied, "")
		}
	}
	h.T.Fatal("the move never ends")
}

func moveToBerlin(h *desktest.Harness, device string, who, id record.ID) {
	h.T.Helper()
	h.Force(device, who, id, desk.ActionMove, record.Mutation{
		Op: record.OpSet, Field: sitemove.FieldMovedTo, Value: sitemove.MovedToValue("BER"),
	})
}

// arrivedTicket returns a moved ticket at its new site.
func arrivedTicket(h *desktest.Harness, old record.ID) *record.State {
	h.T.Helper()
	_, here, err := sitemove.Destination(h, h.States[old])
	if err != nil || here == nil {
		h.T.Fatalf("it has not arrived: %v", err)
	}
	return here
}

func TestAMovedTicketArrivesComplete(t *testing.T) {
	h := withTwoSites(t)
	id := h.NewIncident().ID
	file := attachment.File{Blob: record.Hash{7}, Name: "trace.txt", Size: 3, Media: "text/plain"}
	item, fileID := uuid.New(), uuid.New()
	h.Force("b", desktest.Ben, id, "edit", record.Mutation{Op: record.OpText, Field: "description", Value: record.Text("It drops")},
		record.Mutation{Op: record.OpAdd, Field: "tags", Value: record.Text("vpn")}, desktest.CommentMutation("replies", "On my way", item),
		record.Mutation{Op: record.OpAppend, Field: attachment.Field, Item: fileID, Value: file.Value()})
	h.Force("b", desktest.Ben, id, "edit", record.Mutation{Op: record.OpSet, Field: "location", Value: record.Text("Cellar")})
	// saw nothing of the cellar
	h.Force("a", desktest.Ana, id, "edit", record.Mutation{Op: record.OpSet, Field: "location", Value: record.Text("Attic")})
	h.Expect(record.Conflict, "")
	before := h.States[id]
	moveToBerlin(h, "c", cem, id)
	h.Expect(record.Applied, "")
	completeMove(h, id)

	here := arrivedTicket(h, id)
	if here.Space != berlin || here.Kind != before.Kind || here.Created.When() != before.Created.When() ||
		here.Created.Author != before.Created.Author {
		t.Errorf("it arrived as %+v", here)
	}
	for _, field := range []string{"title", "description", "impact", "urgency", "priority", "status", "caller", "channel", "location"} {
		if got, want := here.Shown(field), before.Shown(field); !got.Equal(want) {
			t.Errorf("%s is %q, want %q", field, got, want)
		}
	}
	if reply := here.Fields["replies"].Items; len(reply) != 1 || reply[0].ID != item || reply[0].Author != desktest.Ben ||
		reply[0].When() != before.Fields["replies"].Items[0].When() {
		t.Errorf("the reply arrived as %+v", reply)
	}
	if got, ok := attachment.Find(here, fileID); !ok || got.Blob != file.Blob {
		t.Errorf("the file arrived as %+v", got)
	}
	if notes := here.Fields["notes"].Items; len(notes) != 1 ||
		!strings.Contains(notes[0].Value.AsNamed()[trait.ItemText].AsText(), "Cellar") {
		t.Errorf("the value that lost is told of as %v", notes)
	}
	number := here.Shown("number").AsText()
	old := h.States[id]
	if !strings.HasPrefix(number, "INC-BER-") || old.Shown(sitemove.FieldMovedAs).AsText() != number {
		t.Errorf("it is %q there and called %q here", number, old.Shown(sitemove.FieldMovedAs).AsText())
	}
	var former []string
	for _, element := range here.Fields[record.FieldFormerNumbers].Elements {
		former = append(former, element.Value.AsText())
	}
	if !slices.Contains(former, old.Shown("number").AsText()) || !slices.Contains(former, desk.ProvisionalNumber(itsm.Kinds(), old)) {
		t.Errorf("its former numbers are %v", former)
	}
	if document := h.SearchDocument(old); strings.Contains(document.Text, "drops") || !slices.Contains(document.Names, number) {
		t.Errorf("what stays behind is found by %v and %q", document.Names, document.Text)
	}
	if h.PhaseOf(old) != desk.PhaseMoved || h.PhaseOf(here) != "open" {
		t.Errorf("the phases are %s and %s", h.PhaseOf(old), h.PhaseOf(here))
	}
}

func TestTheArrivalNoteShowsConflictingTimesAndChoiceLabels(t *testing.T) {
	h := withTwoSites(t)
	id := h.NewIncident().ID
	due := h.Clock.UTC().Add(48 * time.Hour).Truncate(time.Hour)
	channels := h.Rules.Choices("incident", ticket.FieldChannel)
	channels = slices.DeleteFunc(channels, func(c record.Choice) bool { return c.Key == "phone" })
	edit := func(device string, who record.ID, at time.Time, channel string) {
		h.Force(device, who, id, "edit",
			record.Mutation{Op: record.OpSet, Field: ticket.FieldDueOverride, Value: record.Instant(clock.At(at))},
			record.Mutation{Op: record.OpSet, Field: ticket.FieldDueReason, Value: record.Text("Agreed with the requester")},
			record.Mutation{Op: record.OpSet, Field: ticket.FieldChannel, Value: record.Text(channel)})
	}
	edit("b", desktest.Ben, due, channels[0].Key)
	edit("a", desktest.Ana, due.Add(time.Hour), channels[1].Key)
	h.Expect(record.Conflict, "")
	moveToBerlin(h, "c", cem, id)
	h.Expect(record.Applied, "")
	completeMove(h, id)

	notes := arrivedTicket(h, id).Fields["notes"].Items
	if len(notes) != 1 {
		t.Fatalf("the ticket has %d notes, want 1", len(notes))
	}
	note := notes[0].Value.AsNamed()[trait.ItemText].AsText()
	for _, want := range []string{"Due date override: " + h.Desk.Locale().DateTime(due) + " UTC", "Channel: " + channels[0].Label} {
		if !strings.Contains(note, want) {
			t.Errorf("the note %q lacks %q", note, want)
		}
	}
}

func TestMovingATicketNeedsADeviceForBothSites(t *testing.T) {
	h := withTwoSites(t)
	id := h.NewIncident().ID
	moveToBerlin(h, "b", desktest.Ben, id)
	h.Expect(record.Parked, "not_your_site")
	h.OnDevice("b", func() {
		h.Force("b", desktest.Ben, id, "edit", record.Mutation{
			Op: record.OpSet, Field: sitemove.FieldMovedAs, Value: record.Text("INC-BER-00001"),
		})
		h.Expect(record.Parked, "not_a_move")
	})
	h.Force("c", cem, id, "edit", record.Mutation{Op: record.OpSet, Field: sitemove.FieldMovedTo, Value: sitemove.MovedToValue("BER")})
	h.Expect(record.Parked, "not_a_move")
	h.Force("c", cem, id, desk.ActionMove, record.Mutation{
		Op: record.OpSet, Field: sitemove.FieldMovedTo, Value: sitemove.MovedToValue("LYO"),
	})
	h.Expect(record.Parked, "not_a_site")
	h.Force("a", desktest.Ana, id, desk.ActionMove, record.Mutation{
		Op: record.OpSet, Field: sitemove.FieldMovedTo, Value: sitemove.MovedToValue("OSL"),
	})
	h.Expect(record.Parked, "not_your_site")
	h.Force("a", desktest.Ana, identity.DeviceRecord(h.DeviceID("c")), "edit", record.Mutation{
		Op: record.OpSet, Field: sitemove.FieldMovedTo, Value: sitemove.MovedToValue("BER"),
	})
	h.Expect(record.Parked, "not_a_move")
	fields := desktest.TicketFields(nil)
	made := h.ForceTicket("c", cem, desk.ActionImport, fields)
	h.Expect(record.Applied, "")
	h.Force("c", cem, made, desk.ActionImport, record.Mutation{
		Op: record.OpSet, Field: sitemove.FieldMovedTo, Value: sitemove.MovedToValue("BER"),
	})
	h.Expect(record.Parked, "not_a_move")
	moveToBerlin(h, "a", desktest.Ana, id) // the founding device is a node, and Berlin is known
	h.Expect(record.Applied, "")
	moveToBerlin(h, "c", cem, id)
	h.Expect(record.Parked, "moved")
}

func TestEditsConcurrentWithAMoveAreCopiedOrParked(t *testing.T) {
	h := withTwoSites(t)
	id := h.NewIncident().ID
	moveToBerlin(h, "c", cem, id)
	completeMove(h, id)
	said, along := uuid.New(), uuid.New()
	h.Force("b", desktest.Ben, id, "note", desktest.CommentMutation("notes", "Typed in the train", said))
	h.Expect(record.Applied, "")
	h.Force("b", desktest.Ben, id, "edit", desktest.CommentMutation("replies", "And this", along), record.Mutation{
		Op: record.OpSet, Field: "title", Value: record.Text("VPN is gone"),
	})
	h.Expect(record.Parked, "moved")
	reason := h.LastOutcome().Reason
	if !strings.Contains(reason.Sentence, "BER") || reason.Args["number"] != arrivedTicket(h, id).Shown("number").AsText() {
		t.Errorf("the reason is %+v", reason)
	}
	h.ForceTransition(id, "new", "in_progress")
	h.Expect(record.Parked, "moved")
	completeMove(h, id)
	here := arrivedTicket(h, id)
	if got := here.Fields["notes"].Items; len(got) != 1 || got[0].ID != said || got[0].Author != desktest.Ben {
		t.Errorf("the notes there are %+v", got)
	}
	if got := here.Fields["replies"].Items; len(got) != 1 || got[0].ID != along {
		t.Errorf("the replies there are %+v", got)
	}
	if got := here.Shown("title").AsText(); got != "VPN drops" {
		t.Errorf("the title there is %q", got)
	}
	_, err := h.Edit(t.Context(), desktest.Admin, desk.Intent{
		Record: id, Mutations: []record.Mutation{{Op: record.OpSet, Field: "title", Value: record.Text("x")}},
	})
	if !fault.Is(err, desk.ReasonMoved) {
		t.Errorf("the desk lets it be changed where it was: %v", err)
	}
}

func TestALongConversationIsMovedInSeveralEdits(t *testing.T) {
	h := withTwoSites(t)
	id := h.NewIncident().ID
	const entries = 1200
	for i := 0; i < entries; i += 300 {
		var mutations []record.Mutation
		for k := range 300 {
			mutations = append(mutations, desktest.CommentMutation("notes", fmt.Sprint(i+k), uuid.New()))
		}
		h.Force("b", desktest.Ben, id, "note", mutations...)
	}
	moveToBerlin(h, "c", cem, id)
	completeMove(h, id)
	if got := len(arrivedTicket(h, id).Fields["notes"].Items); got != entries {
		t.Errorf("%d notes arrived, want %d", got, entries)
	}
}

func TestATicketCanBeMovedBack(t *testing.T) {
	h := withTwoSites(t)
	id := h.NewIncident().ID
	moveToBerlin(h, "c", cem, id)
	completeMove(h, id)
	there := arrivedTicket(h, id).ID
	h.Force("c", cem, there, desk.ActionMove, record.Mutation{
		Op: record.OpSet, Field: sitemove.FieldMovedTo, Value: sitemove.MovedToValue("LYO"),
	})
	h.Expect(record.Applied, "")
	item := uuid.New()
	h.Force("b", desktest.Ben, id, "note", desktest.CommentMutation("notes", "Late", item)) // two moves behind
	completeMove(h, id)
	completeMove(h, there)
	back := arrivedTicket(h, there)
	if back.Space != lyon || back.ID == id || len(back.Fields["notes"].Items) != 1 {
		t.Errorf("it came back as %+v", back)
	}
	if former := back.Fields[record.FieldFormerNumbers].Elements; len(former) != 4 {
		t.Errorf("it has %d former numbers, want both numbers and both provisional ones", len(former))
	}
}

func TestATakenIDDoesNotKeepATicketFromArriving(t *testing.T) {
	h := withTwoSites(t)
	id := h.NewIncident().ID
	moveToBerlin(h, "c", cem, id)
	place, _, err := sitemove.Destination(h, h.States[id])
	if err != nil {
		t.Fatal(err)
	}
	h.OnDevice("c", func() {
		if _, err := h.Create(t.Context(), desk.Actor{Person: cem, Site: "BER"}, desk.Creation{
			ID: place, Kind: "incident", Fields: desktest.TicketFields(map[string]record.Value{"status": nil}),
		}); err != nil {
			t.Fatal(err)
		}
	})
	h.Expect(record.Applied, "")
	completeMove(h, id)
	if here := arrivedTicket(h, id); here.ID == place || here.Shown("title").AsText() != "VPN drops" {
		t.Errorf("it arrived as %+v", here)
	}
}

// Three devices, one of them late, and several leaders, some lagging behind, work on one ticket in any order. It always arrives once with
// all its comments, and everything that was typed is either there or parked for review.
func TestMovesHappenOnceInEveryOrder(t *testing.T) {
	testtier.Slow(t)
	rapid.Check(t, func(r *rapid.T) {
		h := withTwoSites(t)
		id := h.NewIncident().ID
		var stale []record.Draft // of leaders that were cut off after they had proposed them
		spoken := 0
		steps := map[string]func(*rapid.T){
			"say": func(*rapid.T) {
				h.Force("b", desktest.Ben, id, "note", desktest.CommentMutation("notes", "x", uuid.New()))
				spoken++
			},
			"change": func(r *rapid.T) {
				title := record.Text(rapid.StringMatching(`[a-z]{1,8}`).Draw(r, "title"))
				h.Force(
					"b",
					desktest.Ben,
					id,
					"edit",
					desktest.CommentMutation("replies", "y", uuid.New()),
					record.Mutation{Op: record.OpSet, Field: "title", Value: title, Seen: h.States[id].SeenIn("title")},
				)
				spoken++
				if h.LastOutcome().Result != record.Parked && sitemove.MovedTo(h.States[id]) != "" {
					r.Fatal("a change of a ticket that was moved was applied")
				}
			},
			"move": func(*rapid.T) { moveToBerlin(h, "c", cem, id) },
			"lead": func(r *rapid.T) {
				drafts, err := relocation.MoveEdits(h.Desk, h, id, false)
				if err != nil {
					r.Fatal(err)
				}
				stale = append(stale, drafts...)
			},
			"commit": func(r *rapid.T) {
				if len(stale) == 0 {
					r.Skip()
				}
				at := rapid.IntRange(0, len(stale)-1).Draw(r, "which")
				h.OnDevice("a", func() {
					if _, err := h.Append(t.Context(), stale[at]); err != nil {
						r.Fatal(err)
					}
				})
				if h.LastOutcome().Result != record.Applied {
					r.Fatalf("%s came to %s %+v", stale[at].Action, h.LastOutcome().Result, h.LastOutcome().Reason)
				}
				if rapid.Bool().Draw(r, "gone") {
					stale = slices.Delete(stale, at, at+1)
				}
			},
		}
		r.Repeat(steps)
		moveToBerlin(h, "c", cem, id)
		completeMove(h, id)
		replayStaleDrafts(h, r, stale)
		expectArrivedOnce(h, r, id, spoken)
	})
}

// replayStaleDrafts submits drafts that earlier leaders had proposed, which must have no effect.
func replayStaleDrafts(h *desktest.Harness, r *rapid.T, stale []record.Draft) {
	for _, draft := range stale {
		h.OnDevice("a", func() {
			if _, err := h.Append(h.T.Context(), draft); err != nil {
				r.Fatal(err)
			}
		})
		if h.LastOutcome().Result != record.Applied || len(h.LastOutcome().Writes) > 0 {
			r.Fatalf("%s was done again", draft.Action)
		}
	}
}

// expectArrivedOnce checks that exactly one ticket arrived, with all its comments.
func expectArrivedOnce(h *desktest.Harness, r *rapid.T, id record.ID, spoken int) {
	arrived := 0
	for _, state := range h.States {
		if state.Space == berlin && state.Kind == "incident" {
			arrived++
		}
	}
	here := arrivedTicket(h, id)
	if got := len(here.Fields["notes"].Items) + len(here.Fields["replies"].Items); arrived != 1 || got != spoken {
		r.Fatalf("%d tickets arrived with %d of %d entries", arrived, got, spoken)
	}
}

// A recovered cluster decides the old edits again, in any order. A ticket waits for its move, arrives only where it was moved to, and is
// pointed to only once it has arrived.
func TestARecoveryRollsBackAMove(t *testing.T) {
	h := withTwoSites(t)
	id := h.NewIncident().ID
	sent := *h.States[id]
	sent.Fields = maps.Clone(sent.Fields)
	sent.Fields[sitemove.FieldMovedTo] = record.Field{
		Rule: record.RuleRegister, Values: []record.Held{{Value: sitemove.MovedToValue("BER")}},
	}
	before := h.States[id]
	h.States[id] = &sent // as the cluster decided it before the recovery
	drafts, err := relocation.MoveEdits(h.Desk, h, id, false)
	if err != nil || len(drafts) != 1 || drafts[0].Action != desk.ActionArrive {
		t.Fatalf("it owes %+v, %v", drafts, err)
	}
	h.States[id] = before
	var arrival *record.Edit
	h.OnDevice("a", func() { arrival = h.Seal(drafts[0]) })
	if !h.Decider().Ready(h, arrival) {
		t.Error("it waits for a move that nobody holds")
	}
	h.Tentative = map[record.ID]*record.State{id: &sent}
	if h.Decider().Ready(h, arrival) {
		t.Error("it does not wait for the move that sent it")
	}
	h.Tentative = nil

	point := record.Draft{
		Space:     lyon,
		Action:    desk.ActionForward,
		Mutations: []record.Mutation{{Op: record.OpSet, Record: id, Field: sitemove.FieldMovedAs, Value: record.Text("INC-BER-00001")}},
	}
	h.OnDevice("a", func() {
		for _, draft := range []record.Draft{point, drafts[0]} {
			if _, err := h.Append(t.Context(), draft); err != nil {
				t.Fatal(err)
			}
			if draft.Action == desk.ActionForward {
				h.Expect(record.Applied, "")
			}
		}
	})
	h.Expect(record.Parked, "not_sent")
	if points := h.States[id].Shown(sitemove.FieldMovedAs); len(points) > 0 {
		t.Errorf("it points to %v, where nothing is", points)
	}
	moveToBerlin(h, "c", cem, id)
	completeMove(h, id)
	if here := arrivedTicket(h, id); here.Shown("title").AsText() != "VPN drops" {
		t.Errorf("it arrived as %+v", here)
	}
}

// A recovery loses a ticket at its new site. Devices first get time to bring it back with all later work, and only then does it arrive
// again.
func TestAnArrivalLostInARecoveryIsRepeated(t *testing.T) {
	h := withTwoSites(t)
	id := h.NewIncident().ID
	moveToBerlin(h, "c", cem, id)
	completeMove(h, id)
	lost := arrivedTicket(h, id)
	number := lost.Shown(trait.FieldNumber).AsText()
	delete(h.States, lost.ID)
	if drafts, err := relocation.MoveEdits(h.Desk, h, id, false); err != nil || len(drafts) > 0 {
		t.Fatalf("nobody had time to bring it back, and it owes %+v, %v", drafts, err)
	}
	drafts, err := relocation.MoveEdits(h.Desk, h, id, true)
	if err != nil || len(drafts) != 1 || drafts[0].Action != desk.ActionArrive {
		t.Fatalf("it owes %+v, %v", drafts, err)
	}
	h.OnDevice("a", func() {
		if _, err := h.Append(t.Context(), drafts[0]); err != nil {
			t.Fatal(err)
		}
	})
	h.Expect(record.Applied, "")
	here := arrivedTicket(h, id)
	if !slices.ContainsFunc(here.Fields[record.FieldFormerNumbers].Elements, func(e record.Element) bool {
		return e.Value.AsText() == number
	}) {
		t.Errorf("the old site points to %s, and it is not found by that", number)
	}
}

func TestTheTicketLeftAtTheOldSiteCanBeErased(t *testing.T) {
	h := withTwoSites(t)
	id := h.NewIncident().ID
	moveToBerlin(h, "c", cem, id)
	completeMove(h, id)
	h.Force("a", desktest.Ana, id, record.ActionRedact, record.Mutation{
		Op: record.OpRedact, Field: trait.FieldTitle, Value: record.Text("It names a person."),
	})
	h.Expect(record.Applied, "")
}
