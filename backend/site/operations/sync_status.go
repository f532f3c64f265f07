package operations

import (
	"context"
	"slices"
	"strconv"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/sync/generation"
)

// upToDate is the sync state in which a peer has everything that this device has.
const upToDate = "up_to_date"

// SyncStatusView returns the sync layer's status, completed with the tentative edit count, each space's position, clock and corruption
// notices, and the number of conflicts to decide. A full disk hides the outage and, unless the device is revoked, replaces the message.
func SyncStatusView(ctx context.Context, r *Monitor) (site.SyncStatus, error) {
	status := r.Sync.Status()
	status.Waiting = r.Store.PendingCount()
	status.Device.Person, status.Device.Site = r.Ref(r.Actor.Person), r.Actor.Site
	if known := r.DeviceName(r.Device); known.Name != "" { // a device that was just restored has no record yet
		status.Device.NamedID = known
	}
	health := r.Store.Health()
	if !health.ClockSuspicion.IsZero() {
		status.Clock = site.ClockStatus{Suspicious: true, Sentence: health.ClockSuspicion}
	}
	if status.Disk = diskStatusOf(health.Disk); status.Disk != nil && !status.Revoked {
		status.Sentence = status.Disk.Sentence
	}
	if status.Disk != nil { // the full disk, not the nodes, stops the sync, and the outage notice would claim that work is saved
		status.Outage = nil
	}
	if health.TablesDamaged {
		status.Notices = append(status.Notices, corruptionCheck)
	}
	// incomplete data is not restored automatically
	incomplete := slices.ContainsFunc(status.Notices, func(notice site.Check) bool { return notice.Name == "incomplete" })
	if health.Rebuilt != "" && !incomplete {
		status.Notices = append(
			status.Notices, site.Check{Name: "rebuilt", Sentence: rebuiltMessage(health.Rebuilt), About: health.Rebuilt},
		)
	}
	status.Spaces = []site.SpaceStatus{}
	for _, f := range r.Store.Frontiers() {
		status.Spaces = append(status.Spaces, site.SpaceStatus{
			Space: string(f.Space), Label: site.SpaceLabel(f.Space, r.Ref(f.Space.Team()).TitleOrEmpty()),
			Generation: generation.Name(f.Generation),
			Commit:     strconv.FormatUint(f.Commit, 10), Digest: f.Digest.String(), Pending: r.Store.PendingIn(f.Space),
		})
	}
	decisions, err := r.CountDecisions(ctx)
	status.Decisions = decisions
	state := status.State
	if status.Files != "" { // the message about the files must not give way to "Everything is synced"
		state = ""
	}
	status.Sentence = appendDecisionCount(state, status.Sentence, decisions)
	return status, err
}

// appendDecisionCount adds the number of sync conflicts and parked edits to the sync status message, unless it is zero. It replaces the
// message of a device that is up to date, which can still have conflicts.
func appendDecisionCount(state string, message i18n.Text, decisions int) i18n.Text {
	if decisions == 0 {
		return message
	}
	if state == upToDate {
		message = i18n.T("api.everythingSynced", "Everything is synced.")
	}
	return i18n.Join(
		" ", message,
		i18n.N(
			"api.syncConflicts", decisions, "{{.count}} sync conflict needs a decision.",
			"{{.count}} sync conflicts need a decision.",
		),
	)
}
