package raftlog

import (
	"errors"

	"github.com/hashicorp/raft"
	"go.etcd.io/bbolt"
)

// CopyTo copies the named values to target, and passes all entries in ascending order to store, a few megabytes at a time.
func (s *Store) CopyTo(target *Store, store func([]*raft.Log) error) error {
	return s.view(func(tx *bbolt.Tx) error {
		err := tx.Bucket(stableBucket).ForEach(func(key, raw []byte) error {
			value, err := stripChecksum(key, raw)
			if err != nil {
				return err
			}
			return target.Set(key, value)
		})
		var batch []*raft.Log
		var size int
		err = errors.Join(err, tx.Bucket(logBucket).ForEach(func(key, raw []byte) error {
			entry := &raft.Log{}
			if err := decodeEntry(key, raw, entry); err != nil {
				return err
			}
			if batch, size = append(batch, entry), size+len(raw); size < compactTransactionBytes {
				return nil
			}
			full := batch
			batch, size = nil, 0
			return store(full)
		}))
		if err != nil {
			return err
		}
		return store(batch)
	})
}
