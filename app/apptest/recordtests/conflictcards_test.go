package recordtests_test

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

func reconnect(t *testing.T, ana, ben *apptest.App) {
	t.Helper()
	ana.WaitCommitted(t)
	ben.GoOnline(t)
	ben.WaitCommitted(t)
	ana.Settle(t)
	ben.CatchUpWith(t, ana)
}

func reconnectWithoutRoles(t *testing.T, ana, ben *apptest.App) {
	t.Helper()
	person := ana.Record(t, ben.Actor().Person.String())
	for _, role := range person.Fields["roles"].Elements {
		ana.CommitMutations(t, person.ID, record.Mutation{Op: record.OpRemove, Field: "roles", Value: role.Value, Seen: role.Adds})
	}
	reconnect(t, ana, ben)
}

// onlyCard returns the reader's single conflict, which must be a parked action.
func onlyCard(t *testing.T, reader *apptest.App) conflict.ParkedEdit {
	t.Helper()
	review := apptest.Get[conflict.ConflictReview](t, reader, "/conflicts")
	if counted := apptest.Get[site.SyncStatus](t, reader, "/sync").Decisions; review.Total != 1 || len(review.Parked) != 1 || counted != 1 {
		t.Fatalf("%d conflicts are counted: %s", counted, reader.Body(t, "/conflicts"))
	}
	return review.Parked[0]
}

func settleAll(t *testing.T, by *apptest.App, want string, items ...conflict.SettlementRequest) {
	t.Helper()
	results := apptest.Post[conflict.SettlementResults](t, by, "/conflicts/settle", apptest.Fields{"items": items}).Results
	for i := range items {
		if results[i].Result != want {
			t.Fatalf("%+v is %s, want %s: %v", items[i], results[i].Result, want, results[i].Reason)
		}
	}
}

// resolveAgainstHold returns an incident that Ben resolved offline while Ana put it on hold.
func resolveAgainstHold(t *testing.T) (ana, ben *apptest.App, id string) {
	ana, ben, id, service := goApart(t, nil)
	ben.Resolve(t, id, service)
	ana.CommitEdit(t, id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Do not touch"}})
	reconnect(t, ana, ben)
	return ana, ben, id
}

// parkJob returns an incident that Ben logged, documented and put on hold offline while he had no role. He then gets it back.
func parkJob(t *testing.T, ana, ben *apptest.App, fields apptest.Fields) (id string) {
	ben.GoOffline(t)
	fields["title"], fields["caller_name"], fields["channel"] = "Plotter", "Eva", "phone"
	id = ben.Create(t, "incident", fields)
	ben.Comment(t, id, "notes", "The belt is torn.")
	ben.Attach(t, id, "log.txt", "text/plain", []byte("E-42"))
	ben.Mutate(t, uuid.MustParse(id), ben.Record(t, id).SetMutation("title", record.Text("Hall plotter")))
	ben.Edit(t, id, apptest.Fields{"op": "transition", "to": "on_hold", "with": apptest.Fields{"hold_reason": "Belt ordered"}})
	person := ana.Record(t, ben.Actor().Person.String())
	for _, op := range []record.Op{record.OpRemove, record.OpAdd} {
		for _, role := range person.Fields["roles"].Elements {
			ana.CommitMutations(t, person.ID, record.Mutation{Op: op, Field: "roles", Value: role.Value, Seen: role.Adds})
		}
		reconnect(t, ana, ben)
	}
	return id
}

func filePathOf(card conflict.ParkedEdit) string {
	return "/conflicts/files/" + card.Files[0].Item + "/content?edit=" + url.QueryEscape(card.Edit)
}

func TestTwoDecisionsAreSettledInEveryOfferedWay(t *testing.T) {
	for name, c := range map[string]struct {
		request            conflict.SettlementRequest
		status, resolution string
	}{
		"keep":  {conflict.SettlementRequest{Choice: "keep"}, "on_hold", ""},
		"apply": {conflict.SettlementRequest{Choice: "apply"}, "resolved", "Restarted"},
		"mine":  {conflict.SettlementRequest{Choice: "mine"}, "resolved", "Restarted"},
		"edit": {
			conflict.SettlementRequest{Choice: "apply", Values: apptest.Fields{"resolution_text": "Replaced"}}, "resolved", "Replaced",
		},
	} {
		t.Run(name, func(t *testing.T) {
			ana, ben, id := resolveAgainstHold(t)
			card := onlyCard(t, ben)
			words := regexp.MustCompile(`^You resolved this .*at \d+:\d\d\. Ana put it on hold .*at \d+:\d\d: “Do not touch”$`)
			isPrefilled := slices.ContainsFunc(card.Options.Form, func(f conflict.CorrectableField) bool {
				return f.Default == "Restarted"
			})
			if !words.MatchString(card.Reason.Sentence.String()) || !isPrefilled || card.Options.Recommended != "" {
				t.Errorf("the card says %q and offers %+v", card.Reason.Sentence, card.Options)
			}
			apptest.AssertContains(t, ana.Body(t, "/conflicts?mine=true"), "Ben resolved this", "You put it on hold")
			ben.GoOffline(t)
			c.request.Edit = card.Edit
			settleAll(t, ben, "settled", c.request)
			settleAll(t, ben, "not_open", c.request)
			apptest.AssertContains(t, ben.Body(t, "/conflicts/settled"), "Restarted")
			reuniteWithoutConflict(t, ana, ben)
			apptest.Post[site.Ref](t, ana, "/sync/retry", apptest.Fields{"edit": card.Edit})
			if state := ana.Record(t, id); state.Text("status") != c.status || state.Text("resolution_text") != c.resolution {
				t.Errorf("it is %s with the resolution %q", state.Text("status"), state.Text("resolution_text"))
			}
		})
	}
}

func TestARetryThatIsParkedAgainStaysOneCard(t *testing.T) {
	ana, ben, id := resolveAgainstHold(t)
	ben.GoOffline(t)
	settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: "apply", Edit: onlyCard(t, ben).Edit})
	ana.CommitEdit(t, id, apptest.Fields{"op": "transition", "to": "cancelled", "with": apptest.Fields{"cancel_reason": "Duplicate"}})
	reconnect(t, ana, ben)
	ana.WaitForText(t, "/tickets", `"parked":1`)
	ben.CommitEdit(t, id, apptest.Fields{"op": "settle", "edit": onlyCard(t, ben).Edit})
	reuniteWithoutConflict(t, ana, ben)
}

