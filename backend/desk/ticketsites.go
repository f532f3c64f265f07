package desk

import (
	"cmp"

	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// applySiteDefaults gives a new ticket the site where its work is, and that site's default team unless it has one. An imported or
// converted ticket stays as it was.
func applySiteDefaults(d *Desk, actor Actor, c *Creation) {
	if !d.RulesOf(c.Kind).IsTicket || c.Action == ActionImport || len(c.Fields[conversion.FieldFrom]) > 0 {
		return
	}
	records := d.Records()
	if c.Site == "" && actor.Person != (record.ID{}) {
		c.Site = siteOfWork(records, actor, c)
	}
	site := records.Site(cmp.Or(c.Site, actor.Site))
	if site == nil || len(c.Fields[trait.FieldTeam]) > 0 || len(c.Fields[record.FieldRestrictedTo]) > 0 {
		return
	}
	if team := records.Get(site.Ref(identity.FieldDefaultTeam)); team != nil && !team.Archived {
		// The default team could not read a restricted ticket.
		if restricted, err := d.DefaultRestriction(d.Views(), c.Kind, c.Fields); err == nil && restricted == (record.ID{}) {
			c.Fields[trait.FieldTeam] = record.Ref(team.ID)
		}
	}
}

// siteOfWork returns the site of a new ticket's asset, or else of its requester, if this device syncs it. A requester who logs the ticket
// themselves does not count, because they are where their device is.
func siteOfWork(records *RecordCache, actor Actor, c *Creation) string {
	var candidates []string
	for _, value := range c.Elements[record.FieldLinks] {
		linked := records.Get(TargetOf(&record.Definition{Type: record.TypeLink}, value))
		if linked != nil && records.desk.Kinds().Has(linked.Kind, trait.HasDependencies) && linked.Space.Site() != "" {
			candidates = append(candidates, records.OpenSite(linked.Space.Site()))
		}
	}
	if requester := c.Fields[trait.FieldCaller].AsRef(); requester != actor.Person {
		candidates = append(candidates, records.HomeSite(records.Get(requester)))
	}
	for _, code := range candidates {
		if code != "" && records.desk.SyncsSite(code) {
			return code
		}
	}
	return ""
}
