package bundle

import (
	"context"
	"crypto/ed25519"
	"io"
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
	"holdfast/sync/peerprogress"
	"holdfast/sync/session"
)

// CommitSelection chooses the commits that a bundle carries.
type CommitSelection string

// The choices.
const (
	MissingOnly CommitSelection = "lacking" // those beyond what its readers are known to hold, or all in the log if nothing is known
	All         CommitSelection = "all"     // all in the log, or a snapshot if the log was trimmed
	None        CommitSelection = "none"
)

// ExportRequest describes the bundle to write. Tentative edits are always included, whoever their author is.
type ExportRequest struct {
	For     record.DeviceID // the intended reader; zero for any device
	Commits CommitSelection // MissingOnly if empty
	Files   bool            // attached files too
	// PartBytes is the maximum size of a part. Zero means a single part of any size.
	PartBytes int64
	// Progress, if set, is called with the number of bytes written so far.
	Progress func(bytes int64)
}

// ExportResult describes a written bundle.
type ExportResult struct {
	Bundle  ID
	Parts   []int64 // their sizes in bytes
	Readers int     // other devices that can read at least some of it
	Content
	FilesAbsent int // files that edits refer to and that this device lacks
}

// Export writes a bundle into an existing, empty folder, as one numbered file per part (see PartName). On failure it leaves nothing
// that could be mistaken for a bundle.
func Export(ctx context.Context, cfg Config, folder string, request ExportRequest) (ExportResult, error) {
	x := &exporter{cfg: &cfg, request: request, readers: map[record.Space]recipients{}}
	if _, err := io.ReadFull(cfg.Random, x.result.Bundle[:]); err != nil {
		return ExportResult{}, fault.Wrap(
			err, fault.Internal, "bundle.Export",
			i18n.T("syncBundle.noRandom", "The offline bundle could not be created because the system's random number generator failed."),
		)
	}
	var err error
	if x.framing, err = newFraming(); err != nil {
		return ExportResult{}, err
	}
	spaces, err := x.selectSpaces()
	if err != nil {
		return ExportResult{}, err
	}
	x.parts = &partSet{folder: folder, head: head{
		Bundle: x.result.Bundle, Cluster: cfg.cluster(), Key: cfg.Credentials.Device().PublicKey(), Made: cfg.Wall().UnixMilli(),
	}}
	defer x.parts.removeIfIncomplete()
	for _, space := range spaces {
		if err := x.writeSpace(ctx, space); err != nil {
			return ExportResult{}, err
		}
	}
	x.result.Parts, err = x.parts.finish(cfg.Credentials.Device().Sign)
	return x.result, err
}

// exporter writes one bundle.
type exporter struct {
	cfg     *Config
	request ExportRequest
	framing *framing
	readers map[record.Space]recipients
	parts   *partSet
	result  ExportResult

	// The state of the space being written.
	space        record.Space
	section      *sectionWriter
	hello        *session.Hello
	offer        *session.SnapshotOffer // set while a snapshot is being written, because each part repeats the offer
	sectionEmpty bool                   // the section holds only its opening messages
	files        map[record.Hash]bool
}

// selectSpaces returns the spaces that both this device and the intended reader may read, and collects the recipients of each. It fails
// if no other device could read the bundle.
func (e *exporter) selectSpaces() ([]record.Space, error) {
	identity := e.cfg.Credentials.Identity()
	all := slices.Concat(identity.Spaces(), e.cfg.Store.Spaces())
	slices.Sort(all)
	all = slices.DeleteFunc(slices.Compact(all), func(space record.Space) bool {
		return !e.cfg.mayHold(space) || !e.request.For.IsZero() && !e.cfg.MayRead(e.request.For, space)
	})
	readerIDs := map[record.DeviceID]bool{}
	for _, space := range all {
		keys := e.cfg.Readers(space)
		for _, key := range keys {
			readerIDs[record.DeviceOf(key)] = true
		}
		own := e.cfg.Credentials.Device().PublicKey()
		if !slices.ContainsFunc(keys, func(key ed25519.PublicKey) bool { return key.Equal(own) }) {
			keys = append(keys, own) // so that the writer can inspect its own bundle
		}
		e.readers[space] = recipientsOf(keys, e.cfg.Log)
	}
	delete(readerIDs, e.cfg.self())
	e.result.Readers = len(readerIDs)
	if e.result.Readers == 0 {
		return nil, fault.New(
			NoReaders,
			"bundle.Export",
			i18n.T(
				"syncBundle.noRecipients",
				"This device does not know any other device of its organisation yet, so no device could read the bundle. Sync with another device once first.",
			),
		)
	}
	return all, nil
}

