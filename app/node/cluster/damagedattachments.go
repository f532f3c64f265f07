package cluster

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// checkDamagedAttachments names the health check for damaged attachments.
const checkDamagedAttachments = "damaged_attachments"

// damagedAttachmentChecks reports attachments that failed their check and that no other device has replaced yet.
func (r *Replica) damagedAttachmentChecks() []site.Check {
	count, err := r.Store.Blobs().Damaged()
	if err != nil {
		r.log.Warn("damaged attachments could not be counted", "error", err)
	}
	if count == 0 {
		return nil
	}
	return []site.Check{{
		Name: checkDamagedAttachments,
		Sentence: i18n.T(
			"cluster.damagedAttachments",
			"Some attachments are damaged on this device and are left out of its backups. They are downloaded again as soon as a device that has them is connected. Have the disk checked.",
		),
	}}
}
