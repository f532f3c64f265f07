package cluster

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

// RequestRetry asks a node, on a person's behalf, to run a failed job again. The request is lost if the node cannot be reached now.
func (s *Service) RequestRetry(person, node record.ID, job string) {
	s.syncer.Broadcast(session.Ephemeral{
		Space: record.Organisation, Record: node, Device: s.device.ID(), Number: s.presence.number.Add(1), Person: person, RetryJob: job,
	})
}

// SubscribeToRetries sets the function that receives the jobs that this node is asked to retry. It must not block.
func (s *Service) SubscribeToRetries(receive func(job string)) { s.onRetry.Store(&receive) }

func (s *Service) receiveRetry(message session.Ephemeral) {
	isForThisNode := s.node != nil && message.Record == identity.DeviceRecord(s.device.ID())
	if subscriber := s.onRetry.Load(); subscriber != nil && isForThisNode && s.isFromOperator(message) {
		(*subscriber)(message.RetryJob)
	}
}

// isFromOperator reports whether, by committed data, a message comes from a node or from a device of a person who may manage the cluster.
func (s *Service) isFromOperator(message session.Ephemeral) bool {
	records := s.replica.Desk.CommittedRecords()
	sender, person := records.Get(identity.DeviceRecord(message.Device)), records.Get(message.Person)
	if sender != nil && sender.Text(identity.FieldRole) == identity.RoleNode {
		return true
	}
	if sender == nil || person == nil || !identity.IsActive(person) || !slices.Contains(identity.PeopleOf(sender), person.ID) {
		return false
	}
	roles, err := desk.RolesOf(records.Reader(), person.ID)
	return err == nil && s.replica.Desk.Rulebook().Policy.May(roles, policy.ClusterManage).Allowed
}
