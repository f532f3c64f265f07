package node

import (
	"github.com/hashicorp/raft"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

var _ raft.BatchingFSM = (*stateMachine)(nil)

// ApplyBatch applies log entries and returns an applyResult for each, or nil for a configuration entry. Consecutive entries of one space
// share a transaction, up to the size limit of a single entry. Entries that cannot be applied together are applied one by one, so each has
// the same result as on every other replica.
func (m *stateMachine) ApplyBatch(logs []*raft.Log) []any {
	results := make([]any, 0, len(logs))
	for len(logs) > 0 {
		n := batchLength(logs)
		written := n > 1 && m.applyTogether(logs[:n])
		for _, l := range logs[:n] {
			m.countAppliedBytes(len(l.Data))
			if written {
				results = append(results, applyResult{applied: true})
			} else {
				results = append(results, m.applySingle(l))
			}
		}
		logs = logs[n:]
	}
	return results
}

// applySingle applies one command entry and returns its applyResult. For a configuration entry it only records the index and returns
// nil.
func (m *stateMachine) applySingle(l *raft.Log) any {
	if l.Type == raft.LogConfiguration {
		m.noteConfiguration(l.Index)
		return nil
	}
	return m.Apply(l)
}

// batchLength returns how many leading Raft log entries form one batch: consecutive commands within limit.EntryBytes, and at least 1.
func batchLength(logs []*raft.Log) int {
	n, size := 0, 0
	for n < len(logs) && logs[n].Type == raft.LogCommand && (n == 0 || size+len(logs[n].Data) <= limit.EntryBytes) {
		size += len(logs[n].Data)
		n++
	}
	return max(n, 1)
}

// applyTogether tries to apply entries in one transaction. If it returns false, nothing was written.
func (m *stateMachine) applyTogether(logs []*raft.Log) bool {
	if m.haltReason() != nil || logs[0].Index <= m.store.RaftPosition().Index {
		return false
	}
	entries := make([]record.Entry, len(logs))
	for i, l := range logs {
		if m.formats.decode(l.Data, &entries[i]) != nil || entries[i].Space != entries[0].Space {
			return false
		}
	}
	last := logs[len(logs)-1]
	at := store.RaftPosition{Index: last.Index, Term: last.Term}
	v := m.tryApply(entries, at)
	if v.applied {
		m.last = at
	}
	return v.applied
}
