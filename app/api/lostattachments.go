package api

import (
	"cmp"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
)

// lostAttachments returns a finding for each corrupt attachment that was quarantined and that no device has replaced.
func lostAttachments(v *site.Services) ([]store.Finding, error) {
	damaged, err := v.Store.Blobs().ListDamaged()
	findings := make([]store.Finding, 0, len(damaged))
	for _, blob := range damaged {
		findings = append(findings, store.Finding{What: lostAttachmentMessage(v, blob.BlobRef, blob.Path)})
	}
	return findings, err
}

// lostAttachmentMessage names a lost file and its record, as far as they can still be read. path is that of its damaged copy.
func lostAttachmentMessage(v *site.Services, blob store.BlobRef, path string) i18n.Text {
	if state, err := v.Store.View(blob.Record); err == nil && state != nil {
		for _, file := range attachment.Of(state) {
			if file.Blob == blob.Hash {
				ref := v.Ref(state.ID)
				return i18n.T("api.lostAttachment",
					"The attachment “{{.name}}” of {{.record}} is missing. Its damaged copy is {{.path}}. Connect a device that has the file, or attach it again.",
					"name", file.Name, "record", cmp.Or(ref.Number, ref.Title, ref.ID), "path", path,
				)
			}
		}
	}
	return i18n.T(
		"api.lostUnknownAttachment",
		"An attachment is missing. Its damaged copy is {{.path}}. Connect a device that has the file, or attach it again.", "path", path,
	)
}
