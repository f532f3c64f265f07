package recordtests_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/app/device/datafolder/foldertest"
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

func holdBecause(reason string) apptest.Fields {
	return apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": reason}}
}

func TestACardOutlastsTheErasureOfItsTexts(t *testing.T) {
	for _, erased := range [][]string{{"reply"}, {"reason"}, {"reply", "reason"}, {"reply", "field"}} {
		t.Run(fmt.Sprint(erased), func(t *testing.T) {
			ana, ben, id, _ := goApart(t, nil)
			texts := map[string]string{"reply": "Please wait", "reason": "Part ordered"}
			for _, name := range erased {
				texts[strings.Replace(name, "field", "reason", 1)] = foldertest.Marker + name
			}
			ben.Edit(t, id, apptest.Fields{"op": "append", "field": "replies", "value": apptest.Fields{"text": texts["reply"]}},
				holdBecause(texts["reason"]))
			ana.CommitEdit(t, id, holdBecause("Do not touch"))
			reconnect(t, ana, ben)
			for _, name := range erased {
				if name == "field" {
					eraseAndCommit(t, ana, id, "hold_reason", record.ID{})
					continue
				}
				for _, note := range ana.Record(t, id).Fields["notes"].Items {
					if strings.Contains(string(note.Value), texts[name]) {
						eraseAndCommit(t, ana, id, "notes", note.ID)
					}
				}
			}
			reconnect(t, ana, ben)
			for _, device := range []*apptest.App{ana, ben} {
				foldertest.AwaitErased(t, device.DataFolder(), foldertest.Marker)
				apptest.AssertContains(t, device.Body(t, "/conflicts"), record.Removed)
				apptest.AssertOmits(t, device.Body(t, "/conflicts"), foldertest.Marker)
			}
			request := conflict.SettlementRequest{Choice: "apply", Edit: onlyCard(t, ben).Edit}
			if texts["reason"] != "Part ordered" {
				request.Values = apptest.Fields{"hold_reason": "Part ordered"}
			}
			settleAll(t, ben, "settled", request)
			reuniteWithoutConflict(t, ana, ben)
			state := ana.Record(t, id)
			isSent := len(state.Fields["replies"].Items) > 0
			if state.Text("hold_reason") != "Part ordered" || isSent == (erased[0] == "reply") {
				t.Errorf("the ticket is %s", ana.Body(t, "/tickets/"+id))
			}
		})
	}
}

func TestAnErasedTextLeavesTheTransitionThatRepeatsIt(t *testing.T) {
	ana, ben, id, _ := goApart(t, nil)
	ana.CommitEdit(t, id, holdBecause("Password "+foldertest.Marker))
	reconnect(t, ana, ben)
	ben.GoOffline(t)
	ben.Transition(t, id, "in_progress")
	ben.Edit(t, id, holdBecause("Password "+foldertest.Marker+" has expired"))
	eraseAndCommit(t, ana, id, "hold_reason", record.ID{})
	reconnect(t, ana, ben)
	for _, device := range []*apptest.App{ana, ben} {
		apptest.AssertOmits(t, device.Body(t, "/conflicts"), foldertest.Marker)
		device.WaitForText(t, "/conflicts", record.Removed)
		foldertest.AwaitErased(t, device.DataFolder(), foldertest.Marker)
		apptest.AssertContains(t, device.Body(t, "/tickets/"+id), "has expired")
	}
	values := apptest.Fields{"hold_reason": "Expired"}
	settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: "apply", Edit: onlyCard(t, ben).Edit, Values: values})
	reuniteWithoutConflict(t, ana, ben)
	ana.WaitForField(t, id, "hold_reason", "Expired")
	ben.GoOffline(t)
	for _, reason := range []string{"New texts", "are not held up"} {
		ben.Transition(t, id, "in_progress")
		ben.Edit(t, id, holdBecause(reason))
	}
	reuniteWithoutConflict(t, ana, ben)
}

func TestTheSameHoldIsNoConflictAfterTheNextStep(t *testing.T) {
	for bensTurn := range 3 {
		t.Run(fmt.Sprint(bensTurn), func(t *testing.T) {
			ana, ben, id, service := goApart(t, nil)
			hold := func(by *apptest.App) {
				by.Edit(t, id, apptest.Fields{"op": "append", "field": "replies", "value": apptest.Fields{"text": "Wait"}},
					holdBecause("Part"))
			}
			for turn, anasStep := range []func(){func() { hold(ana) }, func() { ana.Resolve(t, id, service) }, func() {}} {
				if ana.Clock.Advance(time.Second); turn == bensTurn {
					hold(ben)
				}
				ana.Clock.Advance(time.Second)
				anasStep()
			}
			reuniteWithoutConflict(t, ana, ben)
			if state := ana.Record(t, id); state.Text("status") != "resolved" || len(state.Fields["replies"].Items) != 1 {
				t.Errorf("the ticket is %s", ana.Body(t, "/tickets/"+id))
			}
		})
	}
}

func TestTheSameVisitIsNoConflictAfterItWasMoved(t *testing.T) {
	ana, ben, id, _ := goApart(t, nil)
	for i, planner := range []*apptest.App{ana, ben, ana} {
		ana.Clock.Advance(time.Second)
		seen, start := planner.Record(t, id), time.Date(2040, 3, i/2+1, 9, 0, 0, 0, time.UTC)
		planner.Mutate(t, seen.ID, seen.SetMutation("visit_start", record.Instant(clock.At(start))),
			seen.SetMutation("visit_end", record.Instant(clock.At(start.Add(time.Hour)))))
	}
	reuniteWithoutConflict(t, ana, ben)
	apptest.AssertContains(t, ana.Body(t, "/records/"+id), "2040-03-02T09", "2040-03-02T10")
}

func TestACardListsTheFileOfAWaitingReply(t *testing.T) {
	ana, ben, id, _ := goApart(t, nil)
	ben.Attach(t, id, "log.txt", "text/plain", []byte("E-42"))
	state := ben.Record(t, id)
	files := entryfile.List([]record.ID{attachment.Of(state)[0].ID})
	entry := record.Named(map[string]record.Value{"text": record.Text("See the log"), entryfile.ItemFiles: files})
	ben.Mutate(t, state.ID, record.Mutation{Op: record.OpAppend, Field: "replies", Item: uuid.New(), Value: entry},
		apptest.StatusMutation("new", "on_hold", record.Pair{Field: "hold_reason", Value: record.Text("Part")}))
	ana.CommitEdit(t, id, holdBecause("Do not touch"))
	reconnect(t, ana, ben)
	card := onlyCard(t, ben)
	if len(card.Files) != 1 {
		t.Fatalf("the files are %+v", card.Files)
	}
	apptest.AssertContains(t, ben.Body(t, filePathOf(card)), "E-42")
}

func TestASecondHoldAsksForItsReasonOffline(t *testing.T) {
	_, ben, id, _ := goApart(t, nil)
	ben.Edit(t, id, holdBecause("Part ordered"))
	ben.Transition(t, id, "in_progress")
	asked := map[string]string{}
	for _, next := range apptest.Get[struct{ Next []site.Transition }](t, ben, "/tickets/"+id).Next {
		for _, field := range next.Required {
			asked[next.To] += field.Name
		}
	}
	if asked["on_hold"] != "hold_reason" {
		t.Errorf("the transitions ask for %v", asked)
	}
}
