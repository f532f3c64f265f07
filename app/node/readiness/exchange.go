package readiness

import (
	"context"
	"encoding/json"

	"holdfast/app/node/cluster"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/engine/record"
)

// everybody addresses all connected peers.
var everybody record.DeviceID

// message is what two connected devices tell each other. A session begins with a greeting from each, which the other answers with the
// reports that are newer.
type message struct {
	IsGreeting bool                `json:"greeting,omitempty"`
	Has        map[record.ID]int64 `json:"has,omitempty"` // in a greeting: the number of each report that the sender has
	Reports    []*signedReport     `json:"reports,omitempty"`
	// MissedCheck tells a device that it has not answered the latest check.
	MissedCheck bool `json:"missedCheck,omitempty"`
}

// Exchange exchanges reports with the connected devices, until ctx ends.
func (m *Monitor) Exchange(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case event := <-m.cluster.ReadinessEvents():
			var received message
			switch {
			case event.IsNewSession:
				m.greet(event.From)
			case event.IsCheck:
				m.beginCheck()
			case json.Unmarshal([]byte(event.Message), &received) == nil:
				m.receive(ctx, event.From, &received)
			}
		}
	}
}

// greet asks for the reports that this device lacks.
func (m *Monitor) greet(peer record.DeviceID) {
	reports, _ := m.latest()
	m.send(peer, message{IsGreeting: true, Has: numbersOf(reports)})
}

func numbersOf(reports map[record.ID]*signedReport) map[record.ID]int64 {
	numbers := map[record.ID]int64{}
	for device, signed := range reports {
		numbers[device] = signed.content.Number
	}
	return numbers
}

// beginCheck notes that all devices were asked for a new report, and answers.
func (m *Monitor) beginCheck() {
	m.mu.Lock()
	m.check = check{m.services.Now().Round(0), numbersOf(m.reports)}
	m.mu.Unlock()
	m.answerCheck()
}

func (m *Monitor) answerCheck() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.isAsked = true
	wakeup.Signal(m.wake)
}

// receive handles a peer's message. A node passes new reports on, because desktops do not connect to each other while it is reachable.
func (m *Monitor) receive(ctx context.Context, from record.DeviceID, received *message) {
	if received.IsGreeting {
		m.answerGreeting(from, received.Has)
	}
	if received.MissedCheck {
		m.answerCheck()
	}
	var news []*signedReport
	for _, signed := range received.Reports {
		if signed == nil || m.replica.IsExcluded(record.DeviceID(signed.Device)) {
			continue
		}
		key := m.replica.Roster.KeyOf(record.DeviceID(signed.Device))
		if key == nil {
			m.lackedKey.Store(true)
		}
		if !signed.open(key) {
			continue
		}
		// A report that cannot be stored is asked for again after a restart, and a full disk has its own health check.
		if isNew, _ := m.keep(ctx, signed); isNew {
			news = append(news, signed)
			wakeup.Signal(m.wake)
		}
	}
	if m.replica.IsNode() {
		m.sendReports(everybody, news)
	}
}

// answerGreeting sends a peer the reports that it lacks.
func (m *Monitor) answerGreeting(peer record.DeviceID, has map[record.ID]int64) {
	reports, check := m.latest()
	var newer []*signedReport
	for device, signed := range reports {
		if signed.content.Number > has[device] && !m.replica.IsExcluded(record.DeviceID(device)) {
			newer = append(newer, signed)
		}
	}
	m.sendReports(peer, newer)
	if check.isUnanswered(reports[record.ID(peer)]) {
		m.send(peer, message{MissedCheck: true})
	}
}

// sendReports sends reports in as few messages as their size allows.
func (m *Monitor) sendReports(to record.DeviceID, reports []*signedReport) {
	const envelopeBytes = 256
	for len(reports) > 0 {
		count, size := 1, len(reports[0].Body)+envelopeBytes
		for ; count < len(reports); count++ {
			if size += len(reports[count].Body) + envelopeBytes; size > cluster.ReadinessBytesMax {
				break
			}
		}
		m.send(to, message{Reports: reports[:count]})
		reports = reports[count:]
	}
}

func (m *Monitor) send(to record.DeviceID, sent message) {
	encoded, _ := json.Marshal(sent) // Every body has been encoded or decoded as JSON.
	m.cluster.SendReadiness(to, string(encoded))
}
