package syncer

import "time"

// ImportProgress is the progress of the snapshots that this device is importing.
type ImportProgress struct {
	Records, Total uint64
	PerSecond      float64       // over the last seconds; zero if not known yet
	Left           time.Duration // estimated time remaining; zero if unknown or complete
}

const (
	// progressInterval is how often the numbers change. Users could not read them if they changed faster.
	progressInterval = 500 * time.Millisecond
	// progressSamples is the number of samples over which the rate is computed.
	progressSamples = 20
)

// importMeter computes ImportProgress from samples of the last seconds.
type importMeter struct {
	samples []importSample
	current ImportProgress
}

type importSample struct {
	at      time.Time
	records uint64
}

// update adds a sample: records out of total have arrived. The progress changes at most once per progressInterval.
func (a *importMeter) update(at time.Time, records, total uint64) {
	if n := len(a.samples); n > 0 && (total != a.current.Total || records < a.samples[n-1].records) {
		a.samples = nil // another space, or the import restarted
	} else if n > 0 && (records == a.current.Records || at.Sub(a.samples[n-1].at) < progressInterval && records < total) {
		return
	}
	a.samples = append(a.samples, importSample{at, records})
	a.samples = a.samples[max(0, len(a.samples)-progressSamples):]
	a.current = ImportProgress{Records: records, Total: total}
	first := a.samples[0]
	took := at.Sub(first.at).Seconds()
	if took <= 0 || records == first.records {
		return
	}
	a.current.PerSecond = float64(records-first.records) / took
	a.current.Left = time.Duration(float64(total-records) / a.current.PerSecond * float64(time.Second)).Round(time.Second)
}
