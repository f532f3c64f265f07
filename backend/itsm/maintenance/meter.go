package maintenance

import "time"

// PlausibleIntervals is the number of meter intervals that may pass between two readings without a question.
const PlausibleIntervals = 2

// correctionPeriod is how long after an inspection a reading that cannot follow from it is taken for its correction.
const correctionPeriod = 7 * 24 * time.Hour

// MeterReading is a reading with its time.
type MeterReading struct {
	Value int64
	At    time.Time
}

// CorrectedMeter returns what the meter showed at an inspection. later holds the readings that were entered on the asset since, oldest
// first, and previous the one before the inspection, if any. A reading that cannot follow from the inspection's corrects it if it comes
// soon, or if it fits the previous one, which the inspection's does not. Otherwise the meter was replaced, or the service is overdue.
func CorrectedMeter(previous *int64, inspected MeterReading, later []MeterReading, interval int64) int64 {
	follows := func(from, to int64) bool { return from-interval/100 <= to && to <= from+PlausibleIntervals*interval }
	corrected, last := inspected.Value, inspected.Value
	for i, reading := range later {
		isOutlier := i == 0 && previous != nil && !follows(*previous, inspected.Value) && follows(*previous, reading.Value)
		wasPlausible := previous != nil && corrected == inspected.Value && follows(*previous, inspected.Value)
		if !follows(last, reading.Value) && (isOutlier || !wasPlausible && reading.At.Sub(inspected.At) <= correctionPeriod) {
			corrected = reading.Value
		}
		last = reading.Value
	}
	return corrected
}
