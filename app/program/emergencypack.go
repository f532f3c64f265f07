package program

import (
	"context"
	"path/filepath"

	"holdfast/app/emergencypack"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
)

// newPackKeeper returns the keeper of this device's emergency pack.
func (s *site) newPackKeeper() *emergencypack.Writer {
	return &emergencypack.Writer{
		File: filepath.Join(s.program.config.Data, "emergency-pack.json"), Now: s.program.config.Wall,
		Render: func(ctx context.Context, saved emergencypack.State) (emergencypack.Files, error) {
			s.feed.CatchUp(ctx)
			if ctx.Err() != nil {
				return emergencypack.Files{}, ctx.Err()
			}
			return continuityapi.EmergencyPack(ctx, s.services, saved)
		},
	}
}
