package program

import (
	"context"
	"os"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/broadcast"
	"holdfast/backend/site/metriccache"
	"holdfast/backend/site/projection"
)

const (
	// siteCheckInterval is how often a device checks its site assignment if the store does not change.
	siteCheckInterval = time.Hour
	// siteRetryInterval is how long it waits after failing to get a certificate for other sites.
	siteRetryInterval = 10 * time.Second
)

// watchSiteAssignment applies changes of the sites that this device is assigned to, and of its people's teams. It runs as long as the
// program rather than the site, because it may have to reopen the site.
func (p *Program) watchSiteAssignment(ctx context.Context) {
	var next time.Time // of the next attempt after a failed one
	for ctx.Err() == nil {
		s := p.currentSite()
		if s == nil {
			return
		}
		changes := s.store.Subscribe(1)
		status, unsubscribe := s.cluster.Syncer().Changes() // a node may report that this device's person is inactive
		wait := siteCheckInterval
		if until := time.Until(next); until > 0 {
			wait = until
		} else if err := p.applySiteAssignment(ctx, s); err != nil {
			wait, next = siteRetryInterval, time.Now().Add(siteRetryInterval)
			if ctx.Err() == nil {
				p.config.Log.Warn("this device could not change its sites or teams yet", "error", err)
			}
		}
		timer := time.NewTimer(wait)
		select {
		case <-ctx.Done():
		case <-changes.C():
		case <-status:
		case <-timer.C:
		}
		timer.Stop()
		changes.Close()
		unsubscribe()
	}
}

// currentSite returns the open site, or nil.
func (p *Program) currentSite() *activeSite {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.site
}

// applySiteAssignment renews the certificate when the device's committed record names other sites, then restarts the sync sessions, or
// reopens the site if one is left or the home site changed. A site to be left is retired in the store at once, but left only when it has
// no tentative edits. Nodes leave none. Restricted spaces are left first, because their edits are handed over through the site's space.
func (p *Program) applySiteAssignment(ctx context.Context, s *activeSite) error {
	if spaces := s.cluster.SpacesToErase(); len(spaces) > 0 {
		return p.leaveTeams(ctx, s, spaces)
	}
	identity := s.replica.Trust.Identity()
	wanted := s.replica.SitesOf(identity.Device)
	if edits := s.undeliverableEdits(wanted); len(edits) > 0 {
		if err := s.handOver(ctx, edits); err != nil {
			return err
		}
		return p.reopenSite(ctx)
	}
	var leaving []record.Space
	for _, code := range identity.Sites {
		if identity.Role != Node && len(wanted) > 0 && !slices.Contains(wanted, code) {
			leaving = append(leaving, record.SiteSpace(code))
		}
	}
	s.store.Retire(leaving...)
	hasTentative := slices.ContainsFunc(leaving, func(space record.Space) bool { return s.store.PendingIn(space) > 0 })
	if hasTentative || len(wanted) == 0 || slices.Equal(wanted, identity.Sites) {
		return nil
	}
	if err := s.store.CheckWritable(); err != nil { // on a full disk, the site could be closed but not reopened
		return err
	}
	if err := s.cluster.RenewCertificate(ctx); err != nil {
		return err
	}
	if got := s.replica.Trust.Identity().Sites; !slices.Equal(got, wanted) {
		return fault.New(
			fault.Unavailable, "program.stand",
			i18n.T("program.sitesUnknown", "The node that renewed the certificate does not know yet which sites this device belongs to."),
		)
	}
	if len(leaving) > 0 || wanted[0] != identity.Site() { // the user works at another site from now on
		return p.reopenSite(ctx)
	}
	s.cluster.Syncer().RestartSessions()
	p.changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{broadcast.AllKinds}, Sync: true}) // results now lack fewer sites
	return nil
}

