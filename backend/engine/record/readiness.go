package record

import "slices"

// Ready reports whether the leader can decide an edit. An edit must wait while a record that it modifies is not committed, its payload
// is missing, or it needs a newer release. A Reader error counts as not ready.
func Ready(r Reader, e *Edit) bool {
	if e.Redacted() || NeedsNewerRelease(e) {
		return false
	}
	missing, err := findMissingRecords(r, e, 1)
	return err == nil && len(missing) == 0
}

// NeedsNewerRelease reports whether an edit has a format or an op that this release does not know, and is not marked MaySkip.
// Catalogue.Understands checks its kinds.
func NeedsNewerRelease(e *Edit) bool {
	if e.MaySkip {
		return false
	}
	return e.Format > FormatVersion || slices.ContainsFunc(e.Mutations, func(m Mutation) bool { return !isKnownOp(m.Op) })
}

// MissingRecords returns the distinct records that an edit modifies but that are neither committed nor created by the edit itself, in
// order. It returns none for an edit that needs a newer release.
func MissingRecords(r Reader, e *Edit) ([]ID, error) {
	if NeedsNewerRelease(e) {
		return nil, nil
	}
	return findMissingRecords(r, e, len(e.Mutations))
}

// findMissingRecords returns up to maxMissing distinct records that an edit modifies but that are neither committed nor created earlier
// in the edit.
func findMissingRecords(r Reader, e *Edit, maxMissing int) ([]ID, error) {
	var present, missing []ID // records that exist or are being created; records that do not
	for i := range e.Mutations {
		m := &e.Mutations[i]
		switch {
		case m.Op == OpCreate, m.Op == OpTransfer, m.Op == OpSeal:
			present = append(present, m.Record)
		case !isKnownOp(m.Op) || resolvesParkedEdit(m) || slices.Contains(present, m.Record) || slices.Contains(missing, m.Record):
		default:
			s, err := r.Committed(m.Record)
			if err != nil {
				return nil, err
			}
			if s != nil {
				present = append(present, m.Record)
				continue
			}
			if missing = append(missing, m.Record); len(missing) == maxMissing {
				return missing, nil
			}
		}
	}
	return missing, nil
}

// Creates reports whether the edit creates the record id.
func (e *Edit) Creates(id ID) bool {
	return slices.ContainsFunc(e.Mutations, func(m Mutation) bool { return m.Op == OpCreate && m.Record == id })
}

// ResolvesParked reports whether the edit resolves another one, which then needs no further waiting or review.
func (e *Edit) ResolvesParked(other EditID) bool {
	return slices.ContainsFunc(e.Mutations, func(m Mutation) bool { return resolvesParkedEdit(&m) && slices.Contains(m.Seen, other) })
}

// isKnownOp reports whether this release can apply the op.
func isKnownOp(op Op) bool {
	switch op {
	case OpCreate, OpArchive, OpRestore, OpSettle, OpRedact, OpRedactSparing, OpTransfer, OpSeal:
		return true
	}
	return opSuitsRule(op, defaultRule(op))
}
