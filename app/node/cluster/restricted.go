package cluster

import (
	"slices"
	"sync"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// MayHold reports whether a device may store a restricted space, by this device's committed records. This desktop may store none once a
// node has said that its person is inactive, because it then receives no records that would tell it so.
func (r *Replica) MayHold(device record.DeviceID, space record.Space) bool {
	if device == r.device.ID() && r.isReportedInactive() {
		return false
	}
	return identity.MayHold(r.organisation.current(r.Store), device, space)
}

// organisationCache keeps the decoded devices, people and teams until the organisation's next commit, after which every session of a
// node asks for them again at the same time.
type organisationCache struct {
	mu      sync.Mutex
	records *organisationRecords
	// sites holds the spaces of the sites in which a team or a person was found. An import of tickets creates them there.
	sites sync.Map
}

// MembershipRevision returns a number that tells sync sessions to call MayHold again although the organisation has no new commit. It
// changes with every commit of a site's space that stores a team or person that MayHold has read, and stays zero if there is none.
func (r *Replica) MembershipRevision() (revision uint64) {
	r.organisation.current(r.Store).findMissing()
	for space := range r.organisation.sites.Range {
		revision += r.Store.Frontier(space.(record.Space)).Commit
	}
	return revision
}

// current returns a reader of the organisation's committed records that is at least as new as the store was at the call.
func (c *organisationCache) current(from *store.Store) *organisationRecords {
	c.mu.Lock()
	defer c.mu.Unlock()
	if at := from.Frontier(record.Organisation); c.records == nil || c.records.at != at {
		c.records = &organisationRecords{store: from, at: at, sites: &c.sites}
	}
	return c.records
}

// organisationRecords reads each committed record of the organisation once, and those of sites every time.
type organisationRecords struct {
	store  *store.Store
	at     record.Frontier
	states sync.Map
	sites  *sync.Map // see organisationCache
	// missing holds the ids of the records that were not found. They may still be committed in a site's space.
	missing sync.Map
}

// findMissing reads the records that were not found before, so that the space of one that a site has since committed is added to o.sites.
func (o *organisationRecords) findMissing() {
	for id := range o.missing.Range {
		if state, _ := o.Committed(id.(record.ID)); state != nil { // an unreadable record stays missing
			o.missing.Delete(id)
		}
	}
}

// Committed returns a record's committed state, or nil. It caches a record of the organisation, notes the space of any other in o.sites,
// and notes one that is not found in o.missing.
func (o *organisationRecords) Committed(id record.ID) (*record.State, error) {
	if known, found := o.states.Load(id); found {
		return known.(*record.State), nil
	}
	state, err := o.store.Committed(id)
	switch {
	case state == nil || err != nil:
		o.missing.Store(id, true)
	case state.Space == record.Organisation:
		o.states.Store(id, state)
	default:
		o.sites.Store(state.Space, true)
	}
	return state, err
}

// SpacesToErase returns the restricted spaces that this desktop holds and is known not to be entitled to any more.
func (s *Service) SpacesToErase() []record.Space {
	r := s.replica
	if r.IsNode() {
		return nil
	}
	return slices.DeleteFunc(r.Store.HeldSpaces(), func(space record.Space) bool {
		return !space.IsRestricted() || r.MayHold(r.device.ID(), space) || !r.isReportedInactive() && !s.isKnownOutsider(space)
	})
}

// isKnownOutsider reports whether the records that deny this device a space are conclusive. They are not if one is missing, if the
// organisation's records are being rebuilt or were abandoned by a recovery, or if a tentative edit restores the membership, as after a
// recovery from a device that had not heard of it. The device may then hold the only copy.
func (s *Service) isKnownOutsider(space record.Space) bool {
	r := s.replica
	records := r.organisation.current(r.Store)
	device, err := records.Committed(identity.DeviceRecord(r.device.ID()))
	if err != nil || device == nil {
		return false
	}
	for _, id := range append(identity.PeopleOf(device), space.Team()) {
		if state, err := records.Committed(id); err != nil || state == nil {
			return false
		}
	}
	if aside, err := r.Store.Incomplete(); err != nil || aside != "" && !s.hasOrganisationOfNode() {
		return false
	}
	return !r.Generations.IsAbandoned(r.Store.Frontier(record.Organisation)) &&
		!identity.MayHold(tentativeRecords{r.Store}, r.device.ID(), space)
}

// hasOrganisationOfNode reports whether this device has all commits of the organisation that a connected node has.
func (s *Service) hasOrganisationOfNode() bool {
	held := s.replica.Store.Frontier(record.Organisation).Commit
	return slices.ContainsFunc(s.ConnectedNodes(), func(node record.DeviceID) bool {
		theirs := s.syncer.PeerCommit(node, record.Organisation)
		return theirs > 0 && held >= theirs
	})
}

// tentativeRecords reads records with their tentative edits.
type tentativeRecords struct{ store *store.Store }

// Committed returns the record including its tentative edits, despite the name that record.Reader requires.
func (t tentativeRecords) Committed(id record.ID) (*record.State, error) { return t.store.View(id) }
