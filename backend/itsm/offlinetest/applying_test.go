package offlinetest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

// parkResolution lets Ben's resolution and reply meet Ana's hold.
func parkResolution(t *testing.T) *trial {
	x := &trial{site: newSite(t), t: t}
	x.prepare()
	x.devices[ben].GoOffline(t)
	x.resolve(step{by: ben})
	x.devices[ben].Comment(t, x.ticket, "replies", "It works again.")
	x.hold(step{by: ana})
	x.leader.WaitCommitted(t)
	x.reconnect(ben)
	return x
}

func TestACardAsksForANewlyRequiredField(t *testing.T) {
	x := parkResolution(t)
	x.draft(t, "fields/cost.yaml", fmt.Sprintf(costCentreFile, true))
	x.publish(t)
	if refusal := x.press(x.leader, x.onlyCardOf(ana, ben), "edit"); refusal != "" {
		t.Error(refusal)
	}
}

func TestBothWordingsOfAReplyThatTwoPeopleApplyAreKept(t *testing.T) {
	x := parkResolution(t)
	c := x.onlyCardOf(ana, ben)
	x.devices[ben].GoOffline(t)
	for _, person := range []int{ana, ben} {
		item := object{"choice": "apply", "edit": c.Edit, "replies": object{c.Options.Replies[0].Item: "From " + names[person]}}
		apptest.Post[any](t, x.devices[person], "/conflicts/settle", object{"items": []object{item}})
		x.leader.WaitCommitted(t)
	}
	x.reconnect(ben)
	for _, text := range []string{"From Ana", "From Ben"} {
		x.leader.WaitForText(t, "/tickets/"+x.ticket, text)
	}
}

func TestApplyingAColleaguesValueReplacesOnesOwn(t *testing.T) {
	h := desktest.New(t)
	seen := h.NewIncident()
	parked := h.Seal(record.Draft{
		Space: seen.Space, Author: desktest.Ben, Action: "edit", Mutations: []record.Mutation{seen.SetMutation("title", record.Text("B"))},
	})
	h.MustEdit(desktest.Admin, seen.ID, seen.SetMutation("title", record.Text("A")))
	_, err := offline.Retry(t.Context(), h.Desk, desktest.Admin, []*record.Edit{parked})
	if values := h.States[seen.ID].Fields["title"].Values; err != nil || len(values) != 1 || values[0].Value.AsText() != "B" {
		t.Errorf("the titles are %v: %v", values, err)
	}
}

func TestTheSameImportedCorrectionChangesTheStockOnce(t *testing.T) {
	h := desktest.New(t)
	id := h.MustCreate(desktest.Admin, "supply", map[string]record.Value{"title": record.Text("Toner")})
	for _, sums := range [][2]int64{{0, 6}, {0, 6}, {6, 0}, {0, 6}} {
		note := desktest.CommentMutation("notes", fmt.Sprint(sums), desktest.NewID(t))
		note.On = h.States[id].Created.At
		h.Force("a", desktest.Ana, id, "import", record.Mutation{Op: record.OpCount, Field: "quantity", Delta: sums[1] - sums[0]}, note)
		if got := h.States[id].Fields["quantity"].Sum; got != sums[1] {
			t.Errorf("the stock is %d after the correction %v", got, sums)
		}
	}
}

func TestDifferentImportedCorrectionsDoNotAddUp(t *testing.T) {
	h := desktest.New(t)
	id := h.MustCreate(desktest.Admin, "supply", map[string]record.Value{"title": record.Text("Toner")})
	for i, sums := range [][2]int64{{0, 54}, {54, 60}, {54, 60}, {54, 58}} {
		note := desktest.CommentMutation("notes", fmt.Sprint("In language ", i), desktest.NewID(t))
		note.On = h.States[id].Created.At
		count := record.Mutation{Op: record.OpCount, Field: "quantity", Base: record.Integer(sums[0]), Delta: sums[1] - sums[0]}
		h.Force("a", desktest.Ana, id, "import", count, note)
		if got := h.States[id].Fields["quantity"].Sum; got != sums[1] {
			t.Errorf("the stock is %d after the correction %v", got, sums)
		}
	}
}

