package desk

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// SyncsAllSites reports whether this device syncs every site, including future ones, as a node does.
func (d *Desk) SyncsAllSites() bool { return d.sites() == nil }

// SyncsSite reports whether this device sends and receives the records of a site. The empty code stands for the organisation.
func (d *Desk) SyncsSite(code string) bool { return d.sites.include(code) }

// syncedSites is Config.Sites.
type syncedSites func() []string

func (s syncedSites) include(code string) bool {
	sites := s()
	return code == "" || sites == nil || slices.Contains(sites, code)
}

// checkSitesAreSynced fails with fault.Forbidden if a draft is for a site that this device does not sync. No session would carry it.
func checkSitesAreSynced(d *Desk, drafts []record.Draft) error {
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

// refuseEditFromOtherSite returns the reason to park an edit that a device has sent to a site that it is not assigned to, or nil.
// Such a device may add comments, and create and edit records of its own.
func refuseEditFromOtherSite(r record.Reader, sender record.DeviceID, draft *record.Draft) (*record.Reason, error) {
	device, err := r.Committed(identity.DeviceRecord(sender))
	if err != nil || identity.SyncsSite(device, draft.Space.Site()) {
		return nil, err
	}
	for i := range draft.Mutations {
		m := &draft.Mutations[i]
		state, err := r.Committed(m.Record)
		if err != nil {
			return nil, err
		}
		addsComment := m.Op == record.OpAppend && slices.Contains(commentLists, m.Field)
		if state != nil && state.Created.Edit.Device != sender && !addsComment {
			return record.NewReason("not_your_site", i18n.T(
				"desk.editFromOtherSite", "This edit comes from a device that no longer syncs the site. Review it before you apply it.",
			), nil), nil
		}
	}
	return nil, nil
}