// baseFrontier returns the frontier after which a space's commits are written: the lowest that the intended readers are known to hold, but
// not beyond this device's own. A node gives a single named reader on an abandoned branch its own frontier, because it needs a snapshot.
// The result is the empty frontier if a reader holds nothing, if nothing useful is known about any reader, or if the request is not for
// missing commits only.
func (e *exporter) baseFrontier(space record.Space) (record.Frontier, error) {
	none := record.Frontier{Space: space}
	if e.request.Commits == All || e.request.Commits == None {
		return none, nil
	}
	devices := []record.DeviceID{e.request.For}
	if e.request.For.IsZero() {
		var err error
		if devices, err = peerprogress.Devices(e.cfg.Store); err != nil {
			return none, err
		}
	}
	mine := e.cfg.Store.Frontier(space)
	lowest := mine
	anyKnown := false
	for _, device := range devices {
		if device == e.cfg.self() || e.cfg.Credentials.Revoked(device) || !e.cfg.MayRead(device, space) {
			continue
		}
		frontiers, err := peerprogress.Load(e.cfg.Store, device)
		if err != nil {
			return none, err
		}
		at := slices.IndexFunc(frontiers, func(f record.Frontier) bool { return f.Space == space })
		switch {
		case at >= 0 && frontiers[at].Commit == 0, at < 0 && space.IsRestricted():
			return none, nil // it has nothing yet
		case at >= 0 && !e.request.For.IsZero() && e.cfg.isAbandoned(frontiers[at]) && e.cfg.Credentials.Identity().Role == enrol.Node:
			return frontiers[at], nil // it needs a snapshot, which only a node can provide
		case at >= 0 && frontiers[at].Generation != mine.Generation:
			return none, nil // it may have joined this generation since, at any commit
		case at < 0:
			if e.request.For.IsZero() {
				continue // nothing useful is known about it
			}
			return none, nil
		}
		anyKnown = true
		if frontiers[at].Commit < lowest.Commit {
			lowest = frontiers[at]
		}
	}
	if !anyKnown {
		return none, nil
	}
	return lowest, nil
}

// writeSpace writes one space. It runs a session against a simulated peer that is at the base frontier, accepts everything and requests
// only files.
func (e *exporter) writeSpace(ctx context.Context, space record.Space) error {
	base, err := e.baseFrontier(space)
	if err != nil {
		return err
	}
	e.space, e.offer, e.files = space, nil, map[record.Hash]bool{}
	cfg := session.Config{
		Self: e.cfg.self(), Role: session.RoleDesktop, Cluster: e.cfg.cluster(), Spaces: []record.Space{space}, Devices: e.cfg.Devices,
		Snapshots: e.cfg.Snapshots, SnapshotAbove: 1 << 62, Blobs: e.cfg.Blobs, Generations: e.cfg.generationsForExport(), Log: e.cfg.Log,
	}
	if base.Commit == 0 && e.mayReplaceAbandonedState() {
		cfg.SnapshotAbove = 1 // zero would select the default
	}
	s := session.New(cfg, e.cfg.Store)
	defer s.End()
	e.hello = s.Start()[0].(*session.Hello)
	if e.cfg.HasOutdatedNode != nil && e.cfg.HasOutdatedNode() {
		e.hello.Protocol.From = session.ProtocolTo // Only upgraded devices can import it, and they pass nothing on to that node.
	}
	e.result.space(space).Generation = e.cfg.Store.Frontier(space).Generation
	if err := e.beginSection(); err != nil {
		return err
	}
	reader := &session.Hello{
		Protocol: e.hello.Protocol, Format: e.hello.Format, Cluster: cfg.Cluster, Role: session.RoleDesktop,
		Positions: []session.Position{{Frontier: base}}, OwnCommits: e.request.Commits == None,
		AcceptsReplacement: e.cfg.Credentials.Identity().Role == enrol.Node,
	}
	received := uint64(0)
	if err := e.exchange(ctx, s, reader, &received); err != nil {
		return err
	}
	if err := e.addAllFilesIfNeeded(); err != nil {
		return err
	}
	if err := e.writeFiles(ctx, s, &received); err != nil {
		return err
	}
	return e.endSection()
}