func TestAVisitPlannedTwiceIsDescribedByItsFields(t *testing.T) {
	ana, ben, id, _ := goApart(t, nil)
	for i, planner := range []*apptest.App{ana, ben} {
		planner.Edit(
			t, id, apptest.Fields{"op": "set", "field": "visit_start", "value": fmt.Sprintf("2040-03-0%dT09:00:00Z", i+1)},
			apptest.Fields{"op": "set", "field": "visit_end", "value": fmt.Sprintf("2040-03-0%dT10:00:00Z", i+1)},
		)
	}
	reconnect(t, ana, ben)
	card := onlyCard(t, ben)
	apptest.AssertContains(t, card.Reason.Sentence.String(), "You changed Visit", "Ana changed Visit")
	settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: "apply", Edit: card.Edit})
	reuniteWithoutConflict(t, ana, ben)
	apptest.AssertContains(t, ana.Body(t, "/records/"+id), "2040-03-02T09", "2040-03-02T10")
}

func TestAParkedJobIsOneCardThatIsCompletedAndApplied(t *testing.T) {
	ana, ben, _, _ := goApart(t, nil)
	id := parkJob(t, ana, ben, apptest.Fields{})
	card := onlyCard(t, ana)
	if card.Options.Recommended != "apply" || card.Record.Title != "Hall plotter" || len(card.Edits) != 5 {
		t.Errorf("the card is %+v with %+v", card, card.Options)
	}
	ana.PublishFile(t, "fields/cost.yaml", "kinds: [incident]\nfields: [{key: cost, label: Cost centre, type: text, required: true}]\n")
	options := onlyCard(t, ana).Options
	if !slices.ContainsFunc(options.Form, func(f conflict.CorrectableField) bool { return f.Name == "own_cost" && f.Required }) {
		t.Errorf("the options are %+v", options)
	}
	apply := func(values apptest.Fields) conflict.SettlementRequest {
		return conflict.SettlementRequest{Choice: "apply", Edit: card.Edits[2], Values: values}
	}
	settleAll(t, ana, "refused", apply(apptest.Fields{"status": "closed"}), apply(apptest.Fields{"nothing": 1}))
	settleAll(t, ana, "settled", apply(apptest.Fields{"own_cost": "4711", "title": "Plotter 2", "impact": "1", "urgency": "1"}))
	reuniteWithoutConflict(t, ana, ben)
	apptest.AssertContains(t, ben.Body(t, "/records/"+id), "4711", "Plotter 2", "The belt is torn.", "Belt ordered")
	if priority := ben.Record(t, id).Text("priority"); priority != "1" {
		t.Errorf("the priority is %s", priority)
	}
	ana.WaitForText(t, "/records/"+id+"/attachments", `"state":"here"`)
}

