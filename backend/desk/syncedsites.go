package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// SyncsAllSites reports whether this device syncs every site, including future ones, as a node does.
func (d *Desk) SyncsAllSites() bool { return d.sites() == nil }

// SyncsSite reports whether this device sends and receives the records of a site. The empty code stands for the organisation.
func (d *Desk) SyncsSite(code string) bool {
	sites := d.sites()
	return code == "" || sites == nil || slices.Contains(sites, code)
}

// CheckSitesAreSynced fails with fault.Forbidden if a draft is for a site that this device does not sync. No session would carry it.
func CheckSitesAreSynced(d *Desk, drafts []record.Draft) error {
	for i := range drafts {
		if code := drafts[i].Space.Site(); !d.SyncsSite(code) {
			return fault.New(fault.Forbidden, "desk.Route", i18n.T(
				"desk.siteNotSynced",
				"This device does not sync the site {{.site}}, so nothing was saved. Choose another site, or ask an administrator to add it to this device.",
				"site", code,
			))
		}
	}
	return nil
}

// HomeSite returns the code of the first site that this device syncs. It must not be a node.
func (d *Desk) HomeSite() string { return d.sites()[0] }
