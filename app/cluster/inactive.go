package cluster

import (
	"maps"

	"holdfast/app/api"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

// reportedInactive is the desk's store with this device's person shown as inactive once a node has said so. An inactive person's desktop
// receives no commits, so its own copy of the person may never show the deactivation.
type reportedInactive struct {
	desk.Store
	replica *Replica
}

// View implements desk.Store.
func (r reportedInactive) View(id record.ID) (*record.State, error) {
	state, err := r.Store.View(id)
	if state == nil || state.Kind != identity.Person || !r.replica.toldInactive() || id != r.replica.Actor().Person {
		return state, err
	}
	inactive := *state
	inactive.Fields = maps.Clone(state.Fields)
	inactive.Fields[identity.FieldActive] = record.Field{Rule: record.RuleRegister, Values: []record.Held{{Value: record.Flag(false)}}}
	return &inactive, err
}

func (s *Replica) toldInactive() bool {
	told := s.inactive.Load()
	return told != nil && (*told)() && s.Trust.Identity().Role != enrol.Node
}

// Maintainer is the author of the edits that a device makes on its own. A node whose person is inactive makes them as the system.
func (s *Replica) Maintainer() desk.Actor {
	actor := s.Actor()
	if s.Trust.Identity().Role == enrol.Node && s.Desk.IsInactive(actor.Person) {
		actor.Person = record.ID{}
	}
	return actor
}

// operator is who manages invites, devices, nodes and backups on this device. A server whose person is inactive is managed like a node
// that belongs to nobody. On a desktop, even one that is a node, the inactive person remains the operator and has no rights.
func (s *Replica) operator() desk.Actor {
	if s.server {
		return s.Maintainer()
	}
	return s.Actor()
}

// reportInactive adds to the sync status that this device's person is inactive.
func (sh *Service) reportInactive(view *api.SyncStatus) {
	switch {
	case view.ShutOut || !sh.replica.Desk.IsInactive(sh.replica.Actor().Person):
	case sh.replica.IsNode():
		view.Notices = append(view.Notices, api.Check{
			Name:     string(desk.PersonInactive),
			Sentence: "The person of this device is inactive and cannot change records. The device continues to serve the site as a sync node.",
		})
	default:
		view.Inactive = true
		view.Sentence = "Your account is inactive, so this device no longer syncs. Unsynced work goes to review. Ask an administrator."
	}
}
