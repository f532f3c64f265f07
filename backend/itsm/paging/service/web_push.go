package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/paging/outbound"
)

// PushAccess returns the settings of browser access if they allow Web Push, and otherwise nil.
func PushAccess(records *desk.RecordCache) *record.State {
	settings := accessservice.ActiveBrowserAccess(records)
	if access.AllowsPhones(settings) && settings.Shown(access.FieldPhonePush).AsFlag() {
		return settings
	}
	return nil
}

// SubscribedPhones returns those of a person's active phones that have a push subscription.
func SubscribedPhones(records *desk.RecordCache, person record.ID, now time.Time) []*record.State {
	return slices.DeleteFunc(accessservice.ActivePhones(records, person, now), func(phone *record.State) bool {
		return access.PushSubscriptionOf(phone).Endpoint == ""
	})
}

// PushSenders returns the devices that push a page if the leader is missing or fails, in order of precedence. They are the nodes, which
// alone have the key. A single node has nobody to take turns with, so the result is then empty.
func PushSenders(records *desk.RecordCache) []*record.State {
	nodes := records.Find(identity.Device, map[string][]string{identity.FieldRole: {identity.RoleNode}})
	nodes = slices.DeleteFunc(nodes, func(node *record.State) bool { return !CanSend(records.Desk(), node) })
	if len(nodes) < 2 {
		return nil
	}
	return nodes
}

// PushMessageOf returns the payload for a page. It has no content of a restricted incident even if the settings in access allow such
// records on phones, because a notification shows on the lock screen.
func PushMessageOf(page *outbound.Candidate, incident, settings *record.State) channel.PushMessage {
	pushed := &channel.PushedPage{ID: page.Alert.String(), Incident: incident.ID.String(), At: page.Due}
	if incident.RestrictedTo() == (record.ID{}) {
		pushed.Description = markdown.PlainText(incident.Text(trait.FieldDescription))
	} else {
		pushed.IsWithheld = !settings.Shown(access.FieldPhoneRestricted).AsFlag()
	}
	return channel.PushMessage{Title: page.Title, Text: page.Text, Page: pushed}
}

// SavePushSubscription replaces a phone's subscription by a system edit, which only a node may make. The leader discards the edit if the
// subscription has changed since phone was read, so the expiry of an old subscription never removes a new one.
func SavePushSubscription(ctx context.Context, d *desk.Desk, phone *record.State, s access.PushSubscription) error {
	if access.PushSubscriptionOf(phone) == s {
		return nil
	}
	_, err := d.Store().Append(ctx, desk.SystemDraft(phone.Space, desk.ActionUpsert, []record.Mutation{
		phone.SetMutation(access.FieldPushSubscription, s.Encode()),
	}))
	return err
}
