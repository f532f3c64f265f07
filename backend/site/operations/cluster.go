package operations

import (
	"context"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

// Cluster reports on and controls synchronisation, devices and cluster membership.
type Cluster interface {
	site.Sync
	Pause() error
	Resume() error
	Promote(ctx context.Context, id string) error
	Remove(ctx context.Context, id string) error
	Invite(ctx context.Context, request InviteRequest) (Invite, error)
	Invites(ctx context.Context) ([]Invite, error)
	// InviteMethod returns a value of Invites.Method.
	InviteMethod() string
	// SetMayAdmit authorises a laptop to admit spare laptops without a node, or withdraws that.
	SetMayAdmit(ctx context.Context, id string, allowed bool) error
	// WithdrawInvite cancels an unused invite.
	WithdrawInvite(ctx context.Context, id string) error
	Devices(ctx context.Context) ([]Device, error)
	// ProvisionalDevices returns the devices that joined without a node and whose admission is not committed yet.
	ProvisionalDevices() ([]record.DeviceID, error)
	// Rename and SetSites change a device's name and sites. SetAddress changes a node's address.
	Rename(ctx context.Context, id, name string) error
	SetSites(ctx context.Context, id string, request DeviceSitesRequest) error
	SetAddress(ctx context.Context, id, address string) error
	// ClusterHealth returns the cluster's recovery status, without the checks.
	ClusterHealth(ctx context.Context) (ClusterHealth, error)
	// Backup writes a verified backup to a local file.
	Backup(ctx context.Context, file string) (Backup, error)
	// RecoveryKey creates a new recovery key and invalidates the previous one. If keep is true, UnconfirmedSecrets returns it until it
	// is written down.
	RecoveryKey(ctx context.Context, keep bool) (string, error)
	// Revoke revokes a device. It takes effect when the edit is committed.
	Revoke(ctx context.Context, id string, request RevokeDeviceRequest) error
	// Reinstate undoes Revoke.
	Reinstate(ctx context.Context, id string) error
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
	Person    *site.Ref  `json:"person,omitempty" doc:"the invited person"`
	Text      string     `json:"text,omitempty" doc:"shown only once"`
	QRPNG     string     `json:"qrPng,omitempty" doc:"the invitation as a base64-encoded PNG image"`
	Role      string     `json:"role"`
	Expires   time.Time  `json:"expires"`
	Addresses []string   `json:"addresses" nullable:"true"`
	Used      *time.Time `json:"used"`
}
