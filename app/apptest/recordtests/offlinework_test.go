package recordtests_test

import (
	"slices"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/app/device/datafolder/foldertest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// goApart returns a leader and an offline laptop that both have an incident.
func goApart(t *testing.T, fields apptest.Fields) (ana, ben *apptest.App, incident, service string) {
	ana = apptest.New(t, apptest.Joinable())
	ben = ana.AddDesktop(t, "Ben")
	ana.Promote(t, ben)
	service, incident = ana.Create(t, "service", apptest.Fields{"title": "VPN"}), ana.CreateIncident(t, fields)
	ana.WaitCommitted(t)
	ben.CatchUpWith(t, ana)
	ben.GoOffline(t)
	return ana, ben, incident, service
}

func reuniteWithoutConflict(t *testing.T, ana, ben *apptest.App) {
	t.Helper()
	ana.WaitCommitted(t)
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	ana.Settle(t)
	ben.CatchUpWith(t, ana)
	if review := apptest.Get[conflict.ConflictReview](t, ben, "/conflicts"); review.Total > 0 {
		t.Errorf("there are conflicts: %+v", review)
	}
}

func TestALateStartLeavesAResolutionAndStaysInTheHistory(t *testing.T) {
	ana, ben, id, service := goApart(t, apptest.Fields{"channel": "email"})
	ben.Transition(t, id, "in_progress")
	ana.Resolve(t, id, service)
	reuniteWithoutConflict(t, ana, ben)
	if state := ben.Record(t, id); state.Text("status") != "resolved" || state.Text("resolution_text") == "" {
		t.Errorf("it is %s with the resolution %q", state.Text("status"), state.Text("resolution_text"))
	}
	history := apptest.Get[site.History](t, ben, "/records/"+id+"/history").Changes
	history = slices.DeleteFunc(history, func(row site.HistoryEntry) bool { return row.By.TitleOrEmpty() != "Ben" })
	if len(history) != 1 || history[0].Field != record.FieldOvertakenStatus || history[0].From != "new" || history[0].To != "in_progress" {
		t.Fatalf("Ben's history is %+v", history)
	}
	state := ben.Record(t, id)
	rows := func() ([]record.Change, error) { return ben.Store().History(t.Context(), state.ID) }
	fact, err := ben.Desk().FactReader().Fact(state, rows, ben.Desk().Now())
	if !slices.ContainsFunc(fact.Points, func(p metrics.Point) bool {
		return p.Event == metrics.Acknowledged && p.At == history[0].At.UnixMilli()
	}) {
		t.Errorf("the start does not count as the first action: %+v, %v", fact, err)
	}
}

func TestATicketLoggedOfflineSurvivesANewRuleAndRequiredField(t *testing.T) {
	ana, ben, _, service := goApart(t, nil)
	ana.PublishFile(t, "automation/plotters.yaml", `label: Plotters
when: [created]
if: {title: [plotter]}
then: {fields: {category: hardware, subcategory: Plotters}, status: in_progress, reply: We are working on it.}
`)
	ana.PublishFile(t, "fields/cost.yaml", "kinds: [incident]\nfields: [{key: cost_centre, label: Cost centre, type: text, required: true}]\n")
	id := ben.Create(t, "incident", apptest.Fields{"title": "Hall plotter is dead", "caller_name": "Eva", "channel": "phone"})
	ben.Mutate(t, uuid.MustParse(id), ben.Record(t, id).SetMutation("category", record.Text("software")))
	ben.Resolve(t, id, service)
	reuniteWithoutConflict(t, ana, ben)
	ana.WaitForField(t, id, "subcategory", "Plotters") // the rule runs in an edit of its own
	ana.Settle(t)
	state := ana.CommittedRecord(t, id)
	got := []string{state.Text("status"), state.Text("category"), state.Text("subcategory")}
	if !slices.Equal(got, []string{"resolved", "software", "Plotters"}) {
		t.Errorf("the ticket has %q", got)
	}
	apptest.AssertContains(t, ana.Body(t, "/tickets/"+id), `"incomplete":["own_cost_centre"]`)
	ana.Set(t, id, "own_cost_centre", "4711")
	apptest.AssertOmits(t, ana.Body(t, "/tickets/"+id), `"incomplete"`)
}

func TestAnErasedTextDoesNotReturnWithAnOfflineEdit(t *testing.T) {
	for _, rewritten := range []string{record.Removed, "The VPN fails."} {
		t.Run(rewritten, func(t *testing.T) {
			text := "The VPN fails.\nPassword: " + foldertest.Marker
			ana, ben, id, _ := goApart(t, apptest.Fields{"description": text})
			write := func(on *apptest.App, text string) {
				m := on.Record(t, id).SetMutation("description", record.Text(text))
				m.Op, m.Base = record.OpText, on.Record(t, id).Shown("description")
				on.Mutate(t, m.Record, m)
			}
			erasing := erasure.Request{Field: "description", Why: "A password"}
			if _, err := erasure.Erase(t.Context(), ana.Desk(), ana.Actor(), uuid.MustParse(id), erasing); err != nil {
				t.Fatal(err)
			}
			if ana.WaitCommitted(t); rewritten != record.Removed {
				write(ana, rewritten)
			}
			write(ben, "Seen in room 12.\n"+text)
			write(ben, "Seen in room 12.\n"+text+", which has expired")
			reuniteWithoutConflict(t, ana, ben)
			for _, device := range []*apptest.App{ana, ben} {
				device.WaitForField(t, id, "description", rewritten)
				shown := device.Body(t, "/tickets/"+id) + device.Body(t, "/records/"+id+"/history")
				apptest.AssertContains(t, shown, "Seen in room 12.", "which has expired")
				apptest.AssertOmits(t, shown, foldertest.Marker)
				foldertest.AwaitErased(t, device.DataFolder(), foldertest.Marker)
			}
		})
	}
}

func TestTheSameRowsImportedOnTwoLaptopsExistOnce(t *testing.T) {
	ana, ben, _, _ := goApart(t, nil)
	for _, device := range []*apptest.App{ana, ben} {
		for _, file := range []string{
			"Name,Asset Tag,Serial\nnb-1,A-1,S100\nnb-2,A-2,S200\n",
			"Number,Title,Description,Requester\nT-1,No tone,Since Monday,Eva Holt\n",
		} {
			id := device.PlanImport(t, file).ID
			apptest.Post[imports.Import](t, device, "/imports/"+id+"/run", nil)
			device.WaitForText(t, "/imports/"+id, `"state":"done"`)
		}
	}
	for field, device := range map[string]*apptest.App{"name": ana, "serial": ben} {
		device.AwaitLists(t.Context())
		for _, id := range device.Tables().For("asset").Matching(nil) {
			device.Mutate(t, id, device.Record(t, id.String()).SetMutation(field, record.Text("Corrected "+id.String())))
		}
	}
	reuniteWithoutConflict(t, ana, ben)
	if records := apptest.Get[api.Status](t, ana, "/status").Records; records["asset"] != 2 || records["incident"] != 2 {
		t.Errorf("there are %v", records)
	}
}

func TestApplyingADecisionKeepsAllItsValuesAndLaterCorrections(t *testing.T) {
	ana, ben, id, _ := goApart(t, nil)
	seen := ben.Record(t, id)
	ben.Mutate(
		t, seen.ID, seen.SetMutation("cancel_reason", record.Text("Dublicate")), seen.SetMutation("urgency", record.Text("1")),
		apptest.StatusMutation("new", "cancelled"),
	)
	ben.Mutate(t, uuid.MustParse(id), ben.Record(t, id).SetMutation("cancel_reason", record.Text("Duplicate")))
	ana.CommitEdit(t, id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Do not touch"}})
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	parked := apptest.Get[conflict.ConflictReview](t, ben, "/conflicts").Parked
	if len(parked) != 1 || !parked[0].Decision.CanApply || ana.Record(t, id).Text("cancel_reason") != "" {
		t.Fatalf("the conflicts are %+v", parked)
	}
	apptest.Post[site.Ref](t, ben, "/sync/retry", apptest.Fields{"edit": parked[0].Edit})
	reuniteWithoutConflict(t, ana, ben)
	for field, want := range map[string]string{"status": "cancelled", "cancel_reason": "Duplicate", "urgency": "1", "hold_reason": ""} {
		if got := ana.Record(t, id).Text(field); got != want {
			t.Errorf("%s is %q, want %q", field, got, want)
		}
	}
}
