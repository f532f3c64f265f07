package service

import (
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/itsm/integration/channel"
	"holdfast/backend/itsm/people/paging"
)

// PagingRecord is the track record of a channel that carries pages.
type PagingRecord struct {
	Channel channel.Config
	// LastDelivery is when the provider last confirmed a delivery or, if it reports none, accepted a message. It may be zero.
	LastDelivery time.Time
	Failure      i18n.Text // describes a failure that no later message has cleared
}

// carriesPages reports whether people can be paged through a channel. A chat needs acknowledgement links for that.
func carriesPages(c channel.Config) bool { return !c.Type.IsChat() || c.AckURL != "" }

// PagingRecords returns what the RecentlyEdited incidents and the test messages show about each active channel that carries pages.
func PagingRecords(records *desk.RecordCache, now time.Time) (all []PagingRecord) {
	active := slices.DeleteFunc(channel.Active(records.Find(channel.Kind, nil)), func(c channel.Config) bool { return !carriesPages(c) })
	if len(active) == 0 {
		return nil
	}
	deliveries, failures := recentDeliveries(records, active, time.Time{}), standingFailures(records, now)
	for _, c := range active {
		track := PagingRecord{Channel: c}
		for _, d := range deliveries {
			if d.Channel == c.ID && (d.Event == paging.Delivered || d.Event == paging.Sent && !c.Type.ReportsDelivery()) {
				track.LastDelivery = d.At
			}
		}
		if failure, hasFailed := failures[c.ID]; hasFailed {
			track.Failure = failure.describe(records)
		}
		all = append(all, track)
	}
	return all
}
