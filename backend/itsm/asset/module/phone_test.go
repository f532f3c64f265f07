package module_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	assetservice "holdfast/backend/itsm/asset/service"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

func TestPhoneScansJoinTheDesktopsStocktake(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	create := func(tag, location string) string {
		return p.Create(t, "asset", apptest.Fields{"name": tag, "class": "laptop", "asset_tag": tag, "location": location})
	}
	here, misplaced, contested := create("A-1", "Hall"), create("A-2", "Cellar"), create("A-3", "Store")
	create("A-4", "Hall")
	create("A-5", "Hall")
	p.Set(t, misplaced, "location", "Store")
	p.Set(t, contested, "location", "Workshop") // after the phone's last sync
	desktop, round := p.Create(t, "stocktake", apptest.Fields{"location": "Hall"}), uuid.NewString()
	p.Clock.Advance(time.Minute)
	handset := p.OnPhone(p.Actor().Person.String())
	for _, action := range []apptest.PhoneAction{
		handset.Do(t, "stocktake-start", round, apptest.Fields{"place": "hall"}),
		handset.Do(t, "stocktake-scan", here, apptest.Fields{"round": round}),
		handset.Do(t, "stocktake-scan", misplaced, apptest.Fields{"round": round}),
		handset.Do(t, "asset-location", misplaced, apptest.Fields{"from": "Store", "to": "Hall"}),
		handset.Do(t, "asset-location", contested, apptest.Fields{"from": "Store", "to": "Attic"}),
		handset.Do(t, "stocktake-code", round, apptest.Fields{"code": "a-4"}), // an asset that the phone did not hold
		handset.Do(t, "stocktake-code", round, apptest.Fields{"code": "X-8"}),
		handset.Do(t, "stocktake-code", round, apptest.Fields{"code": "X-9"}),
		handset.Do(t, "stocktake-code", round, apptest.Fields{"code": "X-8", "misread": true}),
	} {
		if result := handset.Send(t, action); result.State != phone.Committed {
			t.Errorf("repeated, %+v is %+v", action, result)
		}
	}

	view := apptest.Get[assetservice.Stocktake](t, p, "/records/"+desktop+"/stocktake")
	if !slices.Equal(titles(view.Found), []string{"A-1", "A-2", "A-4"}) || !slices.Equal(titles(view.Missing), []string{"A-5"}) ||
		len(view.Rounds) != 2 || len(view.Unknown) != 1 || view.Unknown[0].Code != "X-9" {
		t.Errorf("the desktop shows %+v", view)
	}
	for id, want := range map[string]int{misplaced: 1, contested: 2} {
		if values := p.Record(t, id).Fields["location"].Values; len(values) != want {
			t.Errorf("the location has %d concurrent values, want %d", len(values), want)
		}
	}
	for _, listed := range apptest.PhoneData[assetservice.PhoneAssetList](t, handset, "assets").Assets {
		if shown := len(listed.Conflicts) == 1 && listed.Conflicts[0].Name == "location"; shown != (listed.ID == contested) {
			t.Errorf("the phone shows the conflicts %+v for %s", listed.Conflicts, listed.Title)
		}
	}
	open := apptest.PhoneData[assetservice.PhoneStocktakes](t, handset, "stocktakes").Stocktakes
	if len(open) != 1 || len(open[0].Seen) != 3 {
		t.Errorf("the phone shows %+v", open)
	}
	blank := handset.NewAction("stocktake-code", round, apptest.Fields{"code": " \n"})
	handset.AssertRefused(t, blank.Path(), blank, "Enter a code")

	for _, id := range []string{desktop, round} {
		handset.Send(t, handset.Do(t, "transition", id, apptest.Fields{"from": "going_on", "to": "finished"}))
	}
	if open = apptest.PhoneData[assetservice.PhoneStocktakes](t, handset, "stocktakes").Stocktakes; len(open) != 0 {
		t.Errorf("a completed stocktake stays on the phone: %+v", open)
	}
}

