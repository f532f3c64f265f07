package desk

import (
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/service/sla"
)

// ZoneOf returns the time zone in which the leader decides about a space: that of its site, or UTC if the site has none.
func (d *Desk) ZoneOf(space record.Space) *time.Location {
	zone, _ := d.SiteZone(space.Site())
	return zone
}

// SiteZone returns the time zone of the site with that code. If the site has none, it returns UTC and false.
func (d *Desk) SiteZone(code string) (zone *time.Location, set bool) {
	if site := d.Records().Site(code); site != nil {
		if zone, err := sla.ZoneNamed(site.Text(identity.FieldZone)); err == nil {
			return zone, true
		}
	}
	return time.UTC, false
}

// Site returns the unarchived site with a code, or nil. It asks the store first, because the lists lag behind it.
func (c *RecordCache) Site(code string) *record.State {
	if code == "" {
		return nil
	}
	type key string
	return Memoise(c, key(code), func() *record.State {
		hasCode := func(id record.ID) bool {
			site := c.Get(id)
			return site != nil && !site.Archived && site.Text(identity.FieldCode) == code
		}
		holder, err := record.HolderOf(c.desk.store, record.Organisation, identity.Site, identity.FieldCode, record.Text(code))
		if c.Fail(err); hasCode(holder) {
			return c.Get(holder)
		}
		listed := c.desk.Having(identity.Site, nil)
		if at := slices.IndexFunc(listed, hasCode); at >= 0 {
			return c.Get(listed[at])
		}
		return nil
	})
}

// SiteNamed returns the code of the site with a name or code, ignoring case, or "".
func (c *RecordCache) SiteNamed(name string) string {
	if name == "" {
		return ""
	}
	type key string
	return Memoise(c, key(name), func() string {
		if c.Site(name) != nil {
			return name
		}
		for _, site := range c.Find(identity.Site, nil) {
			if strings.EqualFold(name, site.Text(identity.FieldCode)) || strings.EqualFold(name, site.Text(identity.FieldTitle)) {
				return site.Text(identity.FieldCode)
			}
		}
		return ""
	})
}

// HomeSite returns the code of the open site at which a person works, or "" if that is unknown. person may be nil.
func (c *RecordCache) HomeSite(person *record.State) string {
	if person == nil || c.SiteNamed(person.Text(identity.FieldSite)) == "" {
		return ""
	}
	return c.OpenSite(c.SiteNamed(person.Text(identity.FieldSite)))
}

// IsAmongSites reports whether one of the names in a configuration file means the site with a code.
func (d *Desk) IsAmongSites(code, file string, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return code != "" && strings.EqualFold(name, code) }) ||
		len(names) > 0 && d.Identifies(d.Records().Site(code), file, names...)
}

// ConcernsSite reports whether a record names the site with a code in identity.FieldForSites. One that names none concerns every site,
// and every record concerns the unknown site "".
func (c *RecordCache) ConcernsSite(state *record.State, code string) bool {
	named := c.SitesNamedBy(state)
	return len(named) == 0 || code == "" || slices.Contains(named, code)
}

// SitesNamedBy returns the sorted codes of the sites in a record's identity.FieldForSites.
func (c *RecordCache) SitesNamedBy(state *record.State) (codes []string) {
	for _, id := range state.Refs(identity.FieldForSites) {
		if site := c.Get(id); site != nil {
			codes = append(codes, site.Text(identity.FieldCode))
		}
	}
	slices.Sort(codes)
	return codes
}

// SiteCodes resolves a list of site codes in which empty means every site. It returns named if that is not empty, and otherwise the sorted
// codes of all sites that are neither closed nor archived.
func (d *Desk) SiteCodes(r record.Reader, named []string) []string {
	if len(named) > 0 {
		return named
	}
	var codes []string
	for _, id := range d.Having(identity.Site, nil) {
		if site, err := r.Committed(id); err == nil && site != nil && !identity.IsClosedSite(site) {
			codes = append(codes, site.Shown(identity.FieldCode).AsText())
		}
	}
	slices.Sort(codes)
	return codes
}

// LanguageOf returns the language that a record names or, for a person without one, that of their site. It returns "" if there is none.
func (c *RecordCache) LanguageOf(state *record.State) string {
	if own := state.Text(identity.FieldLanguage); own != "" || state.Kind != identity.Person {
		return own
	}
	if site := c.Site(c.HomeSite(state)); site != nil {
		return site.Text(identity.FieldLanguage)
	}
	return ""
}
