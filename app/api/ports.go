package api

import (
	"context"
	"time"

	"holdfast/app/device/drafts"
	"holdfast/app/device/pinlock"
	"holdfast/app/device/prefs"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// Program is the running program as the API sees it.
type Program interface {
	web.Host
	Connectivity
	// PauseBulkWork makes bulk work give way until resume is called, or for a moment at most.
	PauseBulkWork() (resume func())
	// AwaitSearchIndex blocks while the search index is being rebuilt, or until ctx ends.
	AwaitSearchIndex(ctx context.Context)
	// Prefs returns this device's local preferences.
	Prefs() *prefs.Prefs
	// Drafts returns the store of unsaved input.
	Drafts() *drafts.Drafts
	// FileCache returns the attachments on this device. It is usable once Services is.
	FileCache() FileCache
	// PINLock returns the state of the sign-in at this computer.
	PINLock() *pinlock.Lock
	// IsRecoveryKey reports whether text is the cluster's recovery key.
	IsRecoveryKey(text string) bool
	// DataFolder and Version describe the program.
	DataFolder() string
	Version() string
	// UnconfirmedSecrets returns the recovery secrets that the user has not yet confirmed writing down.
	UnconfirmedSecrets() (drafts.Secrets, error)
	// CreateSite starts a new site, and Join enrols this device with an invite. After either, Services is usable. Both return the
	// recovery code of a newly encrypted data folder, which cannot be retrieved later unless Keep is set.
	CreateSite(ctx context.Context, f site.SiteOptions) (recovery string, err error)
	Join(ctx context.Context, j JoinOptions) (recovery string, err error)
	// OpenSample makes the API serve the sample organisation instead of the first run, until DiscardSample deletes it.
	OpenSample(ctx context.Context, language string) error
	DiscardSample() error
	// IsSample reports whether this is that sample.
	IsSample() bool
	// ComputerZone returns this computer's time zone under its IANA name.
	ComputerZone() *time.Location
	// IsEncrypted reports whether the data folder is encrypted, and EncryptsByDefault whether a new one would be.
	IsEncrypted() bool
	EncryptsByDefault(ctx context.Context) bool
	// Encrypt encrypts the existing data folder with the passphrase, or else the keyring, and returns its recovery code.
	Encrypt(ctx context.Context, passphrase string) (recovery string, err error)
	// Unlock opens the encrypted data folder.
	Unlock(ctx context.Context, with UnlockOptions) error
	// Changes reports updates to records, sync status and configuration until ctx is cancelled.
	Changes(ctx context.Context) <-chan site.ChangeEvent
}

// JoinOptions holds the settings for joining a site.
type JoinOptions struct {
	Invite, Person, Device string
	Encrypt, NoEncryption  bool   // as in SiteOptions
	Passphrase             string // as in SiteOptions
	Keep                   bool   // store the recovery code until it is written down
	RejectSimilarName      bool   // fail without using the invite if a person with a similar name exists
}

// UnlockOptions holds the secret that unlocks an encrypted data folder. If both fields are empty, the keyring is tried again.
type UnlockOptions struct {
	Passphrase   string // together with RecoveryCode, this is the new passphrase
	RecoveryCode string
}
