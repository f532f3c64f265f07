package asset

import (
	"time"

	"holdfast/backend/engine/record"
)

// MeterOf returns an asset's newest meter reading and its time: the one that was entered, or the page count that an inventory reported.
func MeterOf(state *record.State) (reading int64, at time.Time) {
	if entered := state.Shown(FieldMeter); len(entered) > 0 {
		reading, at = entered.AsInteger(), state.Origin(FieldMeter).When().Time()
	}
	for _, half := range newestHalves[Readings](state.Texts(FieldReadings)) {
		pages, isReported := half.Data.Counters[CounterTotal]
		if seen := half.Data.ObservedAt(SectionCounters); isReported && (seen.After(at) || seen.Equal(at) && pages > reading) {
			reading, at = pages, seen
		}
	}
	return reading, at
}
