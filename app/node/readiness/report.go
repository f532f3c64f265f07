package readiness

import (
	"crypto/ed25519"
	"encoding/json"
	"time"

	"holdfast/app/node/cluster"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

const (
	// signaturePrefix keeps a report's signature from being valid for anything else that a device signs.
	signaturePrefix = "holdfast-readiness/1\n"
	// maxReportBytes fits a value of the store's metadata, and has room for 200 plans and 200 other devices.
	maxReportBytes = 60 << 10
)

// report is what one device has measured about itself. Devices of different releases exchange it, so keys are only ever added. Every
// device receives it, so it holds nothing about restricted records.
type report struct {
	Number int64     `json:"number"` // rises with each report, even if the clock is set back
	At     time.Time `json:"at"`
	Commit uint64    `json:"commit"` // of the organisation's space
	facts
}

// facts are the parts of a report whose change is worth a new one.
type facts struct {
	IsServer   bool                    `json:"server,omitempty"`     // nobody works on it in an outage
	Plans      map[record.ID]holding   `json:"plans,omitempty"`      // those in which one of its people responds
	Contacts   map[record.ID]contact   `json:"contacts,omitempty"`   // by the device of another responder, or an emergency sender
	Channels   map[record.ID]uint32    `json:"channels,omitempty"`   // the channelDigest of those that it is a sender of and can decrypt
	Deliveries map[record.ID]time.Time `json:"deliveries,omitempty"` // by channel; only from nodes, which hold the pages of all sites
}

// holding is what a device holds of a plan.
type holding struct {
	digests
	MissingFiles int  `json:"missingFiles,omitempty"`
	IsTentative  bool `json:"tentative,omitempty"` // its copy includes edits that are not committed
}

// contact is the result of the latest probe of another device.
type contact struct {
	Result    cluster.ProbeResult `json:"result"`
	Address   string              `json:"address,omitempty"` // only after a failure
	ReachedAt time.Time           `json:"reachedAt,omitzero"`
}

// signedReport is a report as it is stored and passed on. The signature lets any device relay it, and none alter it.
type signedReport struct {
	Device    record.ID       `json:"device"`
	Body      json.RawMessage `json:"body"`
	Signature []byte          `json:"signature"`

	content report // decoded from Body
}

func sign(device *enrol.Device, content report) (*signedReport, error) {
	body, err := json.Marshal(content)
	signature := device.Sign(append([]byte(signaturePrefix), body...))
	return &signedReport{Device: record.ID(device.ID()), Body: body, Signature: signature, content: content}, err
}

// open decodes the body, and reports whether it is valid and signed with key, which may be nil.
func (s *signedReport) open(key ed25519.PublicKey) bool {
	return len(key) == ed25519.PublicKeySize && len(s.Body) <= maxReportBytes &&
		ed25519.Verify(key, append([]byte(signaturePrefix), s.Body...), s.Signature) && json.Unmarshal(s.Body, &s.content) == nil
}
