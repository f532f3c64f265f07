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
	// progressGapMax is the longest time without progress that still counts towards the rate. A longer one is a drop of the link.
	progressGapMax = 5 * time.Second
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

// update notes that records out of total have arrived by the time at, and recomputes the import's rate and remaining time. It does so at
// most once per progressInterval, except when the import completes or restarts.
func (m *importMeter) update(at time.Time, records, total uint64) {
	if n := len(m.samples); n > 0 && (total != m.current.Total || records < m.samples[n-1].records) {
		m.samples = nil // another space, or the import restarted
	} else if n > 0 && (records == m.current.Records || at.Sub(m.samples[n-1].at) < progressInterval && records < total) {
		return
	} else if n > 0 && at.Sub(m.samples[n-1].at) > progressGapMax {
		m.samples = nil
	}
	m.samples = append(m.samples, importSample{at, records})
	m.samples = m.samples[max(0, len(m.samples)-progressSamples):]
	m.current = ImportProgress{Records: records, Total: total}
	first := m.samples[0]
	took := at.Sub(first.at).Seconds()
	if took <= 0 || records == first.records {
		return
	}
	m.current.PerSecond = float64(records-first.records) / took
	m.current.Left = time.Duration(float64(total-records) / m.current.PerSecond * float64(time.Second)).Round(time.Second)
}
