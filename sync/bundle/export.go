package bundle

import (
	"context"
	"io"
	"slices"

	"holdfast/backend/core/fault"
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
			err, fault.Internal, "bundle.Export", "This machine gave no random numbers, so no bundle could be made.",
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
func (x *exporter) selectSpaces() ([]record.Space, error) {
	identity := x.cfg.Credentials.Identity()
	all := slices.Concat(identity.Spaces(), x.cfg.Store.Spaces())
	slices.Sort(all)
	all = slices.DeleteFunc(slices.Compact(all), func(space record.Space) bool {
		return !identity.MayRead(space) || !x.request.For.IsZero() && !x.cfg.MayRead(x.request.For, space)
	})
	readerIDs := map[record.DeviceID]bool{}
	for _, space := range all {
		keys := x.cfg.Readers(space)
		for _, key := range keys {
			readerIDs[record.DeviceOf(key)] = true
		}
		own := x.cfg.Credentials.Device().PublicKey()
		if !readerIDs[x.cfg.self()] {
			keys = append(keys, own) // so that the writer can inspect its own bundle
		}
		x.readers[space] = recipientsOf(keys, x.cfg.Log)
	}
	delete(readerIDs, x.cfg.self())
	x.result.Readers = len(readerIDs)
	if x.result.Readers == 0 {
		return nil, fault.New(
			NoReaders,
			"bundle.Export",
			"This device knows no other device of its organisation yet, so nobody could read the bundle. Let it meet another device once.",
		)
	}
	return all, nil
}

// baseFrontier returns the frontier after which a space's commits are written: the lowest that the intended readers are known to hold.
// It is the empty frontier if nothing useful is known about them, or if the request is not for missing commits only.
func (x *exporter) baseFrontier(space record.Space) (record.Frontier, error) {
	none := record.Frontier{Space: space}
	if x.request.Commits == All || x.request.Commits == None {
		return none, nil
	}
	devices := []record.DeviceID{x.request.For}
	if x.request.For.IsZero() {
		var err error
		if devices, err = peerprogress.Devices(x.cfg.Store); err != nil {
			return none, err
		}
	}
	mine := x.cfg.Store.Frontier(space)
	lowest := mine
	anyKnown := false
	for _, device := range devices {
		if device == x.cfg.self() || x.cfg.Credentials.Revoked(device) || !x.cfg.MayRead(device, space) {
			continue
		}
		frontiers, err := peerprogress.Load(x.cfg.Store, device)
		if err != nil {
			return none, err
		}
		at := slices.IndexFunc(frontiers, func(f record.Frontier) bool { return f.Space == space })
		switch {
		case at >= 0 && frontiers[at].Commit == 0:
			return none, nil // it has nothing yet
		case at >= 0 && !x.request.For.IsZero() && x.cfg.isAbandoned(frontiers[at]):
			return frontiers[at], nil // it needs a snapshot, which only a node can provide
		case at < 0 || frontiers[at].Generation != mine.Generation:
			if x.request.For.IsZero() {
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
func (x *exporter) writeSpace(ctx context.Context, space record.Space) error {
	base, err := x.baseFrontier(space)
	if err != nil {
		return err
	}
	x.space, x.offer, x.files = space, nil, map[record.Hash]bool{}
	cfg := session.Config{
		Self: x.cfg.self(), Role: session.RoleDesktop, Cluster: x.cfg.cluster(), Spaces: []record.Space{space}, Devices: x.cfg.Devices,
		Snapshots: x.cfg.Snapshots, SnapshotAbove: 1 << 62, Blobs: x.cfg.Blobs, Generations: x.cfg.generationsForExport(), Log: x.cfg.Log,
	}
	s := session.New(cfg, x.cfg.Store)
	defer s.End()
	x.hello = s.Start()[0].(*session.Hello)
	x.result.space(space).Generation = x.cfg.Store.Frontier(space).Generation
	if err := x.beginSection(); err != nil {
		return err
	}
	reader := &session.Hello{
		Protocol: x.hello.Protocol, Format: x.hello.Format, Cluster: cfg.Cluster, Role: session.RoleDesktop,
		Positions: []session.Position{{Frontier: base}}, OwnCommits: x.request.Commits == None,
		AcceptsReplacement: x.cfg.Credentials.Identity().Role == enrol.Node,
	}
	received := uint64(0)
	if err := x.exchange(ctx, s, reader, &received); err != nil {
		return err
	}
	if err := x.addAllFilesIfNeeded(); err != nil {
		return err
	}
	if err := x.writeFiles(ctx, s, &received); err != nil {
		return err
	}
	return x.endSection()
}

// exchange passes a message of the simulated reader to the session and writes the replies, acknowledging them until the session has
// nothing more to send.
func (x *exporter) exchange(ctx context.Context, s *session.Session, m session.Message, received *uint64) error {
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
			offered, err := x.recordMessage(reply, received)
			if err != nil {
				return err
			}
			if offered {
				m = &session.SnapshotWant{Space: x.space}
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
func (x *exporter) recordMessage(m session.Message, received *uint64) (offered bool, err error) {
	counts := x.result.space(x.space)
	switch m := m.(type) {
	case *session.SnapshotOffer:
		m.RecordsFirst = false // the reader relies on key order
		x.offer = m
		counts.Snapshot, counts.To = true, m.Frontier.Commit
		return true, x.write(m)
	case *session.Snapshot:
		*received++
		err := x.write(m)
		if m.Chunk.Done {
			x.offer = nil
		}
		return false, err
	case *session.Commits:
		*received++
		counts.addCommits(m.From, uint64(len(m.Rows)))
		for i := range m.Rows {
			if m.Rows[i].Sealed != nil {
				x.addFilesOf(m.Rows[i].Sealed)
			}
		}
	case *session.Edits:
		*received++
		counts.Edits += len(m.Run)
		for i := range m.Run {
			x.addFilesOf(&m.Run[i])
		}
	case *session.BlobChunk:
		if m.Missing {
			x.result.FilesAbsent++
			return false, nil
		}
		*received++
		if m.Offset+uint64(len(m.Bytes)) == m.Total {
			x.result.Files++
		}
	case *session.OutOfReach:
		counts.Incomplete = true
	case *session.Introductions:
	default:
		return false, nil // messages that expect an answer are not written
	}
	return false, x.write(m)
}

// addFilesOf marks the files that an edit refers to for inclusion, if files are requested.
func (x *exporter) addFilesOf(sealed *record.Sealed) {
	if !x.request.Files || x.cfg.Blobs == nil {
		return
	}
	edit, err := record.Open(*sealed)
	if err != nil {
		return // made by a newer Holdfast: its files travel once it is understood
	}
	for _, hash := range edit.Blobs {
		x.files[hash] = true
	}
}

// addAllFilesIfNeeded includes every file of the space if its commits were written as a snapshot or left out, as happens after an
// erasure. In that case no edit tells which files a reader lacks.
func (x *exporter) addAllFilesIfNeeded() error {
	counts := x.result.space(x.space)
	if !counts.Snapshot && !counts.Incomplete || !x.request.Files || x.cfg.Blobs == nil {
		return nil
	}
	referenced, err := x.cfg.Blobs.ReferencedIn(x.space)
	for _, hash := range referenced {
		x.files[hash] = true
	}
	return err
}

// writeFiles writes the included files one by one, in order of their hashes.
func (x *exporter) writeFiles(ctx context.Context, s *session.Session, received *uint64) error {
	hashes := make([]record.Hash, 0, len(x.files))
	for hash := range x.files {
		hashes = append(hashes, hash)
	}
	slices.SortFunc(hashes, func(a, b record.Hash) int { return slices.Compare(a[:], b[:]) })
	for _, hash := range hashes {
		if err := x.exchange(ctx, s, &session.BlobWant{Hash: hash}, received); err != nil {
			return err
		}
	}
	return nil
}

// write adds a message to the bundle and reports progress, starting a new part if the current one is full. It fails with fault.Invalid
// if the message alone exceeds the part size.
func (x *exporter) write(m session.Message) error {
	frame, err := x.encode(m)
	if err != nil {
		return err
	}
	if limit := x.request.PartBytes; limit > 0 && x.section.partSizeAfter(len(frame)) > limit {
		if x.sectionEmpty && x.parts.hasSingleSection() {
			return fault.Newf(
				fault.Invalid, "bundle.Export", "Parts of %d bytes are too small: one message alone takes more. Choose larger parts.",
				limit,
			)
		}
		if err := x.continueInNewPart(); err != nil {
			return err
		}
		if x.section.partSizeAfter(len(frame)) > limit {
			return fault.Newf(
				fault.Invalid, "bundle.Export", "Parts of %d bytes are too small: one message alone takes more. Choose larger parts.",
				limit,
			)
		}
	}
	x.sectionEmpty = false
	if err := x.section.write(frame); err != nil {
		return x.parts.wrapError(err)
	}
	if x.request.Progress != nil {
		x.request.Progress(x.parts.size())
	}
	return nil
}

// encode returns a session message as a transport frame.
func (x *exporter) encode(m session.Message) ([]byte, error) {
	raw, err := session.Encode(m)
	if err != nil {
		return nil, err
	}
	return x.framing.frame(raw)
}

// continueInNewPart ends the current part and reopens the space's section in a new one.
func (x *exporter) continueInNewPart() error {
	if err := x.endSection(); err != nil {
		return err
	}
	if err := x.parts.closePart(); err != nil {
		return err
	}
	return x.beginSection()
}

// beginSection starts the space's section with the writer's certificate, its Hello and any snapshot offer in progress.
func (x *exporter) beginSection() error {
	part, err := x.parts.partForNewSection()
	if err != nil {
		return err
	}
	if x.section, err = newSectionWriter(part, x.readers[x.space]); err != nil {
		return x.parts.wrapError(err)
	}
	raw, err := record.Encode(sectionHeader{
		Bundle: x.result.Bundle, Number: uint64(x.parts.number()), Certificate: x.cfg.Credentials.Membership().Certificate, Space: x.space,
	})
	if err != nil {
		return err
	}
	frames := make([][]byte, 0, 3)
	first, err := x.framing.frame(raw)
	if err != nil {
		return err
	}
	frames = append(frames, first)
	opening := []session.Message{x.hello}
	if x.offer != nil {
		opening = append(opening, x.offer)
	}
	for _, m := range opening {
		frame, err := x.encode(m)
		if err != nil {
			return err
		}
		frames = append(frames, frame)
	}
	x.sectionEmpty = true
	for _, frame := range frames {
		if err := x.section.write(frame); err != nil {
			return x.parts.wrapError(err)
		}
	}
	return nil
}

func (x *exporter) endSection() error { return x.parts.wrapError(x.section.close()) }
