package cluster

import "holdfast/app/api"

// checkDamagedAttachments is the name of the check that damagedAttachments gives.
const checkDamagedAttachments = "damaged_attachments"

// damagedAttachments reports attachments that failed their check and that no other device has replaced yet.
func (s *Replica) damagedAttachments() []api.Check {
	count, err := s.Store.Blobs().Damaged()
	if err != nil {
		s.log.Warn("damaged attachments could not be counted", "error", err)
	}
	if count == 0 {
		return nil
	}
	return []api.Check{{
		Name: checkDamagedAttachments,
		Sentence: "Some attachments are damaged on this device and are left out of its backups. They are downloaded again as soon as a device " +
			"that has them is connected. Have the disk checked.",
	}}
}