// undeliverableEdits returns this device's tentative edits that no session will carry, because their site is neither in its certificate nor
// among its assigned ones. Earlier releases saved such edits, and a certificate that was due may have been renewed before they left.
func (s *activeSite) undeliverableEdits(assigned []string) []*record.Edit {
	if len(assigned) == 0 || s.desk.SyncsAllSites() || s.store.PendingCount() == 0 {
		return nil
	}
	return s.store.EditsToHandOver(slices.DeleteFunc(s.store.Spaces(), func(space record.Space) bool {
		return space.IsRestricted() || s.desk.SyncsSite(space.Site()) || slices.Contains(assigned, space.Site())
	})...)
}

// reopenSite closes the site and opens it again, so that nothing in memory still refers to what the device has left.
func (p *Program) reopenSite(ctx context.Context) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil {
		return nil
	}
	membership := p.site.replica.Trust.Membership()
	if err := p.site.close(); err != nil {
		p.config.Log.Warn("some components did not shut down cleanly", "error", err)
	}
	reopened, err := p.openExistingSite(ctx, membership, true)
	if err != nil {
		p.site = nil
		return fault.Wrap(
			err, fault.CodeOf(err), "program.reenter",
			i18n.T("program.reopenFailed", "The site could not be reopened. Restart Holdfast. No data was lost."),
		)
	}
	p.site = reopened
	p.changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{broadcast.AllKinds}, Config: true, Sync: true})
	return nil
}

// dropForeignSpaces removes the spaces of sites that this device may no longer read. If there are any, it first deletes the files derived
// from them. A space with tentative edits stays until they are handed over. A read-only store only hides them.
func (s *activeSite) dropForeignSpaces(ctx context.Context) error {
	identity := s.replica.Trust.Identity()
	foreign := slices.DeleteFunc(s.store.Spaces(), func(space record.Space) bool { return space.IsRestricted() || identity.MayRead(space) })
	if len(foreign) == 0 {
		return nil
	}
	// Derived data goes first: once the spaces are gone nothing would look for it, and a crash must not leave it behind.
	if err := s.removeDerivedFiles(); err != nil {
		return err
	}
	if s.store.ReadOnly() {
		s.store.Hide(foreign...)
		return nil
	}
	err := s.store.Leave(ctx, foreign...)
	if fault.Is(err, fault.Conflict) {
		s.program.config.Log.Warn("this device cannot leave a site yet", "error", err)
		return nil
	}
	return err
}

// removeDerivedFiles deletes the search index, the list snapshot and the report cache. None of them may be open.
func (s *activeSite) removeDerivedFiles() error {
	removers := map[string]func(string) error{
		"search": os.RemoveAll, projection.SnapshotFolder: os.RemoveAll, metricCacheFile: metriccache.Remove,
	}
	for derived, remove := range removers {
		if err := remove(s.program.folder.Path(derived)); err != nil {
			return fault.Wrap(
				err,
				fault.ReadOnly,
				"program.leaveOthers",
				i18n.T(
					"program.derivedStays",
					"Data derived from another site's records could not be deleted from this device. Check the permissions of {{.path}}.",
					"path", s.program.folder.Path(derived),
				),
			)
		}
	}
	return nil
}

// standDown closes the site and opens it again after a recovery or a new generation has replaced this node's Raft cluster, so that it
// stops acting as a member of the old one. It notifies the interface, and only logs failures.
func (p *Program) standDown() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil {
		return
	}
	membership := p.site.replica.Trust.Membership()
	err := p.site.close()
	p.site = nil
	if err != nil {
		p.config.Log.Error("a component of this node did not shut down cleanly", "error", err)
	}
	if p.site, err = p.openExistingSite(context.Background(), membership, true); err != nil {
		p.config.Log.Error("this node could not continue after it stepped down; restart it", "error", err)
	}
	p.changes.Send(site.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true, Config: true})
}

// restartSite closes and reopens the site, which runs the repairs made at start-up. A failure is only logged.
func (p *Program) restartSite() {
	if err := p.reopenSite(context.WithoutCancel(p.ctx)); err != nil {
		p.config.Log.Error("this node could not resume automatically; restart it", "error", err)
	}
}
