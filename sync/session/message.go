package session

import (
	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/session/rowdiff"
)

// Kind is a message's first byte. Kinds are only ever appended.
type Kind byte

// The kinds of messages.
const (
	KindHello         Kind = 1
	KindProgress      Kind = 2
	KindCommits       Kind = 3
	KindWantCommits   Kind = 4
	KindEdits         Kind = 5
	KindWantEdits     Kind = 6
	KindDevices       Kind = 7
	KindWantDevices   Kind = 8
	KindGoodbye       Kind = 9
	KindSnapshotOffer Kind = 10
	KindSnapshotWant  Kind = 11
	KindSnapshot      Kind = 12
	KindBlobWant      Kind = 13
	KindBlobChunk     Kind = 14
	KindBlobHave      Kind = 15
	KindOutOfReach    Kind = 16
	KindPreview       Kind = 17
	KindEphemeral     Kind = 18
	KindSketchPart    Kind = 19
)

// Message is a message of the sync protocol. Its byte slices belong to the session that receives it.
type Message interface {
	Kind() Kind
	// validate describes the first limit that the message breaks, or returns "".
	validate() string
}

// Range is a range of versions, both ends included.
type Range struct {
	From uint64 `cbor:"1,keyasint"`
	To   uint64 `cbor:"2,keyasint"`
}

// HeldTail reports that a replica holds edits of an incarnation up to Held, not all of them committed.
type HeldTail struct {
	Incarnation record.Incarnation `cbor:"1,keyasint"`
	Held        uint64             `cbor:"2,keyasint"`
}

// Position is a replica's progress in one space. Hello lists all uncommitted tails of the space; Progress lists only those that
// changed.
type Position struct {
	Frontier record.Frontier `cbor:"1,keyasint"`
	Tails    []HeldTail      `cbor:"2,keyasint,omitempty"`
	// Oldest is set in a desktop's Hello to a node if the desktop's log has been trimmed.
	Oldest *OldestCommit `cbor:"3,keyasint,omitempty"`
}

// OldestCommit identifies the first commit in a replica's log.
type OldestCommit struct {
	Number  uint64      `cbor:"1,keyasint"`
	Outcome record.Hash `cbor:"2,keyasint"` // SHA-256 of its outcome; zero: the log is empty
}

// Hello opens a session, once from each side.
type Hello struct {
	Protocol  Range           `cbor:"1,keyasint"`
	Format    Range           `cbor:"2,keyasint"` // of edits and entries
	Device    record.DeviceID `cbor:"3,keyasint"`
	Cluster   string          `cbor:"4,keyasint"`
	Role      Role            `cbor:"5,keyasint"`
	Positions []Position      `cbor:"6,keyasint,omitempty"` // one for each space that the sender shares with this peer
	// OwnCommits is true if the sender gets its commits from Raft, so none should be offered to it.
	OwnCommits bool `cbor:"7,keyasint,omitempty"`
	// AcceptsReplacement is true if the sender accepts a snapshot from this peer even when it has commits of its own.
	AcceptsReplacement bool `cbor:"8,keyasint,omitempty"`
	// Generations are the signed statements of the cluster's forced recoveries that the sender knows, oldest first.
	Generations [][]byte `cbor:"9,keyasint,omitempty"`
	// SupportsEphemeral is only read by 0.4, which sends no Ephemeral messages without it.
	SupportsEphemeral bool `cbor:"10,keyasint,omitempty"`
	// Alert is here as well as in Progress, because a session between diverged histories ends after the Hello.
	Alert Alert `cbor:"11,keyasint,omitempty"`
	// NoLeader is true if the sender is a node that knows no Raft leader.
	NoLeader bool `cbor:"12,keyasint,omitempty"`
	// PacesBlobs is only read by 0.4, which sends no BlobWant.Cancel and ignores Progress.FlushMillis without it.
	PacesBlobs bool `cbor:"13,keyasint,omitempty"`
	// AcceptsPreviews is true if the sender takes a Preview that states its Commit, and understands Commits.TailsReported.
	AcceptsPreviews bool `cbor:"14,keyasint,omitempty"`
	// AcceptsRenewal is true if the sender takes a SnapshotOffer with another frontier in place of the snapshot that it is importing.
	AcceptsRenewal bool `cbor:"15,keyasint,omitempty"`
}

// Progress reports what the sender now holds and acknowledges data messages.
type Progress struct {
	Received  uint64     `cbor:"1,keyasint"` // how many data messages (Commits, Edits, Snapshot, SketchPart, BlobChunk) arrived
	Positions []Position `cbor:"2,keyasint,omitempty"`
	Alert     Alert      `cbor:"3,keyasint,omitempty"` // the sender's current one
	NoLeader  bool       `cbor:"4,keyasint,omitempty"` // see Hello
	// PeerUpdate is a node's news about other devices' addresses, which the session does not interpret.
	PeerUpdate []byte `cbor:"5,keyasint,omitempty"`
	// OtherTransfers is how many other sessions of a desktop are transferring files.
	OtherTransfers uint8 `cbor:"6,keyasint,omitempty"`
	// FlushMillis is how long the sender has lately needed to store a BlobChunk.
	FlushMillis uint8 `cbor:"7,keyasint,omitempty"`
}

