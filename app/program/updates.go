package program

import (
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/update/selfupdate"
	updateservice "holdfast/backend/itsm/update/service"
)

// Installer returns what installs software updates on this device.
func (p *Program) Installer() *selfupdate.Installer { return p.installer }

// reportVersion records this desktop's version for the next bundle. Nodes record the versions only of devices that connect to them.
func (s *activeSite) reportVersion(ctx context.Context) {
	p := s.program
	if err := updateservice.ReportVersion(ctx, s.desk, p.folder.Device.ID(), p.installer.Version); err != nil {
		p.config.Log.Warn("this device's version could not be recorded", "error", err)
	}
}

// isPackageObsoleteOn reports whether a file is an update package that a device no longer needs.
func (s *activeSite) isPackageObsoleteOn(device record.DeviceID, file record.Hash) bool {
	return updateservice.IsPackageObsoleteOn(s.desk, device, file)
}
