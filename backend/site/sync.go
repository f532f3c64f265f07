package site

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Sync reports the state of synchronisation. Package operations controls it.
type Sync interface {
	Status() SyncStatus
	Members(ctx context.Context) (Members, error)
	// Address returns the address ("host:port") at which other devices reach this one now, or "" if there is none.
	Address() string
}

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
	Files       string               `json:"files,omitempty" enum:"uploading,downloading,metered" doc:"present while files are on their way or held back; state describes only edits"`
}

// The values of SyncStatus.Files. The first that applies is reported.
const (
	FilesUploading   = "uploading"
	FilesDownloading = "downloading"
	FilesMetered     = "metered"
)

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

// DiskStatus explains why this device is read-only.
type DiskStatus struct {
	NeededBytes int64     `json:"neededBytes" doc:"how much space must be freed; 0 if there is room and the device is about to resume"`
	Sentence    i18n.Text `json:"sentence"`
}

// OutageDrill is the cause of an outage that a drill simulates.
const OutageDrill = "drill"

// Outage is a period in which this device has no working leader, so that its edits stay tentative.
type Outage struct {
	Cause    string    `json:"cause" enum:"no_node,no_leader,stalled,paused,drill"`
	Since    time.Time `json:"since" doc:"the last contact with a node or leader; if stalled, since when edits have waited"`
	Sentence i18n.Text `json:"sentence"`
}

// SyncStatus returns the sync layer's status, which it reads once for each context.
func (r *ReadContext) SyncStatus() SyncStatus { return Memo(r, r.Sync.Status) }

// IsOutage reports whether this device has no working leader.
func (r *ReadContext) IsOutage() bool { return r.SyncStatus().Outage != nil }

// NamesInReach returns the names of those given devices that are this device or a connected peer. While there is a working leader it
// returns all names, because laptops then sync through a node, so a missing connection says nothing about them.
func (r *ReadContext) NamesInReach(devices []*record.State) (names []string) {
	peers := r.SyncStatus().Peers
	for _, state := range devices {
		device := record.DeviceID(state.ID)
		isConnected := slices.ContainsFunc(peers, func(p Peer) bool { return p.Connected && p.Device == device.String() })
		if isConnected || device == r.Device || !r.IsOutage() {
			names = append(names, state.Text(trait.FieldTitle))
		}
	}
	return names
}
