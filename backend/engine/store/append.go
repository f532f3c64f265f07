package store

import (
	"context"
	"io"
	"maps"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

const (
	appendQueue    = 256      // calls of Append that can be queued without blocking
	groupBytesMax  = 4 << 20  // maximum bytes covered by one journal sync, not counting its first save
	appendBytesMax = 64 << 20 // maximum bytes saved by one call of Append
	saltBytes      = 16
)

// appendRequest is one call of Append, queued for the appender goroutine.
type appendRequest struct {
	drafts  []record.Draft
	reissue []reissue // parallel to drafts, or nil
	done    chan appendResult

	ids   []record.EditID
	edits []*record.Edit
	save  save
}

// reissue marks a draft as the resubmission of a local edit whose id was taken by other content.
type reissue struct {
	lost lostEdit
	time clock.Stamp // the original edit's time, which is preserved
}

type appendResult struct {
	ids []record.EditID
	err error
}

// Append saves the drafts as one or more signed batches of this device, in the spaces that the Router chooses if one is set, and returns
// their ids in order. When it returns, the edits are durable in the journal, visible in views and published to subscribers, who may learn
// of a bulk save's new records up to a second later. Either all drafts are saved or none. Concurrent callers share one sync. The drafts
// must not be modified afterwards.
func (s *Store) Append(ctx context.Context, drafts ...record.Draft) ([]record.EditID, error) {
	if len(drafts) == 0 {
		return nil, nil
	}
	return s.appendRouted(ctx, drafts)
}

// append queues a request for the appender and waits for its result. Cancelling ctx has an effect only until the request is queued.
func (s *Store) append(ctx context.Context, r *appendRequest) ([]record.EditID, error) {
	select {
	case s.requests <- r:
	case <-ctx.Done():
		return nil, fault.Wrap(
			ctx.Err(), fault.Unavailable, "store.Append", i18n.T("store.saveCancelled", "Saving was cancelled. Nothing was saved."),
		)
	case <-s.stop:
		return nil, errClosed
	}
	select {
	case result := <-r.done: // ctx is ignored from here on: the save will soon succeed or fail, and the caller must learn which
		return result.ids, result.err
	case <-s.stop:
	}
	s.stopped.Wait()
	select {
	case result := <-r.done:
		return result.ids, result.err
	default:
		return nil, errClosed
	}
}

// appendLoop is the appender, the only goroutine that writes the journal. Until the store closes, it writes queued saves in groups, trims
// the journal and reissues edits that lost their ids. With Config.Manual, it trims and reissues only on a settle request.
func (s *Store) appendLoop() {
	trimRequested, lost := s.trimSignal, s.reissueSignal
	if s.cfg.Manual {
		trimRequested, lost = nil, nil
	}
	for {
		select {
		case <-s.stop:
			return
		case <-trimRequested:
			s.trimJournal()
		case <-lost:
			s.reissueLost()
		case done := <-s.settleRequests:
			s.runPendingWork()
			close(done)
		case r := <-s.requests:
			small, large := s.collectRequests(r)
			for _, group := range [][]*appendRequest{small, large} {
				if len(group) > 0 {
					s.appendGroup(group)
				}
			}
		}
	}
}

// collectRequests takes the requests that queued up during the previous write, up to about groupBytesMax. It returns them, with first,
// split by their number of edits, so that interactive saves (small) are written before the bulk saves of an import or the system (large).
func (s *Store) collectRequests(first *appendRequest) (small, large []*appendRequest) {
	sort := func(r *appendRequest) {
		if len(r.drafts) < bulkSaveEdits {
			small = append(small, r)
		} else {
			large = append(large, r)
		}
	}
	sort(first)
	for size := 0; size < groupBytesMax; {
		select {
		case r := <-s.requests:
			sort(r)
			for i := range r.drafts {
				size += estimateDraftBytes(&r.drafts[i])
			}
		default:
			return small, large
		}
	}
	return small, large
}

// estimateDraftBytes estimates an edit's size.
func estimateDraftBytes(d *record.Draft) int {
	size := 256
	for i := range d.Mutations {
		size += 64 + len(d.Mutations[i].Value) + len(d.Mutations[i].Base)
	}
	return size
}

// appendGroup seals a group of saves, writes them with one journal sync, makes them visible and replies to the callers. Saves may become
// visible before the sync, but success is reported only after it. A save that cannot be sealed fails alone, whereas a journal error fails
// them all.
func (s *Store) appendGroup(group []*appendRequest) {
	s.resetSkewedClock()
	s.dropEndedIncarnations()
	staged := map[record.Space]ownTail{}
	var sealed []*appendRequest
	var saves []save
	for _, r := range group {
		if err := s.sealDrafts(r, staged); err != nil {
			clear(s.actionTails)
			r.done <- appendResult{err: err}
			continue
		}
		sealed, saves = append(sealed, r), append(saves, r.save)
	}
	if len(sealed) == 0 {
		return
	}
	published, flushNow := false, false
	err := s.writeJournal(saves, func() {
		if published = canPublishBeforeSync(sealed); published {
			flushNow = s.publishSaves(sealed)
		}
	})
	if err != nil {
		clear(s.actionTails)
		s.failSaves(sealed, published, err)
		return
	}
	maps.Copy(s.ownTails, staged)
	s.health.journalBytes.Store(s.journal.totalBytes())
	if !published {
		flushNow = s.publishSaves(sealed)
	}
	for _, r := range sealed {
		r.done <- appendResult{ids: r.ids}
	}
	if flushNow {
		s.flushSaves()
	}
	s.retryReissue()
}

// writeJournal checks for disk space and durably appends the saves to the journal. It calls written, if not nil, between writing and
// syncing.
func (s *Store) writeJournal(saves []save, written func()) error {
	size := 0
	for i := range saves {
		for n := range saves[i].edits {
			size += len(saves[i].edits[n].Sealed.Header) + len(saves[i].edits[n].Sealed.Payload)
		}
	}
	if err := s.journalDiskGuard.check(size); err != nil {
		return err
	}
	return s.journal.append(saves, written)
}

// sealDrafts turns the drafts of a request into edits, chained and signed in batches per space, and stores them in the request. It fails
// for a retired space or an oversized save, and starts a new incarnation where a draft or blocksTransferIn asks for one. staged holds
// this device's newest unwritten edit in each space, and is updated only on success.
func (s *Store) sealDrafts(r *appendRequest, staged map[record.Space]ownTail) error {
	updated := maps.Clone(staged)
	remaining := map[record.Space]int{}
	for i := range r.drafts {
		if !r.drafts[i].IsTransfer() && r.drafts[i].Client == nil {
			remaining[r.drafts[i].Space]++
		}
	}
	batches := map[record.Space]*unsignedBatch{}
	size, overtakes := 0, s.overtakesImport(r)
	for i := range r.drafts {
		d := &r.drafts[i]
		if err := s.checkNotRetired(d.Space); err != nil {
			return err
		}
		var err error
		switch {
		case d.Client != nil:
			err = s.sealClientAction(r, i)
		case d.IsTransfer():
			err = s.sealTransfer(r, i)
		case overtakes:
			err = s.sealOvertaking(r, i)
		default:
			var tail ownTail
			tail, err = s.ownTailIn(d.Space, updated)
			if err == nil && batches[d.Space] == nil && (d.StartsIncarnation || s.blocksTransferIn(r.drafts, d.Space, tail.Incarnation)) {
				tail, err = s.newOwnTail()
			}
			if err != nil {
				return errNoRandom(err)
			}
			if batches[d.Space] == nil {
				batches[d.Space] = &unsignedBatch{}
			}
			remaining[d.Space]--
			updated[d.Space], err = s.sealDraft(r, i, tail, batches[d.Space], remaining[d.Space] == 0)
		}
		if err != nil {
			return err
		}
		last := &r.edits[len(r.edits)-1].Sealed
		if size += len(last.Header) + len(last.Payload); size > appendBytesMax {
			return fault.New(
				fault.Invalid, "store.Append",
				i18n.T(
					"store.saveTooLarge", "More than {{.max}} MiB cannot be saved at once. Save it in several steps.", "max",
					appendBytesMax>>20,
				),
			)
		}
	}
	maps.Copy(staged, updated)
	return nil
}

// sealTransfer seals r.drafts[at] as an incarnation of its own, so that the transfer can be resubmitted after a recovery whichever other
// edits were erased.
func (s *Store) sealTransfer(r *appendRequest, at int) error {
	tail, err := s.newOwnTail()
	if err != nil {
		return errNoRandom(err)
	}
	_, err = s.sealDraft(r, at, tail, &unsignedBatch{}, true)
	return err
}

// errNoRandom returns the error of a save for which no random bytes could be read.
func errNoRandom(cause error) error {
	return fault.Wrap(
		cause, fault.Internal, "store.Append", i18n.T("store.noRandom", "The system's random number generator failed. Nothing was saved."),
	)
}

// unsignedBatch counts the edits and bytes sealed since the last signature.
type unsignedBatch struct{ edits, bytes int }

// sealDraft encodes r.drafts[at] as the edit that follows tail, the end of this device's edit chain, adds it to r and returns the new end.
// b counts the edits and bytes since the last signature; the edit is signed if last is set or b reaches the batch limit.
func (s *Store) sealDraft(r *appendRequest, at int, tail ownTail, b *unsignedBatch, last bool) (ownTail, error) {
	d := &r.drafts[at]
	h := record.Header{
		Format: record.FormatVersion, ID: record.EditID{Incarnation: tail.Incarnation, Sequence: tail.Sequence + 1}, Previous: tail.Hash,
		Author: d.Author, Space: d.Space, Action: d.Action, MaySkip: d.MaySkip,
	}
	switch {
	case r.reissue != nil:
		h.Time = r.reissue[at].time
	case d.Client != nil:
		h.Time = d.Time
	default:
		h.Time = s.now()
	}
	p := record.Payload{
		Salt: make([]byte, saltBytes), Mutations: d.Mutations, Blobs: d.Blobs, OnBehalfOf: d.OnBehalfOf, UndoesImport: d.UndoesImport,
	}
	p.First = record.FirstOfAction(r.drafts, r.ids[:at], h.ID)
	if r.reissue != nil {
		p.Mutations = remapSeenIDs(d.Mutations, r.reissue[:at], r.ids)
	}
	if earlier := d.Follows - 1; earlier >= 0 {
		p.Mutations = append(slices.Clip(p.Mutations), record.AfterNote(r.drafts[earlier].Mutations[0].Record, r.ids[earlier]))
	}
	if _, err := io.ReadFull(s.cfg.Random, p.Salt); err != nil {
		return tail, errNoRandom(err)
	}
	sealed, err := record.Seal(h, p)
	if err != nil {
		return tail, err
	}
	hash := sealed.Hash()
	b.edits++
	b.bytes += len(sealed.Header) + len(sealed.Payload)
	if last || b.edits >= limit.BatchEdits || b.bytes >= limit.BatchBytes {
		sealed.Signature = s.cfg.Device.Sign(hash[:])
		*b = unsignedBatch{}
	}
	edit, err := record.Open(sealed) // never save an edit that cannot be decoded again
	if err != nil {
		return tail, err
	}
	if edit.Unreadable != "" {
		return tail, fault.New(
			fault.Invalid, "store.Append",
			i18n.T("store.invalidEdit", "The edit is not valid and was not saved ({{.detail}}).", "detail", edit.Unreadable),
		)
	}
	r.addEdit(edit, at)
	return ownTail{tail.Incarnation, h.ID.Sequence, hash}, nil
}

// addEdit records e, the sealed form of the draft at index at, in the request and its journal save.
func (r *appendRequest) addEdit(e *record.Edit, at int) {
	r.ids, r.edits = append(r.ids, e.ID), append(r.edits, e)
	entry := journalEdit{Sealed: e.Sealed}
	if r.reissue != nil {
		entry.Lost = &r.reissue[at].lost
	}
	r.save.edits, r.save.headers = append(r.save.edits, entry), append(r.save.headers, e.Header)
}

// now advances the store's hybrid clock and returns a stamp later than every commit in this store, even if the wall clock is behind.
func (s *Store) now() clock.Stamp {
	at := s.hybrid.Load().Now()
	if floor := s.newestCommitTime(); at <= floor {
		s.hybrid.Store(clock.NewHybrid(s.cfg.Wall, floor))
		at = s.hybrid.Load().Now()
	}
	return at
}

// resetSkewedClock moves the hybrid clock back to the wall clock after a wrong wall clock was corrected. It does nothing while a commit or
// one of this device's tentative edits is far ahead, because later edits must sort after it. Other replicas may still hold edits with the
// wrong time as tentative, and stamps must increase within an incarnation, so new incarnations are started.
func (s *Store) resetSkewedClock() {
	if !s.hybrid.Load().IsFarAhead() {
		return
	}
	floor := s.newestCommitTime()
	corrected := clock.NewHybrid(s.cfg.Wall, floor)
	if corrected.IsFarAhead() || s.hasFutureOwnEdit(floor) {
		return
	}
	s.hybrid.Store(corrected)
	s.startNewIncarnations()
}

// hasFutureOwnEdit reports whether a tentative edit of this device is stamped later than both floor and anything the wall clock could
// produce.
func (s *Store) hasFutureOwnEdit(floor clock.Stamp) bool {
	bound := max(floor, clock.At(s.cfg.Wall()).Add(limit.ClockStepMax))
	s.mu.RLock()
	defer s.mu.RUnlock()
	for of, tail := range s.pending.tails {
		if of.Device == s.device && tail[len(tail)-1].Time > bound {
			return true
		}
	}
	return false
}

// newestCommitTime returns the time of the newest commit in any space, or zero if there is none.
func (s *Store) newestCommitTime() (newest clock.Stamp) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for _, f := range s.frontiers {
		newest = max(newest, f.Time)
	}
	return newest
}

// trimJournal removes the oldest segments whose edits are all committed or handed over, after syncing the database. If a rotation was
// requested, it first closes the current segment. After Open or Leave it also erases the edits of restricted spaces that this device has
// left; see scrubJournal. Failures are only logged.
func (s *Store) trimJournal() {
	done := func(at spaceIncarnation, sequence uint64) bool {
		s.mu.RLock()
		defer s.mu.RUnlock()
		return at.Device != s.device || !s.closed && s.decidedSequence(at) >= sequence
	}
	if s.rotate.Swap(false) {
		if err := s.journal.close(); err != nil {
			s.cfg.Log.Warn("a journal segment could not be closed", "error", err)
		}
	}
	if err := s.journal.trim(done, s.syncDatabase); err != nil {
		s.cfg.Log.Warn("the journal could not be trimmed; this will be retried", "error", err)
	}
	if !s.isScrubbed.Swap(true) {
		if err := s.scrubJournal(); err != nil {
			s.isScrubbed.Store(false)
			s.cfg.Log.Warn("restricted edits could not be erased from the journal; this will be retried", "error", err)
		}
	}
	s.health.journalBytes.Store(s.journal.totalBytes())
}
