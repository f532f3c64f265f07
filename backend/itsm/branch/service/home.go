package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/branch"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

const (
	homeTicketsMax = 8
	closedDaysMax  = 5
	// lineClass is the starter's asset class of internet lines.
	lineClass = "internet_line"
)

// SiteHome is a site's page.
type SiteHome struct {
	State       SiteState                   `json:"state"`
	Maintenance []site.Ref                  `json:"maintenance" doc:"the outages that are planned"`
	Tickets     []ticketservice.DispatchJob `json:"tickets" doc:"the open tickets that are due first"`
	Visits      []ticketservice.DispatchJob `json:"visits" doc:"those planned from today, earliest first"`
	Contacts    []ticketservice.Contact     `json:"contacts"`
	Lines       []site.RecordSummary        `json:"lines"`
	Assets      int                         `json:"assets" doc:"those that are not retired"`
	Locations   []SiteLocation              `json:"locations"`
	Plans       []site.RecordSummary        `json:"plans"`
	Calendar    string                      `json:"calendar" doc:"the label of the calendar in which new tickets count"`
	Zone        string                      `json:"zone" doc:"the time zone in which they count"`
	ClosedDays  []ClosedDay                 `json:"closedDays" doc:"the next working days on which it is closed"`
}

// ClosedDay is a public holiday or a closure.
type ClosedDay struct {
	Day  string `json:"day"`
	Name string `json:"name"`
}

// BuildHome returns a site's page.
func BuildHome(ctx context.Context, r *site.ReadContext, cluster Devices, state *record.State) (SiteHome, error) {
	code := state.Text(identity.FieldCode)
	current, coming := continuityservice.CurrentOutages(r.At(code))
	states, err := siteStates(ctx, r, cluster, []*record.State{state}, current)
	home := SiteHome{
		State: states[0], Maintenance: []site.Ref{}, Contacts: contactsOf(r, state), Lines: r.RecordSummaries(linesAt(r, code)),
		Assets: len(r.Tables.For(asset.Asset).Matching(unfinishedAt(code))), Locations: locationTree(r, code),
		Plans: r.RecordSummaries(plansFor(r, code)), ClosedDays: []ClosedDay{},
	}
	for _, entry := range coming {
		home.Maintenance = append(home.Maintenance, entry.Outage)
	}
	home.Tickets, home.Visits = ticketservice.WorkAtSite(r, code, homeTicketsMax)
	calendar := calendarOf(r, state)
	home.Calendar, home.Zone = calendar.Label(), calendar.Zone().String()
	today := sla.DateOf(r.AsOf.In(calendar.Zone()))
	for days := 0; days <= 366 && len(home.ClosedDays) < closedDaysMax; days++ {
		if name := calendar.Holiday(today.Add(days)); name != "" {
			home.ClosedDays = append(home.ClosedDays, ClosedDay{today.Add(days).String(), name})
		}
	}
	return home, cmp.Or(err, r.Cache.Err())
}

// calendarOf returns the calendar in which a site's new tickets count. It is nil if no SLA policy uses business hours.
func calendarOf(r *site.ReadContext, state *record.State) *sla.Calendar {
	c := r.Config.Published().Configuration()
	for _, policy := range c.SLA {
		for _, targets := range policy.TargetSets {
			if policy.Default && targets.HasStandardHours {
				return branch.CalendarAt(state, max(clock.At(r.AsOf), state.Changed.At), targets.Calendar, c.Calendars)
			}
		}
	}
	return nil
}

// contactsOf returns a site's active local contacts by name.
func contactsOf(r *site.ReadContext, state *record.State) []ticketservice.Contact {
	contacts := []ticketservice.Contact{}
	for _, person := range r.Cache.OfKind(identity.Person, state.Refs(identity.FieldLocalContacts)) {
		if identity.IsActive(person) {
			contacts = append(contacts, ticketservice.ContactOf(person))
		}
	}
	slices.SortFunc(contacts, func(a, b ticketservice.Contact) int { return r.CompareNames(a.Name, b.Name) })
	return contacts
}

func linesAt(r *site.ReadContext, code string) []*record.State {
	wanted := unfinishedAt(code)
	wanted[asset.FieldClass] = []string{lineClass}
	return r.Cache.Find(asset.Asset, wanted)
}

// plansFor returns the continuity plans that apply to a site, its own first.
func plansFor(r *site.ReadContext, code string) []*record.State {
	plans := slices.DeleteFunc(r.Cache.Find(plan.KindPlan, nil), func(state *record.State) bool {
		return !r.Cache.AppliesToSite(state, plan.FieldSite, code) || r.Desk.PhaseOf(state) == string(workflow.Closed)
	})
	slices.SortStableFunc(plans, func(a, b *record.State) int { return len(b.Shown(plan.FieldSite)) - len(a.Shown(plan.FieldSite)) })
	return plans
}
