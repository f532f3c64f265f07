package service

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/site"
)

// knownOutage is what one source says about an outage, with its view.
type knownOutage struct {
	outage.Report
	view    OutageView
	records []*record.State // of a reported outage
	sites   []string        // the sorted codes of the sites to which it is limited
}

// knownOutages returns the service outages that had not ended by from, taken from outage records, activated continuity plans and monitoring
// alerts, without merging them. Their services include the dependent ones. Those of other sites than r.Sites are left out.
func knownOutages(r *site.ReadContext, from time.Time) []knownOutage {
	all := slices.Concat(reportedOutages(r, from), eventOutages(r, from), alertedOutages(r, from))
	all = slices.DeleteFunc(all, func(known knownOutage) bool { return !reachesAny(known.sites, r.Sites) })
	for i := range all {
		all[i].Services = withDependants(r, all[i].Services)
	}
	return all
}

// reachesAny reports whether an outage at some sites concerns one of the wanted ones. In either list, none means all.
func reachesAny(sites, wanted []string) bool {
	return len(sites) == 0 || len(wanted) == 0 ||
		slices.ContainsFunc(sites, func(code string) bool { return slices.Contains(wanted, code) })
}

// AffectedSites returns the sorted codes of the sites that an outage record and its duplicates name, or none if it affects all.
func AffectedSites(records *desk.RecordCache, state *record.State) (codes []string) {
	for _, one := range CombinedOutage(records, state).Records {
		named := records.SitesNamedBy(one)
		if len(named) == 0 {
			return nil
		}
		codes = append(codes, named...)
	}
	slices.Sort(codes)
	return slices.Compact(codes)
}

// siteRefs returns the sites with the given codes.
func siteRefs(r *site.ReadContext, codes []string) (refs []site.Ref) {
	for _, code := range codes {
		if state := r.Cache.Site(code); state != nil {
			refs = append(refs, site.Ref{ID: state.ID.String(), Kind: state.Kind, Title: state.Text(trait.FieldTitle)})
		}
	}
	return refs
}

// consolidatedBySites consolidates the outages of each set of sites by themselves, so that one branch's message never stands for another's.
func consolidatedBySites(r *site.ReadContext, all []knownOutage) (entries []knownOutage) {
	groups := map[string][]knownOutage{}
	for _, known := range all {
		key := strings.Join(known.sites, " ")
		if len(r.Sites) == 1 { // they all affect the reader's site
			key = ""
		}
		groups[key] = append(groups[key], known)
	}
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		entries = append(entries, consolidated(r, groups[key])...)
	}
	return entries
}

// consolidated merges outages into the entries of the status page, in which no service has more than one ongoing outage. Those that
// have not ended get their published messages.
func consolidated(r *site.ReadContext, all []knownOutage) (entries []knownOutage) {
	reports := make([]outage.Report, len(all))
	for i := range all {
		reports[i] = all[i].Report
	}
	for _, entry := range outage.Consolidate(reports, r.AsOf) {
		merged := all[entry.Reports[0]]
		merged.Outage, merged.Services, merged.Expected = entry.Outage, entry.Services, entry.Expected
		var records []record.ID
		for _, i := range entry.Reports {
			for _, state := range all[i].records {
				records = append(records, state.ID)
			}
		}
		if len(records) > 1 {
			merged.view.Merged = r.Refs(records[1:])
		}
		if !entry.HasEnded(r.AsOf) {
			merged.view.Updates = publishedMessages(r, records)
		}
		entries = append(entries, merged)
	}
	return entries
}

// reportedOutages returns the outages that users recorded and that had not ended by from.
func reportedOutages(r *site.ReadContext, from time.Time) (known []knownOutage) {
	table, seen := r.Tables.For(outage.Kind), map[record.ID]bool{}
	for _, id := range table.Matching(nil) {
		row, listed := table.Row(id)
		if !listed || (outage.Outage{To: clock.TimeOrZero(table.Date(&row, trait.FieldEnd))}).HasEnded(from) || r.Cache.Get(id) == nil {
			continue
		}
		combined := CombinedOutage(r.Cache, r.Cache.Get(id))
		if id = combined.Records[0].ID; seen[id] {
			continue
		}
		seen[id] = true
		state := combined.Newest()
		view := OutageView{
			Outage: *r.Ref(id), Message: state.Shown(outage.FieldMessage).AsText(), NextUpdate: state.Time(outage.FieldNextUpdate),
		}
		if combined.HasEnded(r.AsOf) && !view.NextUpdate.IsZero() && outage.WrittenAt(state).Time().After(combined.To) {
			// The message's author may not have known of the end.
			view.Message, view.NextUpdate = lastMessage(r, combined.Records), time.Time{}
		}
		known = append(known, knownOutage{
			records: combined.Records, sites: AffectedSites(r.Cache, state),
			Report: outage.Report{
				Outage: combined.Outage, ID: id, Source: outage.Reported, Services: combined.Services,
				Expected: cmp.Or(combined.To, state.Time(outage.FieldExpected)), Updated: outage.WrittenAt(state).Time(),
			},
			view: view,
		})
	}
	return known
}

