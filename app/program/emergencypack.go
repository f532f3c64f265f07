package program

import (
	"context"
	"path/filepath"
	"time"

	"holdfast/app/emergencypack"
	continuityapi "holdfast/backend/itsm/continuity/httpapi"
)

// packTick is short enough for a stick that is plugged in over a coffee, and lets a start catch up with its peers first.
const packTick = 5 * time.Minute

func (s *site) packKeeper() *emergencypack.Keeper {
	return &emergencypack.Keeper{
		File: filepath.Join(s.program.config.Data, "emergency-pack.json"), Now: s.program.config.Wall,
		Make: func(ctx context.Context, kept emergencypack.Kept) (emergencypack.Files, error) {
			s.feed.catchUp(ctx)
			if ctx.Err() != nil {
				return emergencypack.Files{}, ctx.Err()
			}
			return continuityapi.EmergencyPack(ctx, s.services, kept)
		},
	}
}

func (s *site) keepPack(life context.Context) {
	for {
		select {
		case <-life.Done():
			return
		case <-time.After(packTick):
			s.services.Pack.Renew(life)
		}
	}
}
