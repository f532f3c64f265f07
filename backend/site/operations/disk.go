package operations

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
)

// diskStatusOf returns what users are told about a full disk, or nil if saving works.
func diskStatusOf(disk store.DiskStatus) *site.DiskStatus {
	if !disk.Full {
		return nil
	}
	if disk.NeededBytes == 0 {
		return &site.DiskStatus{Sentence: i18n.T(
			"api.diskResuming", "Holdfast is read-only because the disk was full. It is trying to resume saving and syncing automatically.",
		)}
	}
	// Rounding up to 10 MB makes the amount enough, and keeps the sentence from changing with every file that is written.
	const megabyte, step = 1_000_000, 10
	megabytes := int((disk.NeededBytes + step*megabyte - 1) / (step * megabyte) * step)
	return &site.DiskStatus{
		NeededBytes: int64(disk.NeededBytes),
		Sentence: i18n.T(
			"api.diskFull",
			"The disk is full, so Holdfast is read-only and receives nothing from other devices. Free {{.megabytes}} MB; saving and syncing then resume automatically.",
			"megabytes", megabytes,
		),
	}
}

// diskCheck returns the health check of the free disk space. It fails if the disk is full, or so nearly full that nothing is received from
// other devices.
func diskCheck(health *store.Health) site.Check {
	if full := diskStatusOf(health.Disk); full != nil {
		return site.Check{Name: checkDisk, Sentence: full.Sentence}
	}
	if health.DiskFull {
		return site.Check{Name: checkDisk, Sentence: i18n.T(
			"api.checkDiskNearlyFull",
			"The disk is nearly full. Edits are still saved, but nothing is received from other devices. Free some space.",
		)}
	}
	return site.Check{Name: checkDisk, OK: true, Sentence: i18n.T("api.checkDiskSpace", "There is free space on the disk.")}
}