func TestAnOfflineDecisionDoesNotClearAReasonThatWasTypedAfterIt(t *testing.T) {
	x := parkResolution(t)
	c := x.onlyCardOf(ana, ben)
	x.devices[ben].GoOffline(t)
	if refusal := x.press(x.devices[ben], c, "apply"); refusal != "" {
		t.Fatal(refusal)
	}
	x.leader.Clock.Advance(time.Minute)
	x.leader.Set(t, x.ticket, "hold_reason", "The part is faulty too")
	x.reconnect(ben)
	apptest.AssertContains(t, x.onlyCardOf(ana, ben).Reason.Sentence, "The part is faulty too")
	if got := show(t, x.leader, x.ticket).text("hold_reason"); got != "The part is faulty too" {
		t.Errorf("the hold reason is %q", got)
	}
}

// decide takes steps such as "hold:Reason", "resolve:Text" and "start" on the shared ticket.
func (x *trial) decide(person int, steps string) {
	for next := range strings.FieldsSeq(steps) {
		verb, text, _ := strings.Cut(next, ":")
		to, with := "in_progress", object{}
		switch verb {
		case "hold":
			to, with = "on_hold", object{"hold_reason": text}
		case "resolve":
			to, with = "resolved", object{"service": x.service, "resolution_code": "solved", "resolution_text": text}
		}
		x.leader.Clock.Advance(time.Second)
		x.devices[person].Edit(x.t, x.ticket, object{"op": "transition", "to": to, "with": with})
		x.leader.WaitCommitted(x.t)
	}
}

func TestADecisionThatIsAppliedOfflineRemainsADecision(t *testing.T) {
	site := newSite(t)
	for _, c := range []struct{ own, first, meanwhile, sentence, field string }{
		{"hold:Mine", "hold:A", "resolve:B", "Ana resolved this", "hold_reason"},
		{"hold:Mine", "hold:A", "start hold:B", "Ana put it on hold", "hold_reason"},
		{"resolve:Mine", "resolve:A", "start", "You resolved this", "resolution_text"},
		{"hold:Old start hold:Mine", "hold:A", "start hold:B", "You put it on hold", "hold_reason"},
		{"hold:Old start hold:Mine", "hold:A", "resolve:B", "Ana resolved this", "hold_reason"},
	} {
		t.Run(c.own+" meets "+c.meanwhile, func(t *testing.T) {
			x := &trial{site: site, t: t}
			x.prepare()
			x.devices[ben].GoOffline(t)
			x.decide(ben, c.own)
			x.decide(ana, c.first)
			x.reconnect(ben)
			x.pressOffline(ben, x.onlyCardOf(ana, ben), "apply")
			x.decide(ana, c.meanwhile)
			x.reconnect(ben)
			again := x.onlyCardOf(ana, ben)
			x.require(x.reasonsStayWithTheirStatus)
			apptest.AssertContains(t, x.cards(x.devices[ben])[0].Reason.Sentence, c.sentence)
			x.pressOffline(ben, again, "apply")
			x.reconnect(ben)
			x.require(x.reasonsStayWithTheirStatus)
			if got := show(t, x.leader, x.ticket).text(c.field); got != "Mine" {
				t.Errorf("the %s is %q", c.field, got)
			}
			x.finish()
		})
	}
}

func TestTheValuesOfAReplacedHoldAreNamed(t *testing.T) {
	x := &trial{site: newSite(t), t: t}
	x.prepare()
	x.devices[ben].GoOffline(t)
	x.decide(ben, "hold:Mine")
	x.move(step{by: ana}, "on_hold", "", object{"hold_reason": "Parts", "held_until": "2026-11-02T08:00:00Z"}, "new")
	x.leader.WaitCommitted(t)
	x.reconnect(ben)
	x.onlyCardOf(ana, ben)
	apptest.AssertContains(t, x.leader.Body(t, "/conflicts"), `"field":"held_until"`)
	x.devices[ben].GoOffline(t)
	x.decide(ben, "start")
	apptest.AssertContains(t, x.devices[ben].Body(t, "/tickets/"+x.ticket), `"expired":["hold_reason","held_until"]`)
}
