package cluster

import (
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
)

// Admin offers the administrator's operations on a running Service: invites, devices, nodes, backups and cluster health.
// It implements api.Sync.
type Admin struct{ *Service }

// mayManage checks that the person of this device may change how the cluster is made up.
func (sh Admin) mayManage(op string) error {
	may, err := sh.manages()
	if err == nil && !may {
		err = fault.New(fault.Forbidden, op, "Your roles do not allow you to look after nodes, devices and backups. Ask an administrator.")
	}
	return err
}

// manages reports whether the person of this device may change how the cluster is made up. Nobody in particular works on a node, and may.
func (sh Admin) manages() (bool, error) {
	person := sh.replica.operator().Person
	if person == (record.ID{}) {
		return true, nil
	}
	may, err := sh.replica.Desk.May(person, []string{policy.ClusterManage})
	return may[policy.ClusterManage], err
}
