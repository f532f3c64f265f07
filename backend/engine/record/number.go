package record

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Internal kinds store state that only the leader may allocate. Users never see their records; filter them out with Internal.
const (
	kindSequence = "sequence" // counter "next": the last number assigned for a kind in a space
	kindHolder   = "holder"   // register "record": the holder of a unique value; set "waiting": the records with duplicates of it
)

// FieldNumber is the field in which a kind with a Prefix keeps its number.
const FieldNumber = "number"

// FieldFormerNumbers is the set of numbers that a record had before a cluster recovery, a move or an import.
const FieldFormerNumbers = "former_numbers"

const (
	fieldNext    = "next"
	fieldRecord  = "record"
	fieldWaiting = "waiting"
)

// internalNamespace is the namespace of the internal records' ids.
var internalNamespace = uuid.UUID{0x0b, 0x6c, 0x1d, 0x0e, 0x5a, 0x55, 0x4b, 0x8e, 0x9d, 0x11, 0x68, 0x6f, 0x6c, 0x64, 0x66, 0x61}

// Internal reports whether the kind is the engine's own bookkeeping, hidden from people: number sequences, holders of unique values,
// envelopes and delivery receipts.
func Internal(kind string) bool { return kind == kindSequence || kind == kindHolder }

// internalID derives an internal record's id from its key, so that every leader computes the same one.
func internalID(parts ...string) ID {
	return uuid.NewSHA1(internalNamespace, []byte(strings.Join(parts, "\x00")))
}

// Provisional returns the placeholder for a record that has no number yet, such as "INC-LYO-~7F3A". It is "" for a kind without
// numbers.
func Provisional(kind *Kind, space Space, id ID) string {
	if kind == nil || kind.Prefix == "" {
		return ""
	}
	return fmt.Sprintf("%s~%02X%02X", numberPrefix(kind, space), id[14], id[15])
}

// FormatNumber returns the n-th record number of a kind in a space, such as "INC-LYO-00042".
func FormatNumber(kind *Kind, space Space, n int64) string {
	return fmt.Sprintf("%s%05d", numberPrefix(kind, space), n)
}

// SequenceNumber returns 42 for INC-LYO-00042, and 0 for a text that does not end in a number.
func SequenceNumber(number string) int64 {
	n, _ := strconv.ParseInt(number[strings.LastIndexByte(number, '-')+1:], 10, 64)
	return n
}

// numberPrefix returns the start of a kind's record numbers: "INC-LYO-" in a site's space, or "INC-" in the organisation's.
func numberPrefix(kind *Kind, space Space) string {
	if site := space.Site(); site != "" {
		return kind.Prefix + "-" + site + "-"
	}
	return kind.Prefix + "-"
}

// assignNumbers assigns the next number to each record that the edit created, if its kind has numbers, and advances the counter of that
// kind and space.
func (e *evaluation) assignNumbers() error {
	for _, id := range e.order {
		s := e.states[id]
		if e.before[id] != nil || s.Space.IsRestricted() { // a restricted record has the number of its placeholder
			continue
		}
		kind, ok := e.kinds.Kind(s.Kind)
		if !ok || kind.Prefix == "" {
			continue
		}
		sequence, err := e.internalRecord(kindSequence, internalID(kindSequence, string(s.Space), kind.Name))
		if err != nil {
			return err
		}
		e.skipGaps(sequence)
		next := sequence.Fields[fieldNext].Sum + 1
		sequence.Fields[fieldNext] = Field{Rule: RuleCounter, Sum: next}
		e.markModified(sequence.ID, fieldNext)
		e.setNumber(s, Text(FormatNumber(kind, s.Space, next)))
	}
	return nil
}

// keepExportedNumbers gives an imported record its exported number as a former one if it did not get that number again. Its import cannot
// know that beforehand, because anybody's new record may take the number first.
func (e *evaluation) keepExportedNumbers() {
	for i := range e.edit.Mutations {
		m := &e.edit.Mutations[i]
		if s := e.states[m.Record]; m.Op == OpCreate && m.Value.AsText() != "" && s.Text(FieldNumber) != m.Value.AsText() {
			e.mergeMutation(s, RuleSet, &Mutation{Op: OpAdd, Field: FieldFormerNumbers, Value: m.Value})
			e.markModified(s.ID, FieldFormerNumbers)
		}
	}
}

// setNumber gives a new record its number.
func (e *evaluation) setNumber(s *State, number Value) {
	e.replaceField(s, FieldNumber, Field{Rule: RuleNumber, Values: []Held{{Origin: Origin{Edit: e.edit.ID, At: e.at}, Value: number}}})
}

// internalRecord returns the working copy of an internal record, creating it if necessary.
func (e *evaluation) internalRecord(kind string, id ID) (*State, error) {
	s, err := e.workingCopy(id)
	if err != nil {
		return nil, err
	}
	if s == nil {
		s = (*State)(nil).copy(id)
		s.Kind, s.Space, s.Created = kind, e.edit.Space, Origin{Edit: e.edit.ID, At: e.at}
		e.addWorkingCopy(nil, s)
	}
	if s.Kind != kind || s.Space != e.edit.Space {
		return nil, fault.New(
			fault.Corrupt,
			"record.Evaluate",
			i18n.T("record.numberingDamaged", "An internal record for numbering is not valid. Check the data folder with holdfast doctor."),
		)
	}
	return s, nil
}
