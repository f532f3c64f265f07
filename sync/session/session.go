// Package session implements the sync protocol between two replicas. A session is a step function from a message to writes on the local
// replica and messages for the peer; it has no I/O, goroutines, clocks or randomness of its own. The same code therefore runs over TLS,
// in memory, in the simulation and into an offline bundle.
//
// The two sides exchange Hello, bring each other's commits up to date, exchange tentative edits (including those of third parties), and
// then stay connected while Poll pushes whatever is new. A disconnection loses nothing: the next session starts from what each side has
// stored durably.
package session

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// Role says what a device is in its cluster.
type Role string

// The roles.
const (
	RoleDesktop Role = "desktop"
	RoleNode    Role = "node"
)

// The range of protocol versions that this program supports.
const (
	ProtocolFrom = 1
	ProtocolTo   = 2 // It differs from 1 only in that 0.4 and earlier refuse it.
)

// Config configures a session. It does not change during the session.
type Config struct {
	Self    record.DeviceID
	Peer    record.DeviceID // the device that the connection's certificate proves; zero: any
	Role    Role            // of Self
	Cluster string          // at most ClusterBytesMax; both sides must name the same
	Spaces  []record.Space  // the spaces that this replica holds and the peer may read
	// IsOutdated reports whether Spaces no longer holds, which ends the session normally. It is asked after data has been read and before
	// it is sent, so nothing leaves that was stored after the peer lost a space. It may be nil.
	IsOutdated func() bool
	// CommitsFromRaft is true if the replica gets its commits from the Raft cluster. It serves commits and ignores those offered to it.
	CommitsFromRaft bool
	Generation      uint64 // of that Raft cluster; 0 if it was never recovered
	Devices         Devices
	Snapshots       Snapshots // nil disables snapshots in both directions
	// Trusted is true if the peer is a node. Its snapshots may then replace the committed state here when the commits in between have
	// been trimmed.
	Trusted bool
	// SyncFirst returns the records of a space to send first to a peer that imports the whole space. It may be nil.
	SyncFirst     func(record.Space) []record.ID
	SnapshotAbove uint64 // how many commits an empty peer may lack before it is offered a snapshot; zero means 512
	Blobs         Blobs  // nil disables file transfer in both directions
	// BlobPriorities reorders and stops running downloads. It may be nil.
	BlobPriorities BlobPriorities
	// Now is a monotonic clock, by which the session adapts to the link's speed. If it is nil, the largest windows are used.
	Now func() time.Time
	// WireBytes returns the size of data after the connection's compression. Nil means that there is none.
	WireBytes func([]byte) int
	// WithholdsBlob reports whether a blob is none of the peer's business, so that it counts as missing here. It may be nil.
	WithholdsBlob func(record.Hash) bool
	// OnPeerHasBlob is called for each blob that the peer announces or has sent completely. It may be nil.
	OnPeerHasBlob func(record.Hash)
	// Ephemeral carries messages that are never stored. Nil disables them.
	Ephemeral EphemeralQueue
	Claims    *Claims // shared by all sessions of the replica; nil if this is the only one
	// Background runs a job in another goroutine, and has Poll called once it has returned. If it is nil, a snapshot is installed within
	// the step that receives its last chunk.
	Background func(job func())
	// ReceiveOnly makes this side accept data and send no commits or edits, as when the peer is a bundle file.
	ReceiveOnly bool
	Log         *slog.Logger
	// Generations knows the cluster's recoveries. Nil means that none are known.
	Generations Generations
	// Witness is notified of commits that the peer holds and this Raft member lacks. It may be nil.
	Witness Witness
	// Alert returns the alert to send to the peer. OnAlert receives a trusted peer's alert, at the Hello and when it changes. Both may
	// be nil, and neither may block.
	Alert   func() Alert
	OnAlert func(Alert)
	// NoLeader reports whether this device is a node that knows no Raft leader. It may be nil, and must not block.
	NoLeader func() bool
	// NextPeerUpdate returns the Progress.PeerUpdate to send, or nil if there is no news. OnPeerUpdate receives a trusted peer's. Both
	// may be nil, and neither may block.
	NextPeerUpdate func() []byte
	OnPeerUpdate   func([]byte)
}

