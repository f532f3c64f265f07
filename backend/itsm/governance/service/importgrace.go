package service

import (
	"time"

	"holdfast/backend/engine/record"
)

// importGrace is how long the leader leaves an imported record alone, because its evidence or its tasks may be committed after it.
const importGrace = 5 * time.Minute

// wasJustImported reports whether an import restored a value less than importGrace ago.
func wasJustImported(value record.Origin, now time.Time) bool {
	return value.On != 0 && now.Sub(value.At.Time()) < importGrace
}
