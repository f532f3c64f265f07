// Package bundle writes and reads offline bundles, which carry a sync session in files, as on a USB drive. A bundle is signed by the
// device that wrote it, encrypted to the devices that may read it, and split into self-contained parts. It holds ordinary session
// messages, which the session's own step function produces and consumes.
package bundle

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"io"
	"log/slog"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/peerprogress"
	"holdfast/sync/session"
)

// The codes of this package.
const (
	NotABundle       fault.Code = "not_a_bundle"        // the file is something else
	Truncated        fault.Code = "bundle_truncated"    // the part ends before its end
	Altered          fault.Code = "bundle_altered"      // the part is not what was signed
	NotForThisDevice fault.Code = "bundle_not_for_us"   // nothing in it is encrypted for this device
	NoReaders        fault.Code = "bundle_no_readers"   // no other device is known that could read it
	InvalidContent   fault.Code = "bundle_broken"       // correctly signed, but the content breaks the protocol
	MissingCommits   fault.Code = "bundle_too_new"      // it builds on commits that this device lacks
	NotAMember       fault.Code = "bundle_not_a_member" // a section is restricted to a team that this device's people do not belong to
)

const (
	// PartBytesMin is the smallest part size that may be requested. Every session message fits into it.
	PartBytesMin = 4 << 20
	// PartsMax bounds the parts of one bundle.
	PartsMax = 9999
	// BundlesKeptMax bounds the unfinished bundles that are kept.
	BundlesKeptMax = 16
)

// ID names a bundle.
type ID [16]byte

// String returns the id in hexadecimal.
func (i ID) String() string { return hex.EncodeToString(i[:]) }

// Store is the replica with its named values. *store.Store implements it.
type Store interface {
	session.Replica
	peerprogress.MetaStore
	Spaces() []record.Space
}

// Blobs stores the attached files. *store.Blobs implements it.
type Blobs interface {
	session.Blobs
	// ReferencedIn returns the files that a space's commits refer to, stored here or not, sorted by hash.
	ReferencedIn(space record.Space) ([]record.Hash, error)
}

// Config is what writing and reading bundles need.
type Config struct {
	Credentials *enrol.Credentials
	Store       Store
	Devices     session.Devices
	// Readers returns the public keys of the known, unrevoked devices that may read a space.
	Readers func(space record.Space) []ed25519.PublicKey
	// IsObsoleteOn reports whether a device has no use for a file of the organisation's space. It may be nil.
	IsObsoleteOn func(device record.DeviceID, file record.Hash) bool
	// HasOutdatedNode reports whether the cluster's leader may run a release that would misjudge this one's edits. It may be nil.
	HasOutdatedNode func() bool
	// MayRead reports whether a device may read a space.
	MayRead         func(device record.DeviceID, space record.Space) bool
	CommitsFromRaft bool // as in session.Config
	// Generation and Generations are as in session.Config. Nil means that no recovery is known.
	Generation  uint64
	Generations session.Generations
	Snapshots   session.Snapshots // nil disables snapshots in both directions
	Blobs       Blobs             // nil disables files in both directions
	Claims      *session.Claims   // as in session.Config
	Wall        clock.Wall
	Random      io.Reader
	Log         *slog.Logger
}

// cluster returns the ID of this device's cluster.
func (c *Config) cluster() string { return c.Credentials.Identity().Cluster.String() }

// self returns this device's ID.
func (c *Config) self() record.DeviceID { return c.Credentials.Identity().Device }

// mayHold reports whether this device may store a space. For a desktop, a restricted space depends on the committed records.
func (c *Config) mayHold(space record.Space) bool {
	identity := c.Credentials.Identity()
	if !space.IsRestricted() || identity.Role == enrol.Node {
		return identity.MayRead(space)
	}
	return identity.MayRead(space.Unrestricted()) && c.MayRead(identity.Device, space)
}

// Part is the unencrypted metadata of one file of a bundle. Its signature is valid, but only the certificate inside proves who the
// signer is.
type Part struct {
	Bundle  ID
	Number  int // from 1
	Parts   int
	Cluster string
	Device  record.DeviceID
	Made    time.Time // by the device's clock
	Bytes   int64
}

// Content counts what a bundle, or what was read of it, holds.
type Content struct {
	Spaces []SpaceContent
	Files  int // attached files, whole
}

// SpaceContent counts one space.
type SpaceContent struct {
	Space      record.Space
	Generation uint64
	Edits      int // edits that were tentative when the bundle was written
	Commits    int // individual commits
	From, To   uint64
	// Snapshot is true if the committed state is included as a snapshot, up to commit To.
	Snapshot bool
	// Incomplete is true if the writer had trimmed commits that its readers may lack.
	Incomplete bool
}

// space returns the counts of a space, adding them if they are missing.
func (c *Content) space(name record.Space) *SpaceContent {
	for i := range c.Spaces {
		if c.Spaces[i].Space == name {
			return &c.Spaces[i]
		}
	}
	c.Spaces = append(c.Spaces, SpaceContent{Space: name})
	return &c.Spaces[len(c.Spaces)-1]
}

// addCommits counts a run of commits that starts at number from, and extends the range From to To over it.
func (s *SpaceContent) addCommits(from, count uint64) {
	if s.Commits == 0 && !s.Snapshot {
		s.From = from
	}
	s.Commits += int(count)
	s.To = max(s.To, from+count-1)
}

// contextReader is a reader that fails once its context has ended.
type contextReader struct {
	ctx context.Context
	r   io.Reader
}

// Read reads from the underlying reader, or returns the context's error once that has ended.
func (c contextReader) Read(p []byte) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	return c.r.Read(p)
}