// CommitRow is one commit: the outcome's exact bytes, and the edit where the receiver may lack it.
type CommitRow struct {
	Outcome []byte         `cbor:"1,keyasint"`
	Time    clock.Stamp    `cbor:"2,keyasint"`
	Sealed  *record.Sealed `cbor:"3,keyasint,omitempty"`
}

// Commits carries commits From, From+1, … of a space.
type Commits struct {
	Space      record.Space `cbor:"1,keyasint"`
	Generation uint64       `cbor:"2,keyasint"`
	From       uint64       `cbor:"3,keyasint"`
	Chain      record.Hash  `cbor:"4,keyasint"` // the sender's chain hash after the last row
	Rows       []CommitRow  `cbor:"5,keyasint"`
	// TailsReported is as in SnapshotOffer: the receiver can send its own tentative edits while further commits are on their way.
	TailsReported bool `cbor:"6,keyasint,omitempty"`
}

// WantCommits requests the commits starting at From, each with its edit, because the sender lacked an edit that was omitted.
type WantCommits struct {
	Space record.Space `cbor:"1,keyasint"`
	From  uint64       `cbor:"2,keyasint"`
	Chain record.Hash  `cbor:"3,keyasint"` // the sender's chain hash before From
}

// OutOfReach reports that the sender has trimmed the commits that the receiver lacks, so the receiver should not hold back its edits
// waiting for them.
type OutOfReach struct {
	Space record.Space `cbor:"1,keyasint"`
}

// Edits carries a contiguous run of one incarnation that ends on a signed edit.
type Edits struct {
	Space       record.Space       `cbor:"1,keyasint"`
	Incarnation record.Incarnation `cbor:"2,keyasint"`
	From        uint64             `cbor:"3,keyasint"`
	Run         []record.Sealed    `cbor:"4,keyasint"`
}

// WantEdits requests an incarnation's edits starting at From, because there was a gap before those that the sender received.
type WantEdits struct {
	Space       record.Space       `cbor:"1,keyasint"`
	Incarnation record.Incarnation `cbor:"2,keyasint"`
	From        uint64             `cbor:"3,keyasint"`
}

// Device introduces an author of edits: the key from which its ID is derived, and the certificate that proves its membership of the
// cluster.
type Device struct {
	Key         []byte `cbor:"1,keyasint"` // raw Ed25519 public key
	Certificate []byte `cbor:"2,keyasint"` // X.509, DER
}

// Introductions introduces authors, before their edits or when asked.
type Introductions struct {
	Devices []Device `cbor:"1,keyasint"`
}

// WantDevices requests introductions for unknown authors.
type WantDevices struct {
	IDs []record.DeviceID `cbor:"1,keyasint"`
}

// SnapshotOffer offers a space's whole committed state to a peer that is too far behind for single commits. The commits wait for the
// answer.
type SnapshotOffer struct {
	Frontier record.Frontier `cbor:"1,keyasint"` // the receiver's frontier after the import
	// RecordsFirst is true if the sender can begin with the records.
	RecordsFirst bool   `cbor:"2,keyasint,omitempty"`
	Records      uint64 `cbor:"3,keyasint,omitempty"` // the number of records; zero if not stated
	// TailsReported is true if the sender has reported how many of the receiver's own tentative edits it holds, committed or not. The
	// receiver can then send the others during the import.
	TailsReported bool `cbor:"4,keyasint,omitempty"`
	// Renewal lets the receiver keep its rows of the snapshot that this one replaces; see Hello.AcceptsRenewal.
	Renewal *store.Renewal `cbor:"6,keyasint,omitempty"`
	// IsRenewal is true if this offer takes the place of one that the receiver has accepted in this session.
	IsRenewal bool `cbor:"7,keyasint,omitempty"`
	// SketchCells asks for a sketch of that size with that Salt. The offer is repeated until a sketch suffices, without SketchCells if the
	// sender has one but is still reading its own rows. Key 5 asked for a sketch in one piece.
	SketchCells uint64      `cbor:"8,keyasint,omitempty"`
	Salt        record.Hash `cbor:"9,keyasint,omitzero"`
}

// SnapshotWant accepts an offer. RecordsFirst may be set only if the offer has it.
type SnapshotWant struct {
	Space record.Space `cbor:"1,keyasint"`
	// the last key that the sender holds from an interrupted transfer; empty to start at the beginning
	After        []byte `cbor:"2,keyasint,omitempty"`
	RecordsFirst bool   `cbor:"3,keyasint,omitempty"`
	// IsReading asks for the offer again, because either side has not read all its rows. It excludes RecordsFirst.
	IsReading bool `cbor:"5,keyasint,omitempty"`
	// Unamended is how many of the last changes of the offer's Renewal this side lacks.
	Unamended uint64 `cbor:"6,keyasint,omitempty"`
	// SendsSketch announces the sketch that SketchCells asked for. It excludes RecordsFirst. Key 4 held a sketch in one piece.
	SendsSketch bool `cbor:"7,keyasint,omitempty"`
}

