package service

import (
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/paging/channel"
)

// TrackRecord is what the RecentlyEdited incidents and the test messages show about a channel.
type TrackRecord struct {
	Channel channel.Config
	// Since is when the connection settings or the secret last changed, or a test message last failed. Earlier deliveries prove nothing.
	Since time.Time
	// LastDelivery is when the provider last confirmed a delivery or, if it reports none, accepted a message. It is zero if none counts.
	LastDelivery time.Time
	Failure      i18n.Text // describes a failure that no later message has cleared
	FailedAt     time.Time
	IsTest       bool // the failure is that of a test message

	HasSent bool // the provider has at least accepted a message that counts
}

// carriesPages reports whether people can be paged through a channel. A chat needs acknowledgement links for that.
func carriesPages(c channel.Config) bool { return !c.Type.IsChat() || c.AckURL != "" }

// PagingRecords returns the track record of each active channel that carries pages.
func PagingRecords(records *desk.RecordCache, now time.Time) []TrackRecord {
	return slices.DeleteFunc(TrackRecords(records, now), func(track TrackRecord) bool { return !carriesPages(track.Channel) })
}

// TrackRecords returns the track record of each active channel.
func TrackRecords(records *desk.RecordCache, now time.Time) (all []TrackRecord) {
	active := channel.Active(records.Find(channel.Kind, nil))
	if len(active) == 0 {
		return nil
	}
	deliveries, failures := recentDeliveries(records, active, time.Time{}), standingFailures(records, now)
	for _, c := range active {
		track := TrackRecord{Channel: c, Since: configuredAt(records, records.Get(c.ID))}
		for _, d := range deliveries {
			switch {
			case d.Channel != c.ID || d.At.Before(track.Since):
			case d.isFailedTest():
				track = TrackRecord{Channel: c, Since: d.At}
			case d.hasArrived:
				track.LastDelivery, track.HasSent = d.At, true
			case !d.isFailure():
				track.HasSent = true
			}
		}
		if failure, hasFailed := failures[c.ID]; hasFailed {
			track.Failure, track.FailedAt, track.IsTest = failure.describe(records), failure.At, failure.isTest
		}
		all = append(all, track)
	}
	return all
}

// configuredAt returns when a channel's connection settings or its secret were last changed.
func configuredAt(records *desk.RecordCache, state *record.State) (last time.Time) {
	for _, field := range channel.ConnectionFields() {
		last = clock.Later(last, state.Origin(field).At.Time())
	}
	if secret := records.Get(connection.SecretID(state.ID)); secret != nil {
		last = clock.Later(last, connectionservice.SecretOrigin(records, secret).At.Time())
	}
	return last
}