type stage uint8

const (
	stageNew   stage = iota // nothing has been sent
	stageHello              // Hello was sent; waiting for the peer's
	stageLive               // both sides have sent Hello
	stageOver               // ended; every further message is refused
)

// acceptedKinds lists the kinds of message that may arrive in each stage.
var acceptedKinds = map[stage][]Kind{
	stageHello: {KindHello, KindGoodbye},
	stageLive: {KindProgress, KindCommits, KindWantCommits, KindOutOfReach, KindEdits, KindWantEdits, KindDevices, KindWantDevices,
		KindSnapshotOffer, KindSnapshotWant, KindPreview, KindSnapshot, KindBlobWant, KindBlobChunk, KindBlobHave, KindEphemeral,
		KindSketchPart, KindGoodbye},
}

// Session is one exchange with one peer. Start, Step, Poll and End must be called from one goroutine; Status may be called from any.
type Session struct {
	cfg     Config
	replica Replica
	stage   stage
	peer    Hello // without positions
	shared  map[record.Space]*spaceState
	order   []record.Space // of shared, sorted by compareSendOrder
	// downloading is the space whose commits this session downloads for Config.Witness; empty in an ordinary session.
	downloading  record.Space
	sentAlert    Alert
	sentNoLeader bool

	receivedCount, acknowledgedCount uint64 // counts of data messages
	sentCount                        uint64 // data messages sent
	introduced                       map[record.DeviceID]bool
	requestedAuthors                 map[record.DeviceID]bool
	downloads                        map[record.Hash]*blobDownload // blobs requested from the peer and not yet complete
	peerLacks                        map[record.Hash]bool          // blobs that the peer said it does not hold
	uploads                          []blobUpload                  // blobs that the peer asked for, oldest first
	blobsToAnnounce                  map[record.Hash]bool          // blobs that the peer requested while they were missing here
	peerClosed                       bool                          // the peer has sent Goodbye
	mustReconnect                    bool                          // only a new session can replace the snapshot that the peer is importing
	controlQueue                     []Message                     // to be sent before any data

	isPaced           bool
	recordWindow      *sendWindow
	blobWindow        *fileWindow
	peerTransfers     uint8         // the latest Progress.OtherTransfers
	previewCredit     int           // bytes; see previewCreditMax
	inFlight          []sentMessage // oldest first
	flushTime         time.Duration // a moving average of how long storing a chunk takes here
	chunkAwaitedSince time.Time
	wasChunkLate      bool // the last chunk took longer than chunkLateAfter

	mu     sync.Mutex
	status Status
	ended  chan struct{}
}

// New makes a session over a replica.
func New(cfg Config, replica Replica) *Session {
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	cfg.SnapshotAbove = cmp.Or(cfg.SnapshotAbove, snapshotAbove)
	if cfg.Generations == nil {
		cfg.Generations = noRecoveries{}
	}
	if cfg.Claims == nil {
		cfg.Claims = NewClaims()
	}
	isPaced := cfg.Now != nil
	if !isPaced {
		cfg.Now = func() time.Time { return time.Time{} }
	}
	if cfg.WireBytes == nil {
		cfg.WireBytes = func(data []byte) int { return len(data) }
	}
	recordWindow, blobWindow := newWindows(isPaced)
	cfg.Spaces = slices.Compact(slices.Sorted(slices.Values(cfg.Spaces)))
	return &Session{
		cfg:              cfg,
		replica:          replica,
		isPaced:          isPaced,
		recordWindow:     recordWindow,
		blobWindow:       blobWindow,
		previewCredit:    previewCreditMax,
		ended:            make(chan struct{}),
		shared:           map[record.Space]*spaceState{},
		introduced:       map[record.DeviceID]bool{},
		requestedAuthors: map[record.DeviceID]bool{},
		downloads:        map[record.Hash]*blobDownload{},
		peerLacks:        map[record.Hash]bool{},
		blobsToAnnounce:  map[record.Hash]bool{},
		status:           Status{Peer: cfg.Peer},
	}
}

