package healthmonitor

import (
	"time"

	"holdfast/app/node/health"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	pagingservice "holdfast/backend/itsm/paging/service"
)

// measure takes a sample of this node from its local state.
func (m *Monitor) measure() (*health.Sample, error) {
	sample, err := m.Cluster.Sample()
	if err != nil {
		return nil, err
	}
	now, stored := m.now(), m.Env.Store.Health()
	sample.IsDamaged = sample.IsDamaged || stored.TablesDamaged
	sample.Disk = health.Disk{IsFull: stored.DiskFull}
	if free, size, err := store.DiskSpace(m.Folder); err == nil { // otherwise both stay zero, which means unknown
		sample.Disk.Free, sample.Disk.Size = int64(free), int64(size)
	}
	if status := m.GatewayStatus(); status != nil {
		sample.Gateway = *status
	}
	if expiry := sample.Gateway.Expiry; !expiry.IsZero() {
		sample.Certificates[health.GatewayCertificate] = expiry
	}
	held, missing := m.Cluster.Commits()
	m.mu.Lock()
	sample.Lag = m.lag.Measure(held, missing, now)
	m.mu.Unlock()
	sample.Schedule, sample.Jobs = m.BackupSchedule(), m.ownJobs()
	sample.Unsynced = m.unsyncedEdits(now)
	sample.HasFailedPage = pagingservice.HasFailedDelivery(m.Env.Desk.Records(), now)
	sample.Mail, err = m.mailQueue(now)
	return &sample, err
}

// unsyncedEdits measures the tentative edits on this node. Those of restricted spaces are timed, but not counted.
func (m *Monitor) unsyncedEdits(now time.Time) (backlog health.Backlog) {
	for _, space := range m.Env.Store.Spaces() {
		for _, oldest := range m.Env.Store.PendingAfter(space, store.PendingCursor{}, 1) {
			backlog.Age = max(backlog.Age, now.Sub(oldest.Time.Time()))
		}
		if !space.IsRestricted() {
			backlog.Count += m.Env.Store.PendingIn(space)
		}
	}
	return backlog
}

// mailQueue measures the email that waits in mailboxes that are not paused. Email about restricted records is timed, but not counted.
func (m *Monitor) mailQueue(now time.Time) (backlog health.Backlog, err error) {
	records := m.Env.Desk.CommittedRecords()
	for _, mailbox := range connectionservice.OutgoingMailboxes(records) {
		if !connection.IsActive(mailbox) {
			continue
		}
		for _, delivery := range records.Find(connection.KindDelivery, connection.WaitingDeliveriesFilter(mailbox.ID)) {
			backlog.Age = max(backlog.Age, now.Sub(delivery.Created.At.Time()))
			if delivery.RestrictedTo() == (record.ID{}) {
				backlog.Count++
			}
		}
	}
	return backlog, records.Err()
}