func TestADismissedJobKeepsItsTextAndFile(t *testing.T) {
	for _, route := range []string{"/conflicts/settle", "/sync/give-up"} {
		t.Run(route, func(t *testing.T) {
			ana, ben, _, _ := goApart(t, nil)
			parkJob(t, ana, ben, apptest.Fields{})
			card := onlyCard(t, ben)
			ana.WaitForText(t, "/conflicts", `"state":"here"`)
			apptest.AssertContains(t, ana.Body(t, filePathOf(card)), "E-42")
			if route == "/sync/give-up" {
				apptest.Post[conflict.PendingEdits](t, ben, route, apptest.Fields{"edits": []string{card.Edit}})
			} else {
				settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: "keep", Edit: card.Edit})
			}
			reuniteWithoutConflict(t, ana, ben)
			for _, device := range []*apptest.App{ana, ben} {
				apptest.AssertContains(t, device.Body(t, "/conflicts/settled"), `"total":1`, "The belt is torn.", "log.txt")
				apptest.AssertContains(t, device.Body(t, filePathOf(card)), "E-42")
			}
		})
	}
}

func TestTwoPeopleSettleTheSameCard(t *testing.T) {
	for _, choices := range [][2]string{{"keep", "keep"}, {"apply", "apply"}, {"keep", "apply"}, {"apply", "keep"}} {
		t.Run(fmt.Sprint(choices), func(t *testing.T) {
			ana, ben, id := resolveAgainstHold(t)
			job := parkJob(t, ana, ben, apptest.Fields{})
			ben.GoOffline(t)
			for _, card := range apptest.Get[conflict.ConflictReview](t, ben, "/conflicts").Parked {
				settleAll(t, ana, "settled", conflict.SettlementRequest{Choice: choices[0], Edit: card.Edit})
				settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: choices[1], Edit: card.Edit})
			}
			if reconnect(t, ana, ben); choices[0] != choices[1] {
				cards := apptest.Get[conflict.ConflictReview](t, ben, "/conflicts?mine=true").Parked
				if status := ana.Record(t, id).Text("status"); len(cards) != 2 || (status == "resolved") != (choices[0] == "apply") {
					t.Fatalf("it is %s, and Ben sees %s", status, ben.Body(t, "/conflicts"))
				}
				for _, card := range cards {
					told := map[string]string{"keep": "Ana dismissed", "apply": "Ana applied"}[choices[0]]
					apptest.AssertContains(t, card.Reason.Sentence.String(), told)
					settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: choices[1], Edit: card.Edit})
				}
			}
			reuniteWithoutConflict(t, ana, ben)
			if slices.Contains(choices[:], "apply") {
				if fields := ana.Record(t, job).Fields; len(fields["notes"].Items) != 1 || len(fields["attachments"].Items) != 1 {
					t.Errorf("the job is %s", ana.Body(t, "/records/"+job))
				}
			}
		})
	}
}