func TestPhoneHoldsOnlyUnrestrictedAssetsOfItsSiteAndWork(t *testing.T) {
	p := apptest.New(t)
	me, team := p.Actor().Person, p.CreateTeam(t, "Security", p)
	p.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"})
	p.WaitCommitted(t)
	create := func(code, name string, fields apptest.Fields) string {
		fields["name"], fields["class"], fields["location"] = name, "laptop", "Hall"
		return apptest.Post[site.RecordView](t, p, "/records/asset", apptest.Fields{"site": code, "fields": fields}).ID
	}
	create("", "local-laptop", apptest.Fields{"serial": "SN-1", "warranty_until": "2030-05-01T12:00:00Z"})
	create("BER", "distant-laptop", apptest.Fields{})
	secret := create("", "secret-laptop", apptest.Fields{"restricted_to": team})
	ticket := p.CreateIncident(t, apptest.Fields{"title": "Broken", "assignee": me})
	for _, id := range []string{secret, create("BER", "visiting-laptop", apptest.Fields{})} {
		apptest.Post[any](t, p, "/records/"+ticket+"/links", apptest.Fields{"as": "relates_to", "to": id})
	}
	round := p.Create(t, "stocktake", apptest.Fields{"location": "Hall"})
	p.Create(t, "stocktake", apptest.Fields{"location": "secret-room", "restricted_to": team})
	apptest.Post[any](t, p, "/records/"+round+"/scans", apptest.Fields{"asset": secret})
	p.Settle(t)

	phone := p.OnPhone(me.String())
	data := phone.Body(t, "/phone/data/assets") + phone.Body(t, "/phone/data/stocktakes")
	apptest.AssertContains(t, data, "local-laptop", "SN-1", "2030-05-01", "visiting-laptop", `"total":2`)
	apptest.AssertOmits(t, data, "distant-laptop", "secret-", secret)
	scan := phone.NewAction("stocktake-scan", secret, apptest.Fields{"round": round})
	phone.AssertRefused(t, scan.Path(), scan, "restricted")
	allowed := p.OnPhoneAs(site.Principal{Person: me, Phone: uuid.New(), Scope: &site.Scope{Restricted: true}})
	apptest.AssertContains(t, allowed.Body(t, "/phone/data/assets"), "secret-laptop")
}

func TestPhoneUndoesAScanOnce(t *testing.T) {
	p := apptest.New(t)
	laptop := p.Create(t, "asset", apptest.Fields{"name": "A-1", "class": "laptop", "location": "Hall"})
	round, other := p.Create(
		t, "stocktake", apptest.Fields{"location": "Hall"},
	), p.Create(t, "stocktake", apptest.Fields{"location": "Hall"})
	phone := p.OnPhone(p.Actor().Person.String())
	var sent []apptest.PhoneAction
	for _, step := range []struct {
		name, round    string
		undo           bool
		found, inRound int
	}{
		{"a scan", round, false, 1, 1},
		{"its undo", round, true, 0, 0},
		{"an undo of nothing", round, true, 0, 0},
		{"a new scan", round, false, 1, 1},
		{"a scan in another round", other, false, 1, 1},
		{"an undo in the first round", round, true, 1, 0},
	} {
		sent = append(sent, phone.Do(t, "stocktake-scan", laptop, apptest.Fields{"round": step.round, "undo": step.undo}))
		for i, repeated := range sent {
			phone.Send(t, repeated)
			onPhone := apptest.PhoneData[assetservice.PhoneStocktakes](t, phone, "stocktakes").Stocktakes[0]
			onDesktop := apptest.Get[assetservice.Stocktake](t, p, "/records/"+round+"/stocktake")
			if len(onPhone.Seen) != step.found || len(onPhone.Rounds[0].Seen) != step.inRound || onDesktop.Found.Total != step.found {
				t.Fatalf("after %s and a repetition of action %d, the phone shows %+v and the desktop %+v", step.name, i, onPhone, onDesktop)
			}
		}
	}
}

func TestUndoingAScanReversesItsLocationUpdate(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	round := p.Create(t, "stocktake", apptest.Fields{"location": "Hall"})
	phone := p.OnPhone(p.Actor().Person.String())
	for _, c := range []struct {
		name, start, want string
		steps             []string
		movesBack         bool
	}{
		{"moved", "Store", "Store", []string{"scan", "move"}, true},
		{"without a location", "", "", []string{"scan", "move"}, true},
		{"moved twice", "Store", "Store", []string{"scan", "move", "undo", "scan", "move"}, true},
		{"moved before the scan", "Store", "Hall", []string{"move", "scan"}, false},
		{"moved after an undo", "Store", "Hall", []string{"scan", "undo", "move"}, false},
		{"moved on afterwards", "Store", "Attic", []string{"scan", "move", "desktop"}, false},
		{"moved concurrently", "Store", "Attic", []string{"scan", "desktop", "move"}, true},
	} {
		id := p.Create(t, "asset", apptest.Fields{"name": c.name, "class": "laptop", "location": c.start})
		do := func(step string) {
			p.Clock.Advance(time.Minute)
			switch step {
			case "desktop":
				p.Set(t, id, "location", "Attic")
			case "move":
				phone.Do(t, "asset-location", id, apptest.Fields{"from": c.start, "to": "Hall"})
			default:
				phone.Send(t, phone.Do(t, "stocktake-scan", id, apptest.Fields{"round": round, "undo": step == "undo"}))
			}
			p.Settle(t)
		}
		for _, step := range c.steps {
			do(step)
		}
		from, movesBack := apptest.PhoneData[assetservice.PhoneStocktakes](t, phone, "stocktakes").Stocktakes[0].Rounds[0].MovedFrom[id]
		if movesBack != c.movesBack || movesBack && from != c.want {
			t.Errorf("%s: the phone expects a move back (%t) to %q", c.name, movesBack, from)
		}
		do("undo")
		if state := p.Record(t, id); state.Text("location") != c.want || len(state.Fields["location"].Values) > 1 {
			t.Errorf("%s: the location is %+v, want only %q", c.name, state.Fields["location"].Values, c.want)
		}
	}
}
