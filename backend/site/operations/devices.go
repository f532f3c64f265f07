package operations

import (
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// Device is an enrolled device.
type Device struct {
	site.NamedID
	Role        string     `json:"role"`
	Person      *site.Ref  `json:"person,omitempty"`
	SharedWith  []site.Ref `json:"sharedWith,omitempty" doc:"further people who may sign in on it"`
	Site        string     `json:"site,omitempty"`
	Sites       []string   `json:"sites" doc:"further sites whose data it receives"`
	Enrolled    time.Time  `json:"enrolled"`
	LastSeen    *time.Time `json:"lastSeen"`
	Revoked     i18n.Text  `json:"revoked,omitzero" doc:"the reason why it was revoked"`
	RevokedAs   string     `json:"shutOut,omitempty" doc:"how it was revoked: left or compromised"`
	Wipe        bool       `json:"wipe,omitempty" doc:"its data is erased at the next contact"`
	ClockOffset int        `json:"clockOff,omitempty" doc:"seconds by which its clock is ahead of the sync nodes; negative if it is behind"`
	Version     string     `json:"version,omitempty" doc:"the program version that a node last saw"`
	Outdated    bool       `json:"outdated,omitempty" doc:"its version is too old to sync with this one, so it must be upgraded"`
	Cloned      bool       `json:"copied,omitempty" doc:"two copies of the device wrote under the same identity, and this is not resolved yet"`
	// LeftBehind is set on nodes that were not included in a recovery of the cluster and have not rejoined it.
	LeftBehind string `json:"leftBehind,omitempty" doc:"the generation in which the cluster was recovered without this node; it no longer votes"`

	RevocationPending bool `json:"revocationPending,omitempty" doc:"its revocation is not committed yet, so it has not taken effect"`

	MayAdmit      bool       `json:"mayAdmit,omitempty" doc:"an administrator has authorised it to admit spare laptops without a node"`
	MayAdmitUntil *time.Time `json:"mayAdmitUntil,omitempty" doc:"when that authorisation ends unless the leader renews it; absent while it is not in effect"`
	AdmittedBy    *site.Ref  `json:"admittedBy,omitempty" doc:"the person who admitted it without a node"`
	AdmittedOn    string     `json:"admittedOn,omitempty" doc:"the id of the laptop that admitted it without a node"`
	AdmittedWith  string     `json:"admittedWith,omitempty" doc:"how it was admitted without a node: authorised_device or recovery_key"`
	Provisional   bool       `json:"provisional,omitempty" doc:"it joined without a node, and its admission is not committed yet"`
}

// RevokeDeviceRequest says why and how a device is revoked.
type RevokeDeviceRequest struct {
	As   string `json:"as,omitempty" enum:"left,compromised" doc:"compromised (the default): what it issued is revoked, and its tentative edits are quarantined; left: what it issued is kept, and the edits go to review"`
	Why  string `json:"why" minLength:"1" maxLength:"500"`
	Wipe bool   `json:"wipe,omitempty" doc:"erase its data the next time it reaches a node"`
}

// DeviceSitesRequest assigns a device to sites.
type DeviceSitesRequest struct {
	Site  string   `json:"site" minLength:"1" maxLength:"32" doc:"the code of the device's home site"`
	Sites []string `json:"sites" doc:"codes of further sites whose data it receives"`
}
