package record

import (
	"holdfast/backend/core/clock"
	"holdfast/backend/core/limit"
)

// Fields of a sequence that has skipped numbers.
const (
	fieldGaps          = "gaps"           // set of the skipped ranges
	fieldGapGeneration = "gap_generation" // the latest recovery for which numbers were skipped
)

// Keys of an element of fieldGaps.
const (
	gapFirst = "first"
	gapLast  = "last"
	gapBegun = "begun"
)

// NumberGap says how many numbers every sequence skips after a cluster recovery, because the lost cluster may have issued them.
type NumberGap struct {
	Generation uint64
	Size       int64
	Begun      clock.Stamp // the time of the recovery
}

// NumberGapSource is implemented by the Rules of a cluster that may have been recovered.
type NumberGapSource interface {
	// NumberGaps returns the gaps of the cluster's recoveries, oldest first.
	NumberGaps() []NumberGap
}

// skipGaps advances a sequence past the gaps that it has not skipped yet. Doing so on first use also covers the sites and kinds that had
// no sequence in the recovered data.
func (e *evaluation) skipGaps(sequence *State) {
	source, hasGaps := e.rules.(NumberGapSource)
	if !hasGaps {
		return
	}
	for _, gap := range source.NumberGaps() {
		if gap.Generation <= uint64(sequence.Integer(fieldGapGeneration)) {
			continue
		}
		last := sequence.Fields[fieldNext].Sum
		skipped := Named(map[string]Value{gapFirst: Integer(last + 1), gapLast: Integer(last + gap.Size), gapBegun: Instant(gap.Begun)})
		ranges := withAdd(sequence.Fields[fieldGaps].Elements, skipped, e.edit.ID)
		e.replaceField(sequence, fieldGaps, Field{Rule: RuleSet, Elements: ranges})
		e.replaceField(sequence, fieldGapGeneration, e.register(Integer(int64(gap.Generation))))
		e.replaceField(sequence, fieldNext, Field{Rule: RuleCounter, Sum: last + gap.Size})
	}
}

// MayReclaimNumber reports whether a device may give a record the number that it had before a recovery. s is the record's copy in the
// unrestricted space. Nothing proves the claim, so the number must be an unused one from a gap, and the record must have been numbered
// after that gap. No claim can therefore take a number from another record, or renumber one that the recovered data contained.
func MayReclaimNumber(r Reader, kinds Catalogue, s *State, number string, device DeviceID) (bool, error) {
	kind, known := kinds.Kind(s.Kind)
	claimed := SequenceNumber(number)
	if !known || number != FormatNumber(kind, s.Space, claimed) {
		return false, nil
	}
	sequence, err := r.Committed(internalID(kindSequence, string(s.Space), s.Kind))
	if err != nil || sequence == nil {
		return false, err
	}
	for _, element := range sequence.Fields[fieldGaps].Elements {
		gap := element.Value.AsNamed()
		if last := gap[gapLast].AsInteger(); gap[gapFirst].AsInteger() <= claimed && claimed <= last &&
			last < SequenceNumber(s.Text(FieldNumber)) && s.mayPredate(gap[gapBegun].AsInstant(), device) {
			holder, err := HolderOf(r, s.Space, s.Kind, FieldNumber, Text(number))
			return err == nil && holder == ID{}, err
		}
	}
	return false, nil
}

// mayPredate reports whether a record may have existed before a recovery. Its creation time is later if the claiming device had to reissue
// the edit, or if the leader reserved a placeholder for a resubmitted transfer.
func (s *State) mayPredate(recovery clock.Stamp, claimant DeviceID) bool {
	return s.Created.At <= recovery.Add(limit.ClockTolerance) || s.Created.Edit.Device == claimant ||
		s.IsPlaceholder() && !s.WasTransferred() && s.Created.Author == ID{}
}
