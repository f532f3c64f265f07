package moneytest

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site/phone"
)

func TestAPhonesAmountKeepsTheCurrencyThatItShowed(t *testing.T) {
	w, random := newWorld(t, euro), rand.New(rand.NewPCG(6, 71))
	const file = "kinds: [incident]\nfields: [{key: cost, label: Cost, type: money, required: %t}]\n"
	w.PublishFile(t, "fields/cost.yaml", fmt.Sprintf(file, false))
	entries := map[string]*entry{}
	for _, action := range []string{"set", "transition"} {
		for _, c := range currencies {
			id := w.CreateIncident(t, apptest.Fields{"assignee": w.Actor().Person, "currency": strings.TrimPrefix(c.code, "EUR")})
			entries[id] = &entry{title: action, hundredths: drawAmount(random, c), currency: c}
		}
	}
	w.PublishFile(t, "fields/cost.yaml", fmt.Sprintf(file, true))
	w.Settle(t)
	handset := w.OnPhone(w.Actor().Person.String())
	jobs := apptest.PhoneData[ticketservice.PhoneJobs](t, handset, "jobs").Jobs
	w.PublishFile(t, "finance/books.yaml", "currency: USD\n")
	for _, job := range jobs {
		e := entries[job.ID]
		enter := func(value any, currency string) apptest.PhoneAction {
			return handset.NewAction(e.title, job.ID, map[string]any{
				"set": phone.PhoneSetInput{Field: "own_cost", Value: value, Currency: currency},
				"transition": phone.PhoneTransitionInput{
					From: job.Status, To: "in_progress", With: apptest.Fields{"own_cost": value}, Currency: currency,
				},
			}[e.title])
		}
		thirdDecimal, outdated := enter(123.4, job.Currency), enter(100, "GBP")
		handset.AssertRefused(t, thirdDecimal.Path(), thirdDecimal, "not valid")
		if e.currency != euro {
			handset.AssertRefused(t, outdated.Path(), outdated, "the currency has changed to "+e.code)
		}
		handset.Send(t, enter(e.hundredths, job.Currency))
	}
	w.Settle(t)
	for id, e := range entries {
		if got := w.Services().AmountOf(w.Record(t, id), "own_cost"); got.Hundredths != e.hundredths || got.Currency != e.code {
			t.Errorf("%s stores %v, want %d %s", e.title, got, e.hundredths, e.code)
		}
	}
}

func TestANewRecordFromAPhoneKeepsTheCurrencyThatItShowed(t *testing.T) {
	w, random := newWorld(t, euro), rand.New(rand.NewPCG(7, 71))
	w.PublishFile(t, "fields/cost.yaml", "kinds: [incident, asset]\nfields: [{key: cost, label: Cost, type: money}]\n")
	w.PublishFile(t, "finance/books.yaml", "currency: USD\n")
	phone := w.OnPhone(w.Actor().Person.String())
	for _, shown := range []currency{euro, dollar} { // the phone was offline when the base currency changed, or it was not
		amount := drawAmount(random, shown)
		for action, input := range map[string]apptest.Fields{
			"log-ticket": {
				"kind": "incident", "fields": apptest.Fields{"title": "Dent", "caller_name": "Eva", "channel": "phone", "own_cost": amount},
			},
			"register-asset": {"code": "L-" + shown.code, "fields": apptest.Fields{"name": "Dock", "class": "other", "own_cost": amount}},
		} {
			input["currency"] = shown.code
			id := phone.Do(t, action, uuid.NewString(), input).Record
			if got := w.Services().AmountOf(w.Record(t, id), "own_cost"); got.Hundredths != amount || got.Currency != shown.code {
				t.Errorf("%s stores %v, want %d %s", action, got, amount, shown.code)
			}
		}
	}
}