// exchange drives the sync session whose output fills an offline bundle, playing the part of its peer. It passes m to the session, writes
// the replies to the bundle, accepts any snapshot offer and acknowledges data until no more comes. received counts the data messages.
func (e *exporter) exchange(ctx context.Context, s *session.Session, m session.Message, received *uint64) error {
	for m != nil {
		if err := ctx.Err(); err != nil {
			return err
		}
		replies, err := s.Step(ctx, m)
		if err != nil {
			return err
		}
		m = nil
		before := *received
		for _, reply := range replies {
			offered, err := e.recordMessage(reply, received)
			if err != nil {
				return err
			}
			if offered {
				m = &session.SnapshotWant{Space: e.space}
			}
		}
		if m == nil && *received > before {
			m = &session.Progress{Received: *received}
		}
	}
	return nil
}

// recordMessage writes a session's message to the bundle, counts it, notes the files that its edits refer to, and reports whether it is
// a snapshot offer. It increments received for a message that must be acknowledged. Requests and missing files are not written.
func (e *exporter) recordMessage(m session.Message, received *uint64) (offered bool, err error) {
	counts := e.result.space(e.space)
	switch m := m.(type) {
	case *session.SnapshotOffer:
		m.RecordsFirst = false // the reader relies on key order
		e.offer = m
		counts.Snapshot, counts.To = true, m.Frontier.Commit
		return true, e.write(m)
	case *session.Snapshot:
		*received++
		err := e.write(m)
		if m.Chunk.Done {
			e.offer = nil
		}
		return false, err
	case *session.Commits:
		*received++
		counts.addCommits(m.From, uint64(len(m.Rows)))
		for i := range m.Rows {
			if m.Rows[i].Sealed != nil {
				e.addFilesOf(m.Rows[i].Sealed, m.From+uint64(i))
			}
		}
	case *session.Edits:
		*received++
		counts.Edits += len(m.Run)
		for i := range m.Run {
			e.addFilesOf(&m.Run[i], 0)
		}
	case *session.BlobChunk:
		if m.Missing {
			e.result.FilesAbsent++
			return false, nil
		}
		*received++
		if m.Offset+uint64(len(m.Bytes)) == m.Total {
			e.result.Files++
		}
	case *session.OutOfReach:
		counts.Incomplete = true
	case *session.Goodbye:
		return false, fault.New(
			fault.Conflict, "bundle.Export",
			i18n.T("syncBundle.erasedMeanwhile", "Data was erased or restricted while the offline bundle was being written. Create it again."),
		)
	case *session.Introductions:
	default:
		return false, nil // messages that expect an answer are not written
	}
	return false, e.write(m)
}

// addFilesOf marks the files that an edit refers to for inclusion, if files are requested. commit is 0 for a tentative edit.
func (e *exporter) addFilesOf(sealed *record.Sealed, commit uint64) {
	if !e.request.Files || e.cfg.Blobs == nil {
		return
	}
	edit, err := record.Open(*sealed)
	if err != nil {
		return // made by a newer Holdfast: its files travel once it is understood
	}
	for _, hash := range edit.Blobs {
		if commit == 0 || !e.isUnneeded(hash, commit) {
			e.files[hash] = true
		}
	}
}

