package readiness

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/site"
)

// reportInterval is how often a device probes all others, and reports although nothing has changed.
const reportInterval = time.Hour

// measure publishes a new report if the facts have changed, somebody has asked for one, or one is due. A desktop reports only while one of
// its people is a responder, or it is an emergency sender.
func (m *Monitor) measure(ctx context.Context, r *site.ReadContext, plans []*content, commit uint64) error {
	m.mu.Lock()
	isAsked := m.isAsked
	m.isAsked = false
	m.mu.Unlock()
	reports, _ := m.latest()
	previous := cmp.Or(reports[m.self], &signedReport{}).content
	measured := facts{IsServer: m.isServer, Plans: map[record.ID]holding{}, Channels: map[record.ID]uint32{}}
	// Reading every file is too much work for each round.
	isThorough := isAsked || r.AsOf.YearDay() != previous.At.YearDay()
	byPerson, others := devicesByPerson(r.Cache, reports), map[record.ID]bool{}
	for _, c := range plans {
		devices := c.devices(byPerson)
		if m.isServer || !slices.Contains(devices, r.Cache.Get(m.self)) {
			continue
		}
		measured.Plans[c.plan.ID] = holding{c.digests, m.countMissing(c.files, isThorough), c.isTentative}
		for _, device := range devices {
			others[device.ID] = true
		}
	}
	isSender := false
	for _, track := range pagingRecords(r) {
		for _, sender := range pagingservice.SendersOf(r.Cache, track.Channel) {
			if sender.ID == m.self {
				isSender = true
				if _, err := r.Unseal(r.Cache.Get(track.Channel.ID)); err == nil {
					measured.Channels[track.Channel.ID] = channelDigest(r, track.Channel.ID)
				}
			} else if len(measured.Plans) > 0 {
				others[sender.ID] = true
			}
		}
	}
	delete(others, m.self)
	if m.replica.IsNode() {
		measured.Deliveries = lastDeliveries(r, reports)
	} else if len(measured.Plans) == 0 && !isSender {
		return r.Cache.Err()
	}
	if measured.Contacts = previous.Contacts; !m.cluster.IsPaused() {
		measured.Contacts = m.probes.update(ctx, m.cluster, others, previous.Contacts, reports, r.AsOf, isAsked)
	}
	isDue := isAsked || r.AsOf.Sub(previous.At).Abs() >= reportInterval
	if err := cmp.Or(ctx.Err(), r.Cache.Err()); err != nil || !isDue && measured.equal(previous.facts) {
		return err
	}
	signed, err := sign(m.replica.Trust.Device(), report{max(previous.Number+1, r.AsOf.UnixMilli()), r.AsOf, commit, measured})
	if err != nil {
		return err
	}
	_, err = m.keep(ctx, signed)
	m.sendReports(everybody, []*signedReport{signed})
	return err
}

// equal compares facts as they are sent, which disregards empty maps and how a time is represented.
func (f facts) equal(other facts) bool {
	mine, _ := json.Marshal(f)
	theirs, _ := json.Marshal(other)
	return bytes.Equal(mine, theirs)
}

// countMissing counts the files that are not on this disk. If isThorough, it also counts those whose content does not match their hash.
func (m *Monitor) countMissing(files []record.Hash, isThorough bool) (missing int) {
	blobs := m.replica.Store.Blobs()
	for _, hash := range files {
		isPresent := blobs.Has(hash)
		if isPresent && isThorough {
			file, err := blobs.Open(hash)
			isPresent = err == nil && file.Close() == nil
		}
		if !isPresent {
			blobs.NoteMissing(hash)
			missing++
		}
	}
	return missing
}

// pagingRecords returns the track records of the paging channels, which are the same for all plans.
func pagingRecords(r *site.ReadContext) []pagingservice.TrackRecord {
	return site.Memo(r, func() []pagingservice.TrackRecord { return pagingservice.PagingRecords(r.Cache, r.AsOf) })
}

// lastDeliveries returns when each channel last delivered. The nodes' reports remember deliveries whose incidents are no longer recent.
func lastDeliveries(r *site.ReadContext, reports map[record.ID]*signedReport) map[record.ID]time.Time {
	times := map[record.ID]time.Time{}
	for _, track := range pagingRecords(r) {
		last := track.LastDelivery
		for id, signed := range reports {
			device, remembered := r.Cache.Get(id), signed.content.Deliveries[track.Channel.ID]
			if device != nil && device.Text(identity.FieldRole) == identity.RoleNode && remembered.After(track.Since) {
				last = clock.Later(last, remembered)
			}
		}
		if !last.IsZero() {
			times[track.Channel.ID] = last
		}
	}
	return times
}