func TestAnErasedTextLeavesTheSettledList(t *testing.T) {
	ana, ben, id := resolveAgainstHold(t)
	ana.CommitEdit(t, id, apptest.Fields{"op": "settle", "edit": onlyCard(t, ana).Edit})
	apptest.AssertContains(t, ana.Body(t, "/conflicts/settled"), "Restarted")
	erasing := erasure.Request{Field: "notes", Item: ana.Record(t, id).Fields["notes"].Items[0].ID, Why: "A password"}
	if _, err := erasure.Erase(t.Context(), ana.Desk(), ana.Actor(), uuid.MustParse(id), erasing); err != nil {
		t.Fatal(err)
	}
	reuniteWithoutConflict(t, ana, ben)
	apptest.AssertOmits(t, ana.Body(t, "/conflicts/settled")+ben.Body(t, "/conflicts/settled"), "Restarted")
}

func TestAConflictGoesToALeadAfterADay(t *testing.T) {
	ana, ben, cem := apptest.NewOffice(t)
	dora := ana.Create(t, "person", apptest.Fields{"title": "Dora"})
	recordsTeam, authorsTeam := ana.CreateTeam(t, "Printing", cem), ana.CreateTeam(t, "Field service", ben)
	parkJob(t, ana, ben, apptest.Fields{"team": recordsTeam})
	people := map[string]*apptest.App{"Ana": ana, "Cem": ana.As(cem.Actor().Person.String()), "Dora": ana.As(dora)}
	expect := func(lead string) {
		t.Helper()
		for name, person := range people {
			isListed := apptest.Get[conflict.ConflictReview](t, person, "/conflicts?mine=true").Total == 1
			isNotified := apptest.Get[map[string]any](t, person, "/notifications")["conflict"] != nil
			if isListed != (name == lead) || isNotified != isListed {
				t.Errorf("it should go to %q, and %s has it listed: %t, notified: %t", lead, name, isListed, isNotified)
			}
		}
	}
	ana.Clock.Advance(23 * time.Hour)
	expect("")
	ana.Clock.Advance(2 * time.Hour)
	expect("Ana")
	ana.Set(t, authorsTeam, "team_lead", dora)
	expect("Dora")
	ana.Set(t, recordsTeam, "team_lead", cem.Actor().Person.String())
	expect("Cem")
	apptest.AssertContains(t, ben.Body(t, "/notifications"), `"conflict"`)
}

func TestARestrictedConflictStaysInItsTeam(t *testing.T) {
	ana, ben, _ := apptest.NewOffice(t)
	team := ana.CreateTeam(t, "Personnel", ben)
	ben.CreateIncident(t, apptest.Fields{"restricted_to": team})
	parkJob(t, ana, ben, apptest.Fields{"restricted_to": team})
	card := onlyCard(t, ben)
	ana.Clock.AdvanceDays(2)
	keep := conflict.SettlementRequest{Choice: "keep", Edit: card.Edit}
	settleAll(t, ana, "not_open", keep)
	for _, result := range []string{"settled", "not_open"} {
		apptest.AssertOmits(t, ana.Body(t, "/conflicts")+ana.Body(t, "/conflicts/settled")+ana.Body(t, "/notifications"), "lotter", "belt")
		if status, _ := ana.Fetch(t, filePathOf(card)); status != http.StatusNotFound {
			t.Errorf("the file answers %d", status)
		}
		settleAll(t, ben, result, keep)
		ben.WaitCommitted(t)
	}
	apptest.AssertContains(t, ben.Body(t, filePathOf(card)), "E-42")
}