// Start records the local position in each space and returns the Hello that announces it. If this node needs to recover lost commits from
// the peer, it limits the session to downloading them. It is called once, before Step.
func (s *Session) Start() []Message {
	s.stage = stageHello
	s.beginDownload()
	hello := &Hello{
		Protocol: Range{ProtocolFrom, ProtocolTo}, Format: Range{1, record.FormatVersion},
		Device: s.cfg.Self, Cluster: s.cfg.Cluster, Role: s.cfg.Role, OwnCommits: s.cfg.CommitsFromRaft && s.downloading == "",
		AcceptsReplacement: s.cfg.Trusted && s.cfg.Snapshots != nil && !s.cfg.CommitsFromRaft, Generations: s.cfg.Generations.Statements(),
		SupportsEphemeral: s.cfg.Ephemeral != nil, Alert: s.reportAlert(), NoLeader: s.reportNoLeader(), PacesBlobs: s.isPaced,
		AcceptsPreviews: s.acceptsPreviews(), AcceptsRenewal: s.cfg.Snapshots != nil && !s.cfg.CommitsFromRaft,
	}
	tails := 0
	for _, space := range s.cfg.Spaces {
		state := newSpaceState(space)
		s.shared[space] = state
		position := Position{Frontier: s.replica.Frontier(space), Oldest: s.oldestCommit(space)}
		position.Frontier.Space = space
		state.reportedGeneration, state.reportedCommit = position.Frontier.Generation, position.Frontier.Commit
		for _, tail := range s.replica.Tails(space) {
			if tails == TailsMax {
				break // the peer resends what it holds of the remaining tails, and learns of them then
			}
			tails++
			state.reportedHeld[tail.Incarnation] = tail.Held
			position.Tails = append(position.Tails, HeldTail{tail.Incarnation, tail.Held})
		}
		hello.Positions = append(hello.Positions, position)
	}
	return []Message{hello}
}

// Step handles one message from the peer and returns the messages to send, in order. After an error the session is over, and the
// messages end with a Goodbye that tells the peer why. A Goodbye with CodeDone from the peer ends the session without an error.
func (s *Session) Step(ctx context.Context, m Message) ([]Message, error) {
	if !slices.Contains(acceptedKinds[s.stage], m.Kind()) {
		return s.fail(violation("session.Step", "a message came out of turn"))
	}
	if err := s.awaitInstallationFor(m); err != nil {
		return s.fail(err)
	}
	if err := s.dispatch(ctx, m); err != nil {
		return s.fail(err)
	}
	if s.isDownloadOver() {
		return s.End(), nil
	}
	return s.collectOutgoing(ctx)
}

// Abort ends the session with an error, as when the peer's frame cannot be decoded. It returns the last messages to send, and the error.
func (s *Session) Abort(err error) ([]Message, error) { return s.fail(err) }

// Poll returns the messages that tell the peer what is new in the local replica, and counts them as sent. Call it whenever the replica has
// changed. It may end the session, with or without an error.
func (s *Session) Poll(ctx context.Context) ([]Message, error) {
	return s.collectOutgoing(ctx)
}

// End closes the session normally and returns the Goodbye to send.
func (s *Session) End() []Message {
	if s.stage == stageOver {
		return nil
	}
	s.finish(nil)
	return []Message{&Goodbye{Code: string(CodeDone), Sentence: errorMessages[CodeDone].String()}}
}

// Heartbeat returns a progress message that lets the peer tell an idle connection from a dead one. The message carries this device's alert
// and acknowledges everything received, which the session notes. It returns nil unless the session is live.
func (s *Session) Heartbeat() []Message {
	if s.stage != stageLive {
		return nil
	}
	s.acknowledgedCount = s.receivedCount
	return []Message{s.newProgress()}
}

// AwaitingPeer reports whether this side is waiting for an acknowledgement, a requested file or the rest of a snapshot. Requests for edits
// or commits do not count. progress increases whenever an acknowledgement or data arrives.
func (s *Session) AwaitingPeer() (waiting bool, progress uint64) {
	waiting = len(s.inFlight) > 0 || len(s.downloads) > 0
	for _, state := range s.shared {
		waiting = waiting || state.sink != nil && state.installed == nil
	}
	return waiting, s.receivedCount + s.sentCount - uint64(len(s.inFlight))
}

