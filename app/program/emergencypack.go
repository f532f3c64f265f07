package program

import (
	"context"
	"path/filepath"
	"time"

	"holdfast/app/pack"
)

// packTick is short enough for a stick that is plugged in over a coffee, and lets a start catch up with its peers first.
const packTick = 5 * time.Minute

func (s *site) packKeeper() *pack.Keeper {
	return &pack.Keeper{
		File: filepath.Join(s.program.config.Data, "emergency-pack.json"), Now: s.program.config.Wall,
		Make: func(ctx context.Context, kept pack.Kept) (pack.Files, error) {
			s.feed.catchUp(ctx)
			if ctx.Err() != nil {
				return pack.Files{}, ctx.Err()
			}
			return s.services.EmergencyPack(ctx, kept)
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