// lastMessage returns the newest message that was published on any of the outage records, or "".
func lastMessage(r *site.ReadContext, outages []*record.State) string {
	var ids []record.ID
	for _, state := range outages {
		ids = append(ids, state.ID)
	}
	return cmp.Or(publishedMessages(r, ids)...).Message
}

// eventOutages returns an outage for each service that a real continuity event restores. It lasts until the service is back, and is
// titled with the service's name.
func eventOutages(r *site.ReadContext, from time.Time) (known []knownOutage) {
	for _, state := range r.Cache.Find(plan.KindEvent, map[string][]string{plan.FieldOccasion: {plan.Real}}) {
		records := plan.RecordsOf(r.Cache, state)
		if records[0] != state || plan.IsCancelled(records) || (outage.Outage{To: plan.EndOf(records)}).HasEnded(from) {
			continue
		}
		event := plan.EventOf(records)
		forecast := event.Forecast(plan.RolesOf(r.Cache, event.Steps), cmp.Or(event.Ended, r.AsOf))
		var sites []string
		if activated := r.Cache.Get(state.Ref(plan.FieldPlan)); activated != nil && r.Cache.Get(activated.Ref(plan.FieldSite)) != nil {
			sites = []string{r.Cache.Get(activated.Ref(plan.FieldSite)).Text(identity.FieldCode)}
		}
		for _, service := range plan.RestoredServices(event.Steps) {
			period := outage.Outage{Extent: outage.Down, From: event.Start}
			back := forecast.RestoredAt[service]
			if !event.Ended.IsZero() || back.Before(r.AsOf) {
				period.To = back
			}
			named := site.Ref{ID: state.ID.String(), Kind: state.Kind, Title: r.Ref(service).TitleOrEmpty()}
			known = append(known, knownOutage{
				Report: outage.Report{Outage: period, ID: state.ID, Source: outage.Plan, Services: []record.ID{service}, Expected: back},
				view:   OutageView{Outage: named}, sites: sites,
			})
		}
	}
	return known
}

// alertedOutages derives the outages that had not ended by from out of each service's critical alerts, merging those that overlap. A
// silenced alert counts as announced maintenance, and any other as downtime. The outages are titled with the service's name, because alert
// texts are not meant for the public.
func alertedOutages(r *site.ReadContext, from time.Time) (known []knownOutage) {
	table := r.Tables.For(alert.Kind)
	for _, service := range ServicesInUse(r) {
		var own []knownOutage
		for _, id := range table.Matching(map[string][]string{
			alert.FieldService: {service.ID.String()}, alert.FieldSeverity: {alert.Critical},
		}) {
			row, listed := table.Row(id)
			if !listed {
				continue
			}
			period := outage.Outage{
				Extent: outage.Down, From: clock.TimeOrZero(table.Date(&row, trait.FieldStart)),
				To: clock.TimeOrZero(table.Date(&row, trait.FieldEnd)),
			}
			if slices.Contains(table.Values(&row, alert.FieldHandling), alert.Silenced) {
				period.Extent, period.Announced = outage.Maintenance, true
			}
			if !period.HasEnded(from) && !period.From.Equal(period.To) {
				named := site.Ref{ID: id.String(), Kind: alert.Kind, Title: service.Shown(trait.FieldTitle).AsText()}
				report := outage.Report{Outage: period, ID: id, Source: outage.Alert, Services: []record.ID{service.ID}}
				own = append(own, knownOutage{Report: report, view: OutageView{Outage: named}})
			}
		}
		slices.SortFunc(own, func(a, b knownOutage) int { return cmp.Or(cmp.Compare(a.Extent, b.Extent), a.From.Compare(b.From)) })
		for i, next := range own {
			if i == 0 || !known[len(known)-1].Absorb(next.Outage) {
				known = append(known, next)
			}
		}
	}
	return known
}

// OutageStatus returns the term for an outage's present state: ended, planned, or its extent while it lasts.
func OutageStatus(v *site.Services, state *record.State) string {
	switch period := outage.FromRecord(state); {
	case period.HasEnded(v.Now()):
		return "Ended"
	case period.IsOngoing(v.Now()):
		return v.Label(outage.Kind, outage.FieldExtent, period.Extent)
	}
	return "Planned"
}
