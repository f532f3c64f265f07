package site

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/store"
)

// DiskStatus explains why this device is read-only.
type DiskStatus struct {
	NeededBytes int64     `json:"neededBytes" doc:"how much space must be freed; 0 if there is room and the device is about to resume"`
	Sentence    i18n.Text `json:"sentence"`
}

// DiskStatusOf returns what users are told about a full disk, or nil if saving works.
func DiskStatusOf(disk store.DiskStatus) *DiskStatus {
	if !disk.Full {
		return nil
	}
	if disk.NeededBytes == 0 {
		return &DiskStatus{Sentence: i18n.T(
			"api.diskResuming", "Holdfast is read-only because the disk was full. It is trying to resume saving and syncing automatically.",
		)}
	}
	// Rounding up to 10 MB makes the amount enough, and keeps the sentence from changing with every file that is written.
	const megabyte, step = 1_000_000, 10
	megabytes := int((disk.NeededBytes + step*megabyte - 1) / (step * megabyte) * step)
	return &DiskStatus{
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
func diskCheck(health *store.Health) Check {
	if full := DiskStatusOf(health.Disk); full != nil {
		return Check{Name: checkDisk, Sentence: full.Sentence}
	}
	if health.DiskFull {
		return Check{Name: checkDisk, Sentence: i18n.T(
			"api.checkDiskNearlyFull",
			"The disk is nearly full. Edits are still saved, but nothing is received from other devices. Free some space.",
		)}
	}
	return Check{Name: checkDisk, OK: true, Sentence: i18n.T("api.checkDiskSpace", "There is free space on the disk.")}
}