// addAllFilesIfNeeded includes every file of the space if its commits were written as a snapshot or left out, as happens after an
// erasure. In that case no edit tells which files a reader lacks.
func (e *exporter) addAllFilesIfNeeded() error {
	counts := e.result.space(e.space)
	if !counts.Snapshot && !counts.Incomplete || !e.request.Files || e.cfg.Blobs == nil {
		return nil
	}
	referenced, err := e.cfg.Blobs.ReferencedIn(e.space)
	for _, hash := range referenced {
		e.files[hash] = true
	}
	return err
}

// writeFiles requests the included files from the session one by one, in order of their hashes, and writes them to the bundle. It
// increments received for each message that must be acknowledged.
func (e *exporter) writeFiles(ctx context.Context, s *session.Session, received *uint64) error {
	hashes := slices.SortedFunc(maps.Keys(e.files), func(a, b record.Hash) int { return slices.Compare(a[:], b[:]) })
	for _, hash := range hashes {
		if err := e.exchange(ctx, s, &session.BlobWant{Hash: hash}, received); err != nil {
			return err
		}
	}
	return nil
}

// write adds a message to the bundle and reports progress, starting a new part if the current one is full. It fails with fault.Invalid
// if the message alone exceeds the part size.
func (e *exporter) write(m session.Message) error {
	frame, err := e.encode(m)
	if err != nil {
		return err
	}
	if limit := e.request.PartBytes; limit > 0 && e.section.partSizeAfter(len(frame)) > limit {
		if e.sectionEmpty && e.parts.hasSingleSection() {
			return fault.New(
				fault.Invalid, "bundle.Export",
				i18n.T(
					"syncBundle.partsTooSmall",
					"Parts of {{.bytes}} bytes are too small to hold a single message. Choose a larger part size.", "bytes", limit,
				),
			)
		}
		if err := e.continueInNewPart(); err != nil {
			return err
		}
		if e.section.partSizeAfter(len(frame)) > limit {
			return fault.New(
				fault.Invalid, "bundle.Export",
				i18n.T(
					"syncBundle.partsTooSmall",
					"Parts of {{.bytes}} bytes are too small to hold a single message. Choose a larger part size.", "bytes", limit,
				),
			)
		}
	}
	e.sectionEmpty = false
	if err := e.section.write(frame); err != nil {
		return e.parts.wrapError(err)
	}
	if e.request.Progress != nil {
		e.request.Progress(e.parts.size())
	}
	return nil
}

// encode returns a session message as a transport frame.
func (e *exporter) encode(m session.Message) ([]byte, error) {
	raw, err := session.Encode(m)
	if err != nil {
		return nil, err
	}
	return e.framing.frame(raw)
}

// continueInNewPart ends the current part and reopens the space's section in a new one.
func (e *exporter) continueInNewPart() error {
	if err := e.endSection(); err != nil {
		return err
	}
	if err := e.parts.closePart(); err != nil {
		return err
	}
	return e.beginSection()
}

// beginSection starts the space's section with the writer's certificate, its Hello and any snapshot offer in progress.
func (e *exporter) beginSection() error {
	part, err := e.parts.partForNewSection()
	if err != nil {
		return err
	}
	if e.section, err = newSectionWriter(part, e.readers[e.space]); err != nil {
		return e.parts.wrapError(err)
	}
	raw, err := record.Encode(sectionHeader{
		Bundle: e.result.Bundle, Number: uint64(e.parts.number()), Certificate: e.cfg.Credentials.Membership().Certificate, Space: e.space,
	})
	if err != nil {
		return err
	}
	frames := make([][]byte, 0, 3)
	first, err := e.framing.frame(raw)
	if err != nil {
		return err
	}
	frames = append(frames, first)
	opening := []session.Message{e.hello}
	if e.offer != nil {
		opening = append(opening, e.offer)
	}
	for _, m := range opening {
		frame, err := e.encode(m)
		if err != nil {
			return err
		}
		frames = append(frames, frame)
	}
	e.sectionEmpty = true
	for _, frame := range frames {
		if err := e.section.write(frame); err != nil {
			return e.parts.wrapError(err)
		}
	}
	return nil
}

// endSection flushes and closes the current space's section.
func (e *exporter) endSection() error { return e.parts.wrapError(e.section.close()) }
