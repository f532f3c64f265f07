package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/task"
)

// ClosedSite returns the site with a code if it is closed or archived, and otherwise nil.
func (c *RecordCache) ClosedSite(code string) *record.State {
	id, err := record.HolderOf(c.desk.store, record.Organisation, identity.Site, identity.FieldCode, record.Text(code))
	c.Fail(err)
	site := c.Get(id)
	if site != nil && site.Archived { // it keeps its code even if another site has been given the same
		for _, other := range c.Find(identity.Site, nil) {
			if other.Text(identity.FieldCode) == code {
				site = other
			}
		}
	}
	if !identity.IsClosedSite(site) {
		return nil
	}
	return site
}

// SuccessorSite returns the site that an administrator chose when closing or archiving another, or the zero id.
func SuccessorSite(site *record.State) record.ID {
	if choice, chosen := succession.Of(site); chosen && choice.ByAdministrator {
		return choice.To
	}
	return site.Ref(identity.FieldSuccessorSite)
}

// OpenSite returns the code of the site that takes the work meant for a site: its own while it is open, and otherwise that of the first
// open successor. Without one, it is the oldest open site. If there is no open site at all, code is returned.
func (c *RecordCache) OpenSite(code string) string {
	site := c.ClosedSite(code)
	if site == nil {
		return code
	}
	for seen := map[record.ID]bool{}; identity.IsClosedSite(site) && !seen[site.ID]; site = c.Get(SuccessorSite(site)) {
		seen[site.ID] = true
	}
	for _, other := range append([]*record.State{site}, c.Find(identity.Site, nil)...) {
		if other != nil && other.Kind == identity.Site && !identity.IsClosedSite(other) &&
			SiteCodePattern.MatchString(other.Text(identity.FieldCode)) {
			return other.Text(identity.FieldCode)
		}
	}
	return code
}

// RequireOpenSite fails with fault.Conflict, on behalf of op, if the site with a code is closed or archived.
func (c *RecordCache) RequireOpenSite(op, code string) error {
	site := c.ClosedSite(code)
	if site == nil {
		return c.Err()
	}
	return fault.New(fault.Conflict, op, i18n.T(
		"desk.siteClosed",
		"The site {{.site}} is closed or archived, and takes no new records or devices. Use another site, or ask an administrator.",
		"site", site.Text(identity.FieldTitle),
	))
}

// ReceivesSite reports whether the records of a site reach a person. That is false only if they have devices, and none of them syncs the
// site. Somebody without a device works in a browser.
func (c *RecordCache) ReceivesSite(person record.ID, site string) bool {
	type key struct{}
	hasDevice := false
	for _, device := range Memoise(c, key{}, func() []*record.State { return c.Find(identity.Device, nil) }) {
		if device.Text(identity.FieldRevoked) != "" || !slices.Contains(identity.PeopleOf(device), person) {
			continue
		}
		if identity.SyncsSite(device, site) {
			return true
		}
		hasDevice = true
	}
	return !hasDevice
}

// IsStranded reports whether a record is at a closed site, and has no active assignee or owner whom that site's records reach.
func (c *RecordCache) IsStranded(state *record.State) bool {
	code := state.Space.Site()
	return c.ClosedSite(code) != nil && !slices.ContainsFunc([]string{trait.FieldAssignee, trait.FieldOwner}, func(field string) bool {
		person := c.Get(state.Ref(field))
		return person != nil && identity.IsActive(person) && c.ReceivesSite(person.ID, code)
	})
}

// ClosedSiteCodes returns the sorted codes of the closed or archived sites that have listed records.
func (c *RecordCache) ClosedSiteCodes() (codes []string) {
	for _, table := range c.desk.Tables().All() { // archived sites are in no list
		codes = append(codes, table.Keys(query.FacetSite)...)
	}
	slices.Sort(codes)
	isOpen := map[string]bool{} // it spares most lookups by code, each of which may search every space
	for _, site := range c.Find(identity.Site, nil) {
		isOpen[site.Text(identity.FieldCode)] = !identity.IsClosedSite(site)
	}
	return slices.DeleteFunc(slices.Compact(codes), func(code string) bool { return isOpen[code] || c.ClosedSite(code) == nil })
}

// checkSiteTakesWork fails if a person creates a numbered record at a closed site. A task belongs to existing work. What has happened
// already, offline or on a phone, is accepted, so the leader does not repeat this check.
func checkSiteTakesWork(d *Desk, op string, draft record.Draft) error {
	if draft.Author == (record.ID{}) || draft.Space.Site() == "" || d.IsClientAction() || op == OpRetry {
		return nil
	}
	for i := range draft.Mutations {
		if m := &draft.Mutations[i]; m.Op == record.OpCreate && m.Kind != task.Task && d.Kinds().Has(m.Kind, trait.Numbered) {
			return d.Records().RequireOpenSite(op, draft.Space.Site())
		}
	}
	return nil
}

const OpRetry = "desk.Retry"
