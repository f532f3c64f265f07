package program

import (
	"context"
	"path/filepath"

	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/site/emergencypack"
)

// emergencyPackFile holds the settings of the emergency pack.
const emergencyPackFile = "emergency-pack.json"

// newPackWriter returns the writer of this device's emergency pack. It lets the lists catch up with the store before it renders the
// pack.
func (s *activeSite) newPackWriter() *emergencypack.Writer {
	return &emergencypack.Writer{
		File: filepath.Join(s.program.config.Data, emergencyPackFile), Now: s.program.config.Wall,
		Render: func(ctx context.Context, saved emergencypack.State) (emergencypack.Files, error) {
			s.feed.CatchUp(ctx)
			if ctx.Err() != nil {
				return emergencypack.Files{}, ctx.Err()
			}
			return continuityservice.EmergencyPack(ctx, s.services, saved)
		},
	}
}
