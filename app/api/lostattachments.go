package api

import (
	"cmp"
	"fmt"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/store"
)

// lostAttachments returns a finding for each corrupt attachment that was quarantined and that no device has replaced.
func lostAttachments(v *Services) ([]store.Finding, error) {
	damaged, err := v.Store.Blobs().ListDamaged()
	findings := make([]store.Finding, 0, len(damaged))
	for _, blob := range damaged {
		findings = append(findings, store.Finding{What: fmt.Sprintf(
			"%s is missing. Its damaged copy is %s. Connect a device that has the file, or attach it again.",
			attachmentLabel(v, blob.BlobRef), blob.Path,
		)})
	}
	return findings, err
}

// attachmentLabel names a file and its record, as far as they can still be read.
func attachmentLabel(v *Services, blob store.BlobRef) string {
	if state, err := v.Store.View(blob.Record); err == nil && state != nil {
		for _, file := range attachment.Of(state) {
			if file.Blob == blob.Hash {
				ref := v.Ref(state.ID)
				return fmt.Sprintf("The attachment %q of %s", file.Name, cmp.Or(ref.Number, ref.Title, ref.ID))
			}
		}
	}
	return "An attachment"
}
