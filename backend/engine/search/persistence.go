package search

import (
	"context"
	"errors"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// loadSegments opens the segments and marks documents that newer segments supersede as deleted. If one cannot be opened, it resets the
// index. It is called with mu held, so that all other calls wait, and releases it.
func (x *Index) loadSegments(stored *manifest) {
	defer x.mu.Unlock()
	for _, number := range stored.Segments {
		s, err := openSegment(x.config.Dir, number, x.config.Key)
		if err != nil {
			x.reset(err)
			return
		}
		for _, older := range x.segments {
			for _, id := range s.ids {
				older.deleteRecord(id)
			}
		}
		x.segments = append(x.segments, s)
		x.lastSegmentNumber = max(x.lastSegmentNumber, number)
	}
}

// rotateMemtable hands the active memtable over for flushing and starts a new one. The caller holds mu.
func (x *Index) rotateMemtable() {
	x.flushing, x.active = x.active, newMemtable()
	x.flushing.checkpoint = x.validCheckpoint()
}

// validCheckpoint returns the checkpoint for the documents added so far, or "" during a rebuild. The caller holds mu.
func (x *Index) validCheckpoint() string {
	if x.rebuilding {
		return ""
	}
	return x.checkpoint
}

// nextSegmentNumber allocates the number of a new segment. The caller holds mu.
func (x *Index) nextSegmentNumber() uint64 {
	x.lastSegmentNumber++
	return x.lastSegmentNumber
}

// runFlusher flushes new documents to disk until the context ends.
func (x *Index) runFlusher(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-x.flushWanted:
		}
		select {
		case <-ctx.Done():
			return
		case <-x.flushNow:
		case <-time.After(x.config.SaveDelay):
		}
		if err := x.flush(); err != nil {
			x.config.Log.Error("search index could not be written; it is tried again with the next change", "error", err)
		}
	}
}

// flush writes one memtable to disk: the one that is already waiting, or else the active one.
func (x *Index) flush() error {
	x.manifestMu.Lock()
	defer x.manifestMu.Unlock()
	x.mu.Lock()
	if x.flushing == nil {
		if x.isFlushed() {
			x.mu.Unlock()
			return nil
		}
		x.rotateMemtable()
	}
	table, number := x.flushing, x.nextSegmentNumber()
	x.mu.Unlock()
	written, err := x.persistMemtable(table, number)
	x.mu.Lock()
	defer x.mu.Unlock()
	defer x.flushed.Broadcast()
	if x.flushFailed = err != nil; x.flushFailed {
		return err
	}
	if written != nil {
		written.docTable = table.docTable // some may have been deleted meanwhile
		x.segments = append(x.segments, written)
		signal(x.mergeWanted)
	}
	x.flushing = nil
	if !x.isFlushed() {
		signal(x.flushWanted)
	}
	return nil
}

// isFlushed reports whether all documents and the checkpoint are on disk. The caller holds mu.
func (x *Index) isFlushed() bool {
	return x.flushing == nil && len(x.active.ids) == 0 && x.validCheckpoint() == x.Checkpoint()
}

// persistMemtable writes a memtable as a segment and adds it to the manifest. For an empty memtable it stores only the checkpoint and
// returns nil.
func (x *Index) persistMemtable(table *memtable, number uint64) (written *segment, err error) {
	stored := manifest{Segments: slices.Clone(x.stored.Load().Segments), Checkpoint: []byte(table.checkpoint)}
	if len(table.ids) > 0 {
		if written, err = table.writeSegment(x.config.Dir, number, x.config.Key); err != nil {
			return nil, err
		}
		stored.Segments = append(stored.Segments, number)
	}
	if err = stored.write(x.config.Dir, x.config.Key); err != nil {
		if written != nil {
			err = errors.Join(err, x.removeSegments(written))
		}
		return nil, err
	}
	x.stored.Store(&stored)
	return written, nil
}

// runMerger merges segments in the background, to keep their number small, until the context ends.
func (x *Index) runMerger(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-x.mergeWanted:
		}
		from, to := x.segmentsToMerge()
		err := x.merge(ctx, from, to)
		if errors.Is(err, fs.ErrClosed) {
			continue // the index was reset meanwhile
		}
		if err != nil && ctx.Err() == nil {
			x.config.Log.Warn("parts of the search index could not be joined", "error", err)
			x.Check(ctx)
		} else if to-from > 1 {
			signal(x.mergeWanted) // the merged segment may now be of similar size to others
		}
	}
}

// segmentsToMerge returns the range of segments to merge next. It is all of them if most documents are deleted.
func (x *Index) segmentsToMerge() (from, to int) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	sizes, all, alive := make([]int, len(x.segments)), 0, 0
	for i, s := range x.segments {
		sizes[i] = len(s.ids)
		all, alive = all+len(s.ids), alive+s.liveCount
	}
	if all > 2*alive+flushWords/100 {
		return 0, len(sizes)
	}
	return pickMergeRange(sizes)
}

// merge replaces the segments from begin up to end with a single one.
func (x *Index) merge(ctx context.Context, begin, end int) error {
	x.mergeMu.Lock()
	defer x.mergeMu.Unlock()
	x.mu.Lock()
	if end = min(end, len(x.segments)); begin >= end {
		x.mu.Unlock()
		return nil
	}
	from, number := slices.Clone(x.segments[begin:end]), x.nextSegmentNumber()
	deleted, all := copyDeletedFlags(from), begin == 0 && !x.rebuilding
	x.mu.Unlock()
	merged, err := mergeSegments(ctx, x.config.Dir, number, x.config.Key, from, deleted, all)
	if err != nil {
		return err
	}
	return x.replaceSegments(from, deleted, merged)
}