func TestAThousandConflictsAreSettledTogether(t *testing.T) {
	ana, ben, _, _ := goApart(t, nil)
	var ids []string
	for range 500 {
		ids = append(ids, ana.Create(t, "incident", apptest.Fields{"title": "Old", "caller_name": "Eva", "channel": "phone"}))
	}
	reconnect(t, ana, ben)
	ben.GoOffline(t)
	for name, person := range map[string]*apptest.App{"Ana": ana, "Ben": ben} {
		for _, id := range ids {
			state := person.Record(t, id)
			person.Mutate(t, state.ID, state.SetMutation("title", record.Text(name)))
			reason := record.Pair{Field: "cancel_reason", Value: record.Text(name)}
			person.Mutate(t, state.ID, apptest.StatusMutation("new", "cancelled", reason))
		}
	}
	reconnect(t, ana, ben)
	began := time.Now()
	review := apptest.Get[conflict.ConflictReview](t, ben, "/conflicts")
	if t.Log("listed after", time.Since(began)); review.Total != 1000 {
		t.Fatalf("there are %d conflicts", review.Total)
	}
	var items []conflict.SettlementRequest
	titles := map[string]string{}
	for i, c := range review.Conflicts {
		choice := []string{"keep", "apply", "mine"}[i%3]
		titles[c.Record.ID] = []string{c.Shown.Display, c.Others[0].Display, "Ben"}[i%3]
		items = append(
			items, conflict.SettlementRequest{Choice: choice, Record: c.Record.ID, Field: c.Field, Seen: c.Seen},
			conflict.SettlementRequest{Choice: "apply", Edit: review.Parked[i].Edit},
		)
	}
	outdated := items[0]
	outdated.Seen = outdated.Seen[:1]
	settleAll(
		t, ben, "refused", outdated, conflict.SettlementRequest{Choice: "keep"}, conflict.SettlementRequest{Choice: "keep", Edit: "x"},
	)
	settleAll(t, ben, "settled", items...)
	t.Log("settled after", time.Since(began))
	settleAll(t, ben, "not_open", items...)
	reuniteWithoutConflict(t, ana, ben)
	for id, title := range titles {
		if state := ana.Record(t, id); state.Text("title") != title || state.Text("cancel_reason") != "Ben" {
			t.Fatalf("the title is %q, want %q, and the reason is %q", state.Text("title"), title, state.Text("cancel_reason"))
		}
	}
}

func TestAColleagueReadsWhoLackedPermissionAndThatItWasDismissed(t *testing.T) {
	ana, ben, _, _ := goApart(t, nil)
	parkJob(t, ana, ben, apptest.Fields{})
	apptest.AssertContains(t, onlyCard(t, ben).Reason.Sentence.String(), "You have no role")
	card := onlyCard(t, ana)
	apptest.AssertContains(t, card.Reason.Sentence.String(), "Ben did not have permission")
	if !slices.ContainsFunc(card.Options.Form, func(f conflict.CorrectableField) bool { return f.Default == "Hall plotter" }) {
		t.Errorf("the form lacks the final title: %+v", card.Options.Form)
	}
	settleAll(t, ana, "settled", conflict.SettlementRequest{Choice: "keep", Edit: card.Edit})
	if apptest.Get[conflict.SettledConflicts](t, ana, "/conflicts/settled").Parked[0].Settled.Applied {
		t.Error("the dismissed action is shown as applied")
	}
}

func TestARemovedTransitionAppliesUnlessItsStatusIsGoneOrNeedsApproval(t *testing.T) {
	const file = "workflows/incident.yaml"
	const status, transition = "  - {key: lab, label: Lab, phase: paused}\n", "  - {from: new, to: lab, label: Test}\n"
	const additions = status +
		"transitions:\n  - {from: in_progress, to: lab, label: Test}\n  - {from: lab, to: in_progress, label: Resume}\n"
	for want, rest := range map[string]string{
		"from “New” to “Lab” has been removed": strings.Replace(additions, "Test}", "Test, roles: [administrator]}", 1),
		"status has been removed":              "transitions:\n",
		`"total":0`:                            additions,
	} {
		ana, ben, id, _ := goApart(t, nil)
		original := apptest.Get[site.ConfigFile](t, ana, "/config/file?path="+file).Text
		ana.PublishFile(t, file, strings.Replace(original, "transitions:\n", additions+transition, 1))
		reconnect(t, ana, ben)
		ben.WaitForText(t, "/tickets/"+id, `"to":"lab"`)
		ben.GoOffline(t)
		ben.Edit(t, id, apptest.Fields{"op": "transition", "to": "lab"})
		ana.PublishFile(t, file, strings.Replace(original, "transitions:\n", rest, 1))
		reconnect(t, ana, ben)
		ben.WaitForText(t, "/conflicts", want)
		if status := ana.Record(t, id).Text("status"); (status == "lab") != (rest == additions) {
			t.Errorf("with %q the status is %s", want, status)
		}
	}
}

