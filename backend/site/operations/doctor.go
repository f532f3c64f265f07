package operations

import (
	"cmp"
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
)

// DoctorReport holds the results of a full check of this device.
type DoctorReport struct {
	Checks []site.Check `json:"checks"`
}

// RunDoctor reads and verifies all stored data and the configuration repository, and returns the findings, lost attachments and
// device checks. Damage to the configuration repository is repaired on the way.
func RunDoctor(ctx context.Context, r *Monitor) (DoctorReport, error) {
	findings, err := r.Store.Verify(ctx)
	if err != nil {
		return DoctorReport{}, err
	}
	lost, err := lostAttachments(r)
	if err != nil {
		return DoctorReport{}, err
	}
	findings = append(findings, lost...)
	report := DoctorReport{Checks: []site.Check{dataIntegrityCheck(len(findings))}}
	for _, finding := range findings {
		report.Checks = append(report.Checks, site.Check{Name: "damage", Sentence: finding.What})
	}
	health := r.Store.Health()
	health.TablesDamaged = false // the findings already report it
	report.Checks = append(report.Checks, DeviceChecks(&health)...)
	configuration, err := r.VerifyConfig(ctx)
	report.Checks = append(report.Checks, configuration...)
	return report, err
}

// dataIntegrityCheck returns the summary check of a full data verification, which fails if there were any findings.
func dataIntegrityCheck(findings int) site.Check {
	if findings > 0 {
		return site.Check{
			Name:     "data",
			Count:    findings,
			Sentence: i18n.T("api.checkDataDamaged", "Damaged parts of the stored data: {{.parts}}.", "parts", findings),
		}
	}
	return site.Check{Name: "data", OK: true, Sentence: i18n.T("api.checkDataIntact", "All stored data was read and is intact.")}
}

// lostAttachments returns a finding for each corrupt attachment that was quarantined and that no device has replaced.
func lostAttachments(v *Monitor) ([]store.Finding, error) {
	damaged, err := v.Store.Blobs().ListDamaged()
	findings := make([]store.Finding, 0, len(damaged))
	for _, blob := range damaged {
		findings = append(findings, store.Finding{What: lostAttachmentMessage(v, blob.BlobRef, blob.Path)})
	}
	return findings, err
}

// lostAttachmentMessage names a lost file and its record, as far as they can still be read. path is that of its damaged copy.
func lostAttachmentMessage(v *Monitor, blob store.BlobRef, path string) i18n.Text {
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
