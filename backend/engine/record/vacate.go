package record

import (
	"maps"
	"slices"

	"holdfast/backend/core/clock"
)

// vacateReason is the reason in the erasures that follow a transfer.
const vacateReason = "Restricted record"

// vacantField replaces an erased field of any rule. Every release applies it by replacing the field, whereas a list would be appended to.
var vacantField = Field{Rule: RuleRegister}

// FieldsToVacate returns the sorted names of the fields that are yet to be erased from a copy that a transfer has left behind.
func (s *State) FieldsToVacate() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.Fields)), func(name string) bool {
		field := s.Fields[name]
		isVacant := field.Rule == vacantField.Rule && field.partFlags() == 0
		return isVacant || !isVacatable(name)
	})
}

// isVacatable reports whether a field is erased from the copy that a transfer leaves behind. The number, the archived flag and the
// placement fields stay, because the placeholder needs them.
func isVacatable(name string) bool {
	return name != FieldNumber && name != FieldArchived && !IsPlacementField(name)
}

// LeavingFiles groups the files of a field that is about to be erased from a copy by what happens to them.
type LeavingFiles struct {
	Unused []Hash // leave the space now, and are deleted from the devices that no longer need them
	Shared []Hash // stay, because other records of the space have them too
	// Awaited leave later. The leader does not have them yet, and the device with the only copy must not delete it.
	Awaited []Hash
}

// Keys of the lists of LeavingFiles in a mutation's value.
const (
	filesUnused  = "unused"
	filesShared  = "shared"
	filesAwaited = "awaited"
)

// hashesValue returns hashes as one value, or nil if there are none.
func hashesValue(hashes []Hash) Value {
	var raw []byte
	for _, hash := range hashes {
		raw = append(raw, hash[:]...)
	}
	return Bytes(raw)
}

// hashesIn returns the hashes in a value from hashesValue.
func hashesIn(value Value) []Hash {
	var hashes []Hash
	for raw := value.AsBytes(); len(raw) >= len(Hash{}); raw = raw[len(Hash{}):] {
		hashes = append(hashes, Hash(raw))
	}
	return hashes
}

// AwaitedFiles returns the files that earlier erasures have left in a copy's space; see LeavingFiles.Awaited.
func (s *State) AwaitedFiles() []Hash { return hashesIn(s.Shown(fieldAwaitedFiles)) }

// SealedDestination returns what VacateDraft was given for a placeholder, or nil.
func (s *State) SealedDestination() []byte { return s.Shown(fieldSealedDestination).AsBytes() }

// VacateDraft returns the system edit that permanently erases one field from the copy of a record that a transfer has left behind.
// The placeholder keeps sealedDestination, unless that is nil or it has one.
func VacateDraft(left *State, field string, files LeavingFiles, sealedDestination []byte) Draft {
	return Draft{Space: left.Space, Action: ActionRedact, Mutations: []Mutation{{
		Op: OpRedact, Record: left.ID, Field: field, Value: Text(vacateReason),
		Base: Named(map[string]Value{
			filesUnused: hashesValue(files.Unused), filesShared: hashesValue(files.Shared), filesAwaited: hashesValue(files.Awaited),
			fieldSealedDestination: Bytes(sealedDestination),
		}),
	}}}
}

// IsVacating reports whether an edit comes from VacateDraft.
func (e *Edit) IsVacating() bool {
	return e.Action == ActionRedact && e.Author == (ID{}) && len(e.Mutations) == 1 && e.Mutations[0].Op == OpRedact &&
		e.Mutations[0].Item == (ID{}) && e.Mutations[0].Value.AsText() == vacateReason
}

// Vacate decides, on the leader, an edit from VacateDraft, and returns its outcome and the resulting states. It erases one field from left,
// the copy in the edit's space, and makes that copy a placeholder. parked are its parked edits, which must have been delivered to the
// current copy; those that contain the field are erased and settled too. An edit that finds nothing to erase has no effect.
func Vacate(r Reader, left *State, parked []*Edit, e *Edit, received clock.Stamp) (*Outcome, map[ID]*State, error) {
	v, m := newEvaluation(r, nil, nil, e, received), &e.Mutations[0]
	files := m.Base.AsNamed()
	v.redaction = &Redaction{Record: left.ID, Field: m.Field, Blobs: hashesIn(files[filesUnused]), WholeRecord: true}
	awaited := slices.DeleteFunc(left.AwaitedFiles(), func(file Hash) bool {
		return slices.Contains(v.redaction.Blobs, file) || slices.Contains(hashesIn(files[filesShared]), file)
	})
	for _, file := range hashesIn(files[filesAwaited]) {
		if !slices.Contains(awaited, file) {
			awaited = append(awaited, file)
		}
	}
	changesAwaited := !slices.Equal(awaited, left.AwaitedFiles())
	for _, late := range parked {
		if v.redaction.Affects(late) {
			v.resolvedParked = append(v.resolvedParked, late.ID)
		}
	}
	hasField := slices.Contains(left.FieldsToVacate(), m.Field)
	if !hasField && !changesAwaited && len(v.resolvedParked) == 0 {
		return NoOpOutcome(e, received), nil, nil
	}
	s := v.addWorkingCopy(left, left.copy(left.ID))
	if !s.IsPlaceholder() {
		v.makePlaceholder(s)
	}
	if destination := files[fieldSealedDestination]; len(destination.AsBytes()) > 0 && len(s.SealedDestination()) == 0 {
		v.replaceField(s, fieldSealedDestination, v.register(destination))
	}
	if changesAwaited {
		v.replaceField(s, fieldAwaitedFiles, v.register(hashesValue(awaited)))
	}
	if hasField {
		if left.Fields[m.Field].Rule == RuleUnique {
			v.replaceField(s, m.Field, Field{Rule: RuleUnique})
			if err := v.enforceUniqueness(); err != nil {
				return nil, nil, err
			}
		}
		v.replaceField(s, m.Field, vacantField)
	}
	return v.buildOutcome(Applied, nil), v.states, nil
}

// IsVacating reports whether the redaction only removes a transferred record's files from the space that it left. Unlike erased files,
// they may still be stored and attached elsewhere.
func (r *Redaction) IsVacating() bool { return r.Item == (ID{}) && len(r.Blobs) > 0 }

// ReasonLifted is the code of an edit that was written for a team, and arrived after the restriction was lifted. It stays in the team's
// space, and clearing the record's copy there spares it.
const ReasonLifted = "restriction_lifted"
