package cluster

import (
	"context"
	"maps"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/sync/enrol"
)

// inactiveOverlay is the desk's store with this device's person shown as inactive once a node has said so. An inactive person's desktop
// receives no commits, so its own copy of the person may never show the deactivation.
type inactiveOverlay struct {
	desk.Store
	replica *Replica
}

// View returns a record with its tentative edits. Once a node has reported this device's person as inactive, it returns a copy of that
// person with the active flag cleared.
func (o inactiveOverlay) View(id record.ID) (*record.State, error) {
	state, err := o.Store.View(id)
	if state == nil || state.Kind != identity.Person || !o.replica.isReportedInactive() || id != o.replica.Actor().Person {
		return state, err
	}
	inactive := *state
	inactive.Fields = maps.Clone(state.Fields)
	inactive.Fields[identity.FieldActive] = record.Field{Rule: record.RuleRegister, Values: []record.Held{{Value: record.Flag(false)}}}
	return &inactive, err
}

// isReportedInactive reports whether a node has told this desktop that its person is inactive.
func (r *Replica) isReportedInactive() bool {
	reported := r.inactive.Load()
	return reported != nil && (*reported)() && r.Trust.Identity().Role != enrol.Node
}

// Maintainer is the author of the edits that a device makes on its own. A node whose person is inactive makes them as the system.
func (r *Replica) Maintainer() desk.Actor {
	actor := r.Actor()
	if r.Trust.Identity().Role == enrol.Node && r.Desk.IsInactive(actor.Person) {
		actor.Person = record.ID{}
	}
	return actor
}

// operator returns the actor who manages invites, devices, nodes and backups on this device: the request's principal, or else the
// device's person. A server whose person is inactive is managed like a node that belongs to nobody. On a desktop, even one that is a node,
// the inactive person remains the operator and has no rights.
func (r *Replica) operator(ctx context.Context) desk.Actor {
	if principal, named := site.PrincipalFrom(ctx); named && principal.Person != r.Actor().Person {
		return site.ActorFrom(ctx, r.Actor())
	}
	if r.server {
		return r.Maintainer()
	}
	return r.Actor()
}

// isSharedWithActivePerson reports whether somebody besides the owner may still sign in on this device.
func (r *Replica) isSharedWithActivePerson() bool {
	device, err := r.Store.View(identity.DeviceRecord(r.device.ID()))
	return err == nil && device != nil &&
		slices.ContainsFunc(device.Refs(identity.FieldPeople), func(person record.ID) bool { return !r.Desk.IsInactive(person) })
}

// reportInactive updates view if this device's person is inactive: a node gets a notice, and a desktop is marked as no longer syncing.
// A revoked device's status stays as it is, and so does that of a computer that is shared with an active person.
func (s *Service) reportInactive(view *site.SyncStatus) {
	switch {
	case view.Revoked || !s.replica.Desk.IsInactive(s.replica.Actor().Person):
	case s.replica.isSharedWithActivePerson() && !s.replica.isReportedInactive():
	case s.replica.IsNode():
		view.Notices = append(view.Notices, site.Check{
			Name: string(desk.PersonInactive),
			Sentence: i18n.T(
				"cluster.inactiveOnNode",
				"The user of this device is inactive and cannot edit records. The device continues to serve the site as a sync node.",
			),
		})
	default:
		view.Inactive = true
		view.Sentence = i18n.T(
			"cluster.inactive",
			"Your account is inactive, so this device no longer syncs. Work that is not synced yet is held for review. Contact an administrator.",
		)
	}
}
