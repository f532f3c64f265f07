package site

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
)

// SyncStatus reports the state of synchronisation, as text for users and as numbers for scripts.
type SyncStatus struct {
	State       string               `json:"state" enum:"up_to_date,sharing,waiting,cut_off,paused"`
	Since       *time.Time           `json:"since"`
	Sentence    i18n.Text            `json:"sentence"`
	Waiting     int                  `json:"waiting" doc:"the number of tentative edits"`
	Decisions   int                  `json:"decisions" doc:"the number of conflicts and parked edits that need a decision"`
	Revoked     bool                 `json:"shutOut,omitempty" doc:"an administrator revoked this device, so it no longer syncs"`
	Inactive    bool                 `json:"inactive,omitempty" doc:"this device's person is inactive, so it no longer syncs"`
	LeftBehind  bool                 `json:"leftBehind,omitempty" doc:"the cluster was recovered without this node, so it no longer votes"`
	Embedded    bool                 `json:"embedded" doc:"this device runs a site alone and has no peers yet"`
	Cluster     NamedID              `json:"cluster"`
	Device      DeviceSelf           `json:"device"`
	Spaces      []SpaceStatus        `json:"spaces"`
	Peers       []Peer               `json:"peers"`
	Clock       ClockStatus          `json:"clock"`
	InitialSync *InitialSyncProgress `json:"arriving,omitempty" doc:"the progress of this device's first sync, while it runs"`
	Outage      *Outage              `json:"outage,omitempty" doc:"present while this device has no working leader, even if other desktops are reachable"`
	Notices     []Check              `json:"notices,omitempty" doc:"urgent notices about this device's data"`
	Disk        *DiskStatus          `json:"disk,omitempty" doc:"present while a full disk makes this device read-only"`
}

// InitialSyncProgress is the progress of a device's first sync.
type InitialSyncProgress struct {
	Records     int `json:"records" doc:"the number of records received; their history follows afterwards"`
	Of          int `json:"of"`
	PerSecond   int `json:"perSecond" doc:"the recent rate; 0 if unknown"`
	SecondsLeft int `json:"secondsLeft" doc:"until all records are received; 0 if unknown or complete"`
}

// DeviceSelf is this device.
type DeviceSelf struct {
	NamedID
	Person *Ref   `json:"person"`
	Site   string `json:"site"`
}

// SpaceStatus is this device's sync position in one space.
type SpaceStatus struct {
	Space      string    `json:"space"`
	Label      i18n.Text `json:"label" doc:"the name to show; a restricted space is named by its site and team"`
	Generation string    `json:"generation"`
	Commit     string    `json:"commit"`
	Digest     string    `json:"digest"`
	Pending    int       `json:"pending"`
}

// Peer is a device with which this one syncs.
type Peer struct {
	Device       string     `json:"device"`
	Name         string     `json:"name"`
	Role         string     `json:"role"`
	Address      string     `json:"address"`
	Person       *Ref       `json:"person,omitempty"`
	Connected    bool       `json:"connected"`
	LastExchange *time.Time `json:"lastExchange"`
	Covered      bool       `json:"covered" doc:"the peer has everything that this device has"`
	Error        *SyncError `json:"error,omitempty"`
}

// SyncError is an error code with a message for users.
type SyncError struct {
	Code     string    `json:"code"`
	Sentence i18n.Text `json:"sentence"`
}

// ClockStatus reports whether this device's clock seems wrong.
type ClockStatus struct {
	Suspicious bool      `json:"suspicious"`
	Sentence   i18n.Text `json:"sentence,omitzero"`
}

// Members lists the nodes of the Raft cluster.
type Members struct {
	Members []Member  `json:"members"`
	Warning i18n.Text `json:"warning,omitzero"`
	// Starting is true for a short time after each start.
	Starting     bool `json:"starting,omitempty" doc:"this node has just started and does not know the leader yet"`
	ObservedOnly bool `json:"seen,omitempty" doc:"this device is not in the Raft cluster and reports only what it has observed"`
	// Outside is set on a node that was removed, was left behind by a recovery, or is expected at another address. The other nodes may
	// be healthy.
	Outside i18n.Text `json:"outside,omitzero" doc:"why this node is not part of the Raft cluster, and what to do about it"`
}

// Member is one node of the Raft cluster.
type Member struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Address string `json:"address"`
	Voter   bool   `json:"voter"`
	Leader  bool   `json:"leader"`
	Healthy bool   `json:"healthy"`
	Unknown bool   `json:"unknown,omitempty" doc:"this device cannot tell whether the node is reachable; the leader can"`
	Lag     string `json:"lag"`
}

// InviteRequest describes the device to invite.
type InviteRequest struct {
	Role   string `json:"role" enum:"desktop,node"`
	Site   string `json:"site,omitempty"`
	Person string `json:"person,omitempty" doc:"the id of the person who will work on the device"`
	Hours  int    `json:"hours,omitempty" minimum:"1" maximum:"720" doc:"how long it can be used; defaults to 24, and is at most 1 on a laptop"`
	// RecoveryKey is used once and never stored.
	RecoveryKey string `json:"recoveryKey,omitempty" doc:"the cluster's recovery key, with which any laptop can invite a desktop for an existing person"`
}

// Invite lets one device join.
type Invite struct {
	ID        string     `json:"id" doc:"used to withdraw the invitation"`
	Person    *Ref       `json:"person,omitempty" doc:"the invited person"`
	Text      string     `json:"text,omitempty" doc:"shown only once"`
	QRPNG     string     `json:"qrPng,omitempty" doc:"the invitation as a base64-encoded PNG image"`
	Role      string     `json:"role"`
	Expires   time.Time  `json:"expires"`
	Addresses []string   `json:"addresses" nullable:"true"`
	Used      *time.Time `json:"used"`
}

// CountDecisions counts the conflicting fields, double work and parked actions that the actor can review. A record with two conflicting
// fields counts twice.
func CountDecisions(ctx context.Context, v *Services) (int, error) {
	conflicts, parked, err := OpenConflicts(ctx, v)
	if err != nil {
		return 0, err
	}
	doubleWork, err := FindDoubleWork(v)
	return len(conflicts) + len(doubleWork) + len(parked), err
}

// Backup describes a backup file that was verified by restoring it.
type Backup struct {
	File    string    `json:"file"`
	At      time.Time `json:"at"`
	Bytes   int64     `json:"bytes"`
	Files   int       `json:"files" doc:"the number of attachments in the backup"`
	Waiting int       `json:"waiting" doc:"the number of tentative edits in the backup"`
	Spaces  int       `json:"spaces"`

	DamagedFiles int `json:"damagedFiles,omitempty" doc:"attachments that are left out because this device's copy is damaged"`
}