// SketchPart carries the next bytes of an announced sketch of all the sender's committed rows in a space.
type SketchPart struct {
	Space record.Space `cbor:"1,keyasint"`
	Bytes []byte       `cbor:"2,keyasint"`
}

// Snapshot carries the next chunk of a space's committed state.
type Snapshot struct {
	Space record.Space `cbor:"1,keyasint"`
	Chunk store.Chunk  `cbor:"2,keyasint"`
	// Omission is set if the chunk lacks the rows that the receiver has according to its sketch.
	Omission *rowdiff.Omission `cbor:"3,keyasint,omitempty"`
	// Amendment takes the place of the chunk while the receiver lacks changes; see SnapshotWant.Unamended.
	Amendment *store.Amendment `cbor:"4,keyasint,omitempty"`
}

// Preview carries some records ahead of the snapshot or the commits that bring them again, so that users see them early.
type Preview struct {
	Space  record.Space `cbor:"1,keyasint"`
	States [][]byte     `cbor:"2,keyasint"`
	// Generation and Commit are where the sender read the states; see Hello.AcceptsPreviews. Both are zero for the records of a snapshot
	// that was accepted with RecordsFirst.
	Generation uint64 `cbor:"3,keyasint,omitempty"`
	Commit     uint64 `cbor:"4,keyasint,omitempty"`
	// Erasures says what the receiver must no longer show in the history of these records.
	Erasures []store.Erasure `cbor:"5,keyasint,omitempty"`
}

// BlobWant requests a blob, starting at a byte offset.
type BlobWant struct {
	Hash   record.Hash `cbor:"1,keyasint"`
	Offset uint64      `cbor:"2,keyasint"`
	// Cancel withdraws the request instead.
	Cancel bool `cbor:"3,keyasint,omitempty"`
}

// BlobChunk answers BlobWant, chunk by chunk up to the end.
type BlobChunk struct {
	Hash   record.Hash `cbor:"1,keyasint"`
	Offset uint64      `cbor:"2,keyasint"`
	Total  uint64      `cbor:"3,keyasint,omitempty"`
	Bytes  []byte      `cbor:"4,keyasint,omitempty"`
	// Missing is true if the sender does not hold the blob; it sends BlobHave when it does.
	Missing bool `cbor:"5,keyasint,omitempty"`
	// Cancelled confirms BlobWant.Cancel: no further chunk follows.
	Cancelled bool `cbor:"6,keyasint,omitempty"`
}

// BlobHave announces that the sender now holds a blob that the receiver either requested without success or has just sent.
type BlobHave struct {
	Hash record.Hash `cbor:"1,keyasint"`
}

// Goodbye ends the session. The sentence is for the log; users see the receiver's own message for the code.
type Goodbye struct {
	Code     string `cbor:"1,keyasint"`
	Sentence string `cbor:"2,keyasint"`
}

// Kind names the message's kind.
func (*Hello) Kind() Kind { return KindHello }

// Kind names the message's kind.
func (*Progress) Kind() Kind { return KindProgress }

// Kind names the message's kind.
func (*Commits) Kind() Kind { return KindCommits }

// Kind names the message's kind.
func (*WantCommits) Kind() Kind { return KindWantCommits }

// Kind names the message's kind.
func (*OutOfReach) Kind() Kind { return KindOutOfReach }

// Kind names the message's kind.
func (*Edits) Kind() Kind { return KindEdits }

// Kind names the message's kind.
func (*WantEdits) Kind() Kind { return KindWantEdits }

// Kind names the message's kind.
func (*Introductions) Kind() Kind { return KindDevices }

// Kind names the message's kind.
func (*WantDevices) Kind() Kind { return KindWantDevices }

// Kind names the message's kind.
func (*SnapshotOffer) Kind() Kind { return KindSnapshotOffer }

// Kind names the message's kind.
func (*SnapshotWant) Kind() Kind { return KindSnapshotWant }

// Kind names the message's kind.
func (*Preview) Kind() Kind { return KindPreview }

// Kind names the message's kind.
func (*SketchPart) Kind() Kind { return KindSketchPart }

// Kind names the message's kind.
func (*BlobHave) Kind() Kind { return KindBlobHave }

// Kind names the message's kind.
func (*Snapshot) Kind() Kind { return KindSnapshot }

// Kind names the message's kind.
func (*BlobWant) Kind() Kind { return KindBlobWant }

// Kind names the message's kind.
func (*BlobChunk) Kind() Kind { return KindBlobChunk }

// Kind names the message's kind.
func (*Goodbye) Kind() Kind { return KindGoodbye }
