package module_test

import (
	"fmt"
	"testing"

	"holdfast/app/apptest"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket/tickettest"
)

// BenchmarkSites compares a site's page and the overview with the ticket list, among 200 sites and 100,000 tickets.
func BenchmarkSites(b *testing.B) {
	const sites, ticketsEach = 200, 500
	p := apptest.New(b)
	var last string
	for i := range sites {
		code := fmt.Sprint("S", i)
		last = p.Create(b, "site", apptest.Fields{"title": "Branch " + code, "code": code, "holiday_region": "DE-BY"})
		if _, err := p.Store().Append(
			b.Context(), tickettest.Drafts(i*ticketsEach, ticketsEach, record.SiteSpace(code), p.Actor().Person)...,
		); err != nil {
			b.Fatal(err)
		}
		p.Settle(b)
	}
	for name, path := range map[string]string{"list": "/tickets?view=open", "overview": "/sites/overview", "page": "/sites/" + last + "/home"} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				p.Body(b, path)
			}
		})
	}
}

// BenchmarkPhoneSite builds the dataset of a site with open tickets.
func BenchmarkPhoneSite(b *testing.B) {
	p, stored := apptest.New(b), 0
	for _, tickets := range []int{200, 2000} {
		for ; stored < tickets; stored++ {
			p.CreateIncident(b, apptest.Fields{"title": fmt.Sprint("Printer ", stored), "description": "It jams on every second page."})
		}
		p.Settle(b)
		b.Run(fmt.Sprint(tickets), func(b *testing.B) {
			phone := p.OnPhone(p.Actor().Person.String())
			for b.Loop() {
				b.SetBytes(int64(len(phone.Body(b, "/phone/data/site?key=LYO"))))
			}
		})
	}
}
