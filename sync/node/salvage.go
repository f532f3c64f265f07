package node

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/node/raftlog"
)

// Salvage applies the entries that a permanently stopped node's log holds beyond its store: those in flight when the Raft cluster was
// lost. They may or may not have been committed, but they hold users' work either way. It returns how many were applied. If the log is
// missing or damaged, the error says which, and the entries applied so far stay.
func Salvage(ctx context.Context, dir string, key []byte, s *store.Store) (applied int, err error) {
	path := filepath.Join(dir, logName)
	if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
		return 0, fault.New(fault.NotFound, "node.Salvage", i18n.T("syncNode.noLog", "This device has no log of committed edits."))
	}
	log, err := raftlog.Open(path)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, log.Close()) }()
	entries, err := newLogStore(log, key)
	if err != nil {
		return 0, err
	}
	return salvageLog(ctx, entries, s)
}

// salvageLog applies the log entries after the store's position and returns how many were applied.
func salvageLog(ctx context.Context, entries raft.LogStore, s *store.Store) (applied int, err error) {
	last, err := entries.LastIndex()
	if err != nil {
		return 0, err
	}
	first, err := entries.FirstIndex()
	if err != nil {
		return 0, err
	}
	for index := max(first, s.RaftPosition().Index+1); index <= last && ctx.Err() == nil; index++ {
		done, err := salvageOne(ctx, entries, index, s)
		if err != nil {
			return applied, err
		}
		if done {
			applied++
		}
	}
	return applied, ctx.Err()
}

// salvageOne applies the log entry at index to the store and reports whether it was applied. Entries that are not commands, or that
// every replica would skip as invalid, are skipped without an error.
func salvageOne(ctx context.Context, entries raft.LogStore, index uint64, s *store.Store) (bool, error) {
	var log raft.Log
	if err := entries.GetLog(index, &log); err != nil {
		return false, err
	}
	if log.Type != raft.LogCommand {
		return false, nil
	}
	var entry record.Entry
	if err := formats(nil).decode(log.Data, &entry); fault.Is(err, fault.NewerFormat) {
		return false, err
	} else if err != nil {
		return false, nil // every replica skips it
	}
	applied, err := s.Apply(ctx, entry, store.RaftPosition{Index: log.Index, Term: log.Term})
	if fault.Is(err, fault.Invalid) || fault.Is(err, fault.NotFound) {
		return false, nil // as above
	}
	return applied, err
}
