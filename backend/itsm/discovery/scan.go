package discovery

import (
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// The statuses of a scan.
const (
	Queued    = "queued"
	Running   = "running"
	Completed = "completed"
	Cancelled = "cancelled"
	Failed    = "failed"
)

// vanishedMin is the number of missing devices from which a common cause is more likely than their removal.
const vanishedMin = 5

// Progress is the state of a scan, as the scanning device reports it.
type Progress struct {
	Status     string    `json:"status"`
	Started    time.Time `json:"started,omitzero"`
	Updated    time.Time `json:"updated,omitzero"`
	Total      int       `json:"total"` // addresses
	Done       int       `json:"done"`
	Found      int       `json:"found"`    // addresses that answered
	WithSNMP   int       `json:"withSnmp"` // those among them that accepted a credential
	Rejected   int       `json:"rejected,omitempty"`
	TriesSNMP  bool      `json:"triesSnmp,omitempty"`
	TriesPing  bool      `json:"triesPing,omitempty"`
	PingDenied bool      `json:"pingDenied,omitempty"`
	// Unread counts the known SNMP devices that answered but could not be read, and Vanished those that this scan was the first to miss.
	Unread   int `json:"unread,omitempty"`
	Vanished int `json:"vanished,omitempty"`
	// Error is an encoded i18n.Text, and ErrorText its English wording.
	Error     string `json:"error,omitempty"`
	ErrorText string `json:"errorText,omitempty"`
}

// ProgressOf returns the state of a scan. A request to cancel counts at once, because the scanning device may never report again.
func ProgressOf(scan *record.State) Progress {
	p, reported := decodeResult[Progress](scan)
	if !reported {
		p = Progress{Status: Queued, Updated: scan.Created.At.Time()}
	}
	if p.IsActive() && scan.Shown(FieldCancelled).AsFlag() {
		p.Status = Cancelled
	}
	return p
}

// IsActive reports whether the scan has yet to end.
func (p Progress) IsActive() bool { return p.Status == Queued || p.Status == Running }

// WouldFind reports whether the scan must have found a device if it was there. One without any answer was probably on another network.
func (p Progress) WouldFind(d *Device) bool {
	return p.Status == Completed && p.Found > 0 && (p.TriesPing && !p.PingDenied || d.HasSNMP && p.WithSNMP > 0)
}

// WithFailure returns the state of a scan that has ended for a reason.
func (p Progress) WithFailure(reason i18n.Text) Progress {
	p.Status, p.Error, p.ErrorText = Failed, reason.Encode(), reason.String()
	return p
}

// WithLosses returns the state of a scan with Unread and Vanished, given the arguments and the result of Updates.
func (p Progress) WithLosses(known []*Finding, updates []Sighting) Progress {
	latest := map[string]Sighting{}
	for _, f := range known {
		latest[f.Device.Key()] = f.Sighting
	}
	for _, s := range updates {
		if latest[s.Device.Key()] = s; s.Missing && s.Device.HasSNMP {
			p.Vanished++
		}
	}
	for _, s := range latest {
		if !s.Missing && s.Device.HasSNMP && s.Device.Problem != "" && p.WouldFind(&s.Device) {
			p.Unread++
		}
	}
	return p
}

// Warnings returns what an administrator should check after the scan.
func (p Progress) Warnings() []i18n.Text {
	warnings := []i18n.Text{}
	switch {
	case p.Status == Failed:
		warnings = append(warnings, i18n.Decode(p.Error, p.ErrorText))
	case p.Rejected > 0:
		warnings = append(warnings, i18n.N(
			"netscan.rejectedCount", p.Rejected,
			"{{.count}} device rejected the SNMP credentials. Check the user name, passwords and protocols.",
			"{{.count}} devices rejected the SNMP credentials. Check the user name, passwords and protocols.",
		))
	case p.Status == Completed && p.TriesSNMP && p.WithSNMP == 0:
		warnings = append(warnings, i18n.T(
			"netscan.noSNMP",
			"No device accepted the SNMP credentials. Check the community, and that the devices allow SNMP from the scanning computer.",
		))
	}
	if p.Unread > p.Rejected && p.WithSNMP > 0 {
		warnings = append(warnings, i18n.N(
			"netscan.unreadCount", p.Unread,
			"{{.count}} device that has answered SNMP before could not be read, so its values may be outdated. Check the credentials.",
			"{{.count}} devices that have answered SNMP before could not be read, so their values may be outdated. Check the credentials.",
		))
	}
	if p.Vanished >= vanishedMin && p.Vanished > p.WithSNMP {
		warnings = append(warnings, i18n.T(
			"netscan.mostVanished",
			"Most of the known SNMP devices did not answer. Check the credentials and the connection before you retire their assets.",
		))
	}
	if p.Status == Completed && p.Found == 0 {
		warnings = append(warnings, i18n.T(
			"netscan.noAnswers", "No address answered, so earlier findings are unchanged. Check the connection to this network.",
		))
	}
	if p.PingDenied {
		warnings = append(warnings, i18n.T(
			"netscan.pingDenied",
			"The scanning computer is not allowed to ping, so only SNMP devices can be found. On Linux, set net.ipv4.ping_group_range.",
		))
	}
	return warnings
}