func TestTwoCheckOutsAreDescribedWithoutTheirReceipts(t *testing.T) {
	ana, ben, _, _ := goApart(t, nil)
	laptop := ana.Create(t, "asset", apptest.Fields{"name": "nb-033", "class": "laptop"})
	nadia, emil := ana.Create(t, "person", apptest.Fields{"title": "Nadia"}), ana.Create(t, "person", apptest.Fields{"title": "Emil"})
	reconnect(t, ana, ben)
	ben.GoOffline(t)
	for by, to := range map[*apptest.App]string{ana: nadia, ben: emil} {
		apptest.Post[any](t, by, "/assets/hand-over", apptest.Fields{"direction": "out", "person": to, "devices": []string{laptop}})
	}
	reconnect(t, ana, ben)
	card := onlyCard(t, ben)
	words := regexp.MustCompile(`^You checked it out to Emil .*at \d+:\d\d\. Ana checked it out to Nadia .*at \d+:\d\d\.$`)
	if !words.MatchString(card.Reason.Sentence.String()) || len(card.Proposed) != 1 || len(card.Texts) > 0 {
		t.Errorf("the card says %q, and lists %+v and %+v", card.Reason.Sentence, card.Proposed, card.Texts)
	}
	settleAll(t, ben, "settled", conflict.SettlementRequest{Choice: "apply", Edit: card.Edit})
	reuniteWithoutConflict(t, ana, ben)
	apptest.AssertOmits(t, ben.Body(t, "/conflicts/settled"), "Check-out or check-in")
}

func TestAParkedPartIsShownWithoutItsStockIssue(t *testing.T) {
	ana, ben, id, _ := goApart(t, nil)
	toner := ana.Create(t, "supply", apptest.Fields{"title": "Toner"})
	apptest.Post[any](t, ana, "/supplies/"+toner+"/book", apptest.Fields{"amount": 5})
	reconnect(t, ana, ben)
	ben.GoOffline(t)
	apptest.Post[any](t, ben, "/supplies/"+toner+"/book", apptest.Fields{"amount": -1, "for": id})
	reconnectWithoutRoles(t, ana, ben)
	apptest.AssertContains(t, ana.Body(t, "/conflicts"), "Toner")
	apptest.AssertOmits(t, ana.Body(t, "/conflicts"), "Issued from stock")
}

func TestARemovedChoiceOfAnOptionalFieldKeepsItsLabelAndIsAskedFor(t *testing.T) {
	const file = "kinds: [incident]\nfields: [{key: floor, label: Floor, type: choice, choices: [%s{key: ground, label: Ground}]}]\n"
	ana, ben, _, service := goApart(t, nil)
	ana.PublishFile(t, "fields/floor.yaml", fmt.Sprintf(file, "{key: cellar, label: Basement}, "))
	reconnect(t, ana, ben)
	ben.WaitForText(t, "/kinds", "Basement")
	ben.GoOffline(t)
	fields := apptest.Fields{"title": "Plotter", "caller_name": "Eva", "channel": "phone", "own_floor": "cellar"}
	open, resolved := ben.Create(t, "incident", fields), ben.Create(t, "incident", fields)
	ben.Resolve(t, resolved, service)
	ana.PublishFile(t, "fields/floor.yaml", fmt.Sprintf(file, ""))
	reuniteWithoutConflict(t, ana, ben)
	for id, want := range map[string][]string{open: {"own_floor"}, resolved: nil} {
		if got := apptest.Get[site.RecordView](t, ana, "/records/"+id).Incomplete; !slices.Equal(got, want) {
			t.Errorf("it asks for %v, want %v", got, want)
		}
		apptest.AssertContains(t, ana.Body(t, "/records/"+id), `"display":"Basement"`)
	}
}

func TestKeepingBothIsRefusedBeforehandToSomebodyWhoMayNotEditTheRecords(t *testing.T) {
	ana, ben, _, _ := goApart(t, nil)
	for _, author := range []*apptest.App{ana, ben} {
		author.Create(t, "person", apptest.Fields{"title": "Eva", "email": "eva@example.org"})
	}
	technician := ana.Create(t, "person", apptest.Fields{"title": "Cem", "roles": []string{"technician"}})
	reconnect(t, ana, ben)
	ana.WaitForText(t, "/double-work", "eva@example.org")
	apptest.AssertOmits(t, ana.Body(t, "/double-work"), `"refusal"`)
	apptest.AssertContains(t, ana.As(technician).Body(t, "/double-work"), `"refusal"`)
}