// replaceSegments swaps a merged segment in for its sources and deletes their files. It carries over deletions made during the merge.
func (x *Index) replaceSegments(from []*segment, deleted [][]bool, merged *segment) error {
	x.manifestMu.Lock()
	defer x.manifestMu.Unlock()
	stored := *x.stored.Load()
	at := slices.Index(stored.Segments, from[0].number)
	if at < 0 { // the index was reset meanwhile
		return x.removeSegments(merged)
	}
	stored.Segments = slices.Replace(slices.Clone(stored.Segments), at, at+len(from), merged.number)
	if err := stored.write(x.config.Dir, x.config.Key); err != nil {
		return errors.Join(err, x.removeSegments(merged))
	}
	x.mu.Lock()
	for i, s := range from {
		for n, id := range s.ids {
			if s.deleted[n] && !deleted[i][n] {
				merged.deleteRecord(id)
			}
		}
	}
	x.segments = slices.Replace(x.segments, at, at+len(from), merged)
	x.stored.Store(&stored)
	x.mu.Unlock()
	return x.removeSegments(from...)
}

// removeSegments closes segments and deletes their files.
func (x *Index) removeSegments(segments ...*segment) (err error) {
	for _, s := range segments {
		err = errors.Join(err, s.file.close(), os.Remove(segmentPath(x.config.Dir, s.number)))
	}
	return err
}

// checkDelay keeps the integrity check from slowing down startup.
const checkDelay = 10 * time.Second

// checkAfterDelay runs Check once, after checkDelay.
func (x *Index) checkAfterDelay(ctx context.Context) {
	select {
	case <-ctx.Done():
	case <-time.After(checkDelay):
		x.Check(ctx)
	}
}

// Check verifies the checksums of the whole index. A damaged index is emptied, which Resets reports.
func (x *Index) Check(ctx context.Context) error {
	x.mu.RLock()
	segments := slices.Clone(x.segments)
	x.mu.RUnlock()
	for _, s := range segments {
		for n := int64(0); n < s.file.chunkCount && ctx.Err() == nil; n++ {
			err := s.file.verifyChunk(n)
			if errors.Is(err, fs.ErrClosed) {
				break // a merged segment has replaced it
			}
			if err != nil {
				x.resetIfCurrent(s, err)
				return err
			}
		}
	}
	return ctx.Err()
}

// resetIfCurrent resets the index because of a damaged part, unless that part has already been replaced.
func (x *Index) resetIfCurrent(damaged part, reason error) {
	x.manifestMu.Lock()
	defer x.manifestMu.Unlock()
	x.mu.Lock()
	defer x.mu.Unlock()
	if s, ok := damaged.(*segment); ok && slices.Contains(x.segments, s) {
		x.reset(reason)
	}
}

// reset discards everything on disk and notifies the caller through Resets. The memtables are kept. The caller holds mu.
func (x *Index) reset(reason error) {
	x.config.Log.Info("search index is made anew", "reason", reason)
	if err := x.deleteFiles(); err != nil {
		x.config.Log.Warn("a damaged search index could not be removed", "error", err)
	}
	if x.checkpoint = ""; x.flushing != nil {
		x.flushing.checkpoint = ""
	}
	signal(x.resets)
}

// deleteFiles removes the manifest and all segments. The caller holds mu.
func (x *Index) deleteFiles() error {
	err := os.Remove(filepath.Join(x.config.Dir, manifestFile))
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	err = errors.Join(err, x.removeSegments(x.segments...))
	x.segments = nil
	x.stored.Store(&manifest{})
	x.wasReset.Store(true)
	return err
}

// startRebuild empties the index, including its memtables, so that all records can be added again.
func (x *Index) startRebuild(checkpoint string) error {
	x.manifestMu.Lock()
	defer x.manifestMu.Unlock()
	x.mu.Lock()
	defer x.mu.Unlock()
	select {
	case <-x.resets: // this rebuild answers a pending reset
	default:
	}
	x.rebuilding, x.checkpoint, x.active, x.flushing = true, checkpoint, newMemtable(), nil
	x.flushed.Broadcast()
	return x.deleteFiles()
}

// Flush writes everything added so far to disk without delay, and waits until it is there or the context ends.
func (x *Index) Flush(ctx context.Context) error {
	release := context.AfterFunc(ctx, x.flushed.Broadcast)
	defer release()
	x.mu.Lock()
	defer x.mu.Unlock()
	for !x.isFlushed() && ctx.Err() == nil {
		signal(x.flushWanted)
		signal(x.flushNow)
		x.flushed.Wait()
	}
	return ctx.Err()
}

// Purge rewrites the files on disk without the terms that only deleted documents had.
func (x *Index) Purge(ctx context.Context) error {
	if err := x.Flush(ctx); err != nil {
		return err
	}
	return x.merge(ctx, 0, math.MaxInt)
}

// Close flushes what is not on disk yet and closes the files.
func (x *Index) Close() error {
	x.stop()
	x.mu.Lock()
	x.closed = true
	x.flushed.Broadcast()
	x.mu.Unlock()
	x.workers.Wait()
	var err error
	for err == nil && !x.isFlushedWithLock() {
		err = x.flush()
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, s := range x.segments {
		err = errors.Join(err, s.file.close())
	}
	x.segments = nil
	return err
}

// isFlushedWithLock is isFlushed for a caller that does not hold mu.
func (x *Index) isFlushedWithLock() bool {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.isFlushed()
}