// IsOver reports whether the session has ended.
func (s *Session) IsOver() bool { return s.stage == stageOver }

// Ended returns a channel that is closed once the session is over and has released its claims and snapshots. It may be called from any
// goroutine.
func (s *Session) Ended() <-chan struct{} { return s.ended }

// dispatch passes a message to the handler for its kind.
func (s *Session) dispatch(ctx context.Context, m Message) error {
	switch m := m.(type) {
	case *Hello:
		return s.handleHello(ctx, m)
	case *Progress:
		return s.handleProgress(m)
	case *Commits:
		return s.handleCommits(ctx, m)
	case *WantCommits:
		return s.handleWantCommits(m)
	case *OutOfReach:
		return s.handleOutOfReach(m)
	case *Edits:
		return s.handleEdits(ctx, m)
	case *WantEdits:
		return s.handleWantEdits(m)
	case *Introductions:
		return s.handleIntroductions(ctx, m)
	case *WantDevices:
		return s.handleWantDevices(m)
	case *Ephemeral:
		return s.handleEphemeral(m)
	case *Goodbye:
		return s.handleGoodbye(m)
	}
	return s.dispatchTransfer(ctx, m)
}

// dispatchTransfer handles the messages that transfer snapshots and blobs.
func (s *Session) dispatchTransfer(ctx context.Context, m Message) error {
	switch m := m.(type) {
	case *SnapshotOffer:
		return s.handleSnapshotOffer(ctx, m)
	case *SnapshotWant:
		return s.handleSnapshotWant(m)
	case *SketchPart:
		return s.handleSketchPart(m)
	case *Snapshot:
		return s.handleSnapshot(ctx, m)
	case *Preview:
		return s.handlePreview(m)
	case *BlobWant:
		return s.handleBlobWant(m)
	case *BlobChunk:
		return s.handleBlobChunk(ctx, m)
	case *BlobHave:
		delete(s.peerLacks, m.Hash)
		s.notePeerHasBlob(m.Hash)
		return nil
	}
	return violation("session.Step", "a message is of an unknown type")
}

// fail ends the session and returns err with the Goodbye message that tells the peer why. There is no message if the session was already
// over or the peer itself ended it.
func (s *Session) fail(err error) ([]Message, error) {
	if s.stage == stageOver {
		return nil, err
	}
	s.finish(err)
	code := fault.CodeOf(err)
	if s.peerClosed {
		return nil, err
	}
	if _, isProtocolCode := errorMessages[code]; !isProtocolCode {
		code = CodeFailure // details of a local failure are not disclosed to the peer
	}
	return []Message{&Goodbye{Code: string(code), Sentence: errorMessages[code].String()}}, err
}

// finish ends the session and releases its claims and snapshots. err is nil for a normal end.
func (s *Session) finish(err error) {
	s.stage = stageOver
	s.releaseBlobs()
	for _, state := range s.shared {
		s.dropSnapshot(state)
	}
	s.markStatusEnded(err)
	close(s.ended)
}

// handleGoodbye ends the session, and returns the peer's reason as an error unless it ended normally.
func (s *Session) handleGoodbye(m *Goodbye) error {
	s.peerClosed = true
	code := fault.Code(m.Code)
	if code == CodeDone {
		s.finish(nil)
		return nil
	}
	if code == CodeHistoryDiffers {
		s.reportDownloadFailed(false)
	}
	if message, known := errorMessages[code]; known {
		return fault.New(code, "session.Goodbye", message)
	}
	return fault.New(CodeFailure, "session.Goodbye", errorMessages[CodeFailure])
}

// sharedSpace returns the state of a shared space, or a protocol violation if the space is not shared.
func (s *Session) sharedSpace(name record.Space) (*spaceState, error) {
	if state := s.shared[name]; state != nil {
		return state, nil
	}
	return nil, violation("session.Step", "data came for a space that is not shared")
}
