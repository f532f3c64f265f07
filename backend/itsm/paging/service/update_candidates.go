package service

import (
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
	"holdfast/backend/itsm/people/notification"
)

// majorUpdate is one update of a major incident.
type majorUpdate struct {
	record.Item
	major, incident *record.State
}

// text returns the text of a major incident update, in Markdown.
func (u *majorUpdate) text() string { return u.Value.AsNamed()[trait.ItemText].AsText() }

// alertID returns the id under which the sending of a major incident update is recorded in the alert log. It is the same on every device.
func (u *majorUpdate) alertID() record.ID {
	return uuid.NewSHA1(u.major.ID, []byte("update "+u.Edit.String()))
}

// isTentative reports whether the update is not committed yet.
func (u *majorUpdate) isTentative(records *desk.RecordCache) bool {
	type key struct{ major record.ID }
	committed := desk.Memoise(records, key{u.major.ID}, func() *record.State {
		state, err := records.Desk().Store().Committed(u.major.ID)
		records.Fail(err)
		return state
	})
	return committed == nil ||
		!slices.ContainsFunc(committed.Fields[major.FieldUpdates].Items, func(item record.Item) bool { return item.ID == u.ID })
}

// updatesOf returns the updates of a major incident that are neither undone nor erased, oldest first. It returns none if this device
// lacks the incident.
func updatesOf(records *desk.RecordCache, state *record.State) (updates []majorUpdate) {
	incident, items := records.Get(state.Ref(major.FieldIncident)), state.Fields[major.FieldUpdates].Items
	retracted := trait.Retracted(items)
	for _, item := range items {
		update := majorUpdate{item, state, incident}
		if _, isRetracted := retracted[item.ID]; !isRetracted && incident != nil && update.text() != "" {
			updates = append(updates, update)
		}
	}
	return updates
}

// recentRecordsMax bounds the major incidents, and the outages, that are examined for recent updates.
const recentRecordsMax = 50

// RecentlyEdited returns the records of a kind that were edited after a time, oldest first. It reads only those, and at most the
// recentRecordsMax latest. Read errors are kept for records.Err.
func RecentlyEdited(records *desk.RecordCache, kind string, since time.Time) []*record.State {
	page, err := records.Desk().Tables().For(kind).List(query.Request{Order: query.OrderChanged, Descending: true, Limit: recentRecordsMax})
	records.Fail(err)
	var ids []record.ID
	for _, row := range page.Rows {
		if row.Changed.Time().After(since) {
			ids = append(ids, row.ID)
		}
	}
	return records.OfKind(kind, ids)
}

// recentUpdates returns the major incident updates that were written within outbound.AgeMax before now, oldest first. It examines only the
// recentRecordsMax most recently edited major incidents.
func recentUpdates(records *desk.RecordCache, now time.Time) (updates []majorUpdate) {
	since := now.Add(-outbound.AgeMax)
	for _, state := range RecentlyEdited(records, major.Kind, since) {
		updates = append(updates, updatesOf(records, state)...)
	}
	updates = slices.DeleteFunc(updates, func(u majorUpdate) bool { return u.When().Time().Before(since) })
	slices.SortStableFunc(updates, func(a, b majorUpdate) int { return a.When().Time().Compare(b.When().Time()) })
	return updates
}

// UpdateChannels returns those of the active channels that carry major incident updates and have a chat room or a default recipient.
func UpdateChannels(active []channel.Config) []channel.Config {
	return slices.DeleteFunc(slices.Clone(active), func(c channel.Config) bool {
		return !c.MajorUpdates || !c.Type.IsChat() && c.To == ""
	})
}

// ChannelsSentThrough returns the channels that have reported each update of a major incident as sent, by the edit that added the update.
// Read errors are kept for records.Err.
func ChannelsSentThrough(records *desk.RecordCache, majorIncident *record.State) map[record.EditID][]record.ID {
	all := map[record.EditID][]record.ID{}
	for _, u := range updatesOf(records, majorIncident) {
		for _, entry := range sentEntries(records, u.incident.ID, u.alertID()) {
			if !slices.Contains(all[u.Edit], entry.Channel) { // two senders that cannot see each other both report it
				all[u.Edit] = append(all[u.Edit], entry.Channel)
			}
		}
	}
	return all
}

// UpdateCandidates returns the recent major incident updates for the active channels that carry them, oldest first. Each goes to a
// channel's chat room or default recipient, under the time at which it was written. A channel gets no update from before it was set to
// carry them, and none of a restricted incident. Read errors are kept for records.Err.
func UpdateCandidates(records *desk.RecordCache, active []channel.Config, now time.Time) (all []outbound.Candidate) {
	carrying := UpdateChannels(active)
	if len(carrying) == 0 {
		return nil
	}
	locale := records.Desk().Locale()
	for _, u := range recentUpdates(records, now) {
		if u.major.RestrictedTo() != (record.ID{}) || u.incident.RestrictedTo() != (record.ID{}) || u.incident.IsPlaceholder() {
			continue
		}
		at := u.When().Time()
		c := outbound.Candidate{
			Alert: u.alertID(), Ticket: u.incident.ID, Due: at, IsTentative: u.isTentative(records), Changed: at, Language: locale.Tag(),
			Title: records.Desk().NumberOf(u.major) + ": " + u.major.Text(trait.FieldTitle),
			Text:  notification.Timestamped(locale, records.ZoneOf(u.major.Space), at, markdown.PlainText(u.text())),
		}
		for _, config := range carrying {
			if state := records.Get(config.ID); state != nil && state.Origin(channel.FieldMajorUpdates).At <= u.At {
				c.Routes = append(c.Routes, outbound.Route{Route: channel.Route{Channel: config.ID}})
			}
		}
		all = append(all, c)
	}
	return all
}
