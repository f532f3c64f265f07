package record

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
)

// editOfDevice returns the id of the first edit of the n-th device.
func editOfDevice(n byte) EditID {
	return EditID{Incarnation: Incarnation{Device: DeviceID{n}}, Sequence: 1}
}

func TestMergingTwoCopiesKeepsWhatNeitherHasReplaced(t *testing.T) {
	held := func(n byte, text string) Held {
		return Held{Origin: Origin{Edit: editOfDevice(n), At: clock.Stamp(n)}, Value: Text(text)}
	}
	first := []EditID{editOfDevice(1)}
	backup := Field{Rule: RuleRegister, Values: []Held{held(1, "old")}}
	lost := Field{Rule: RuleRegister, Values: []Held{held(2, "lost")}, Replaced: first}
	since := Field{Rule: RuleRegister, Values: []Held{held(3, "since")}, Replaced: first}
	tagged := Field{Rule: RuleSet, Elements: withAdd(nil, Text("old"), first[0])}
	retagged := Field{Rule: RuleSet, Elements: withAdd(nil, Text("lost"), editOfDevice(2)), Replaced: first}
	for name, c := range map[string]struct {
		a, b Field
		want []string
	}{
		"equal copies":      {lost, lost, []string{"lost"}},
		"a replaced value":  {backup, lost, []string{"lost"}},
		"concurrent values": {since, lost, []string{"since", "lost"}},
		"equal sets":        {tagged, tagged, []string{"old"}},
		"a removed element": {tagged, retagged, []string{"lost"}},
	} {
		for _, merged := range []Field{mergeFields(c.a, c.b), mergeFields(c.b, c.a)} {
			var got []string
			for _, h := range merged.Values {
				got = append(got, h.Value.AsText())
			}
			for _, element := range merged.Elements {
				got = append(got, element.Value.AsText())
			}
			if !slices.Equal(got, c.want) || !merged.HasArrived(first[0]) {
				t.Errorf("%s: the merged field is %+v", name, merged)
			}
		}
	}
}

func TestATransferCarriesItsRecordIfThatFits(t *testing.T) {
	for size, isComplete := range map[int]bool{900 << 10: true, 1 << 20: false} {
		note := Item{ID: uuid.New(), Value: Text(strings.Repeat("x", size))}
		source := &State{ID: uuid.New(), Kind: "incident", Space: SiteSpace("LYO"), Fields: map[string]Field{
			FieldRestrictedTo: {Rule: RuleRegister, Values: []Held{{Value: Ref(uuid.New())}}},
			"notes":           {Rule: RuleList, Items: []Item{note}},
		}}
		draft := TransferDraft(source, nil, nil, 1)
		e := &Edit{Header: Header{Format: FormatVersion, ID: editOfDevice(1), Space: draft.Space, Action: draft.Action}}
		e.Mutations = draft.Mutations
		if _, err := Seal(e.Header, e.Payload); err != nil {
			t.Fatal(err)
		}
		if ResubmittedTransferIn(e, 1) != nil {
			t.Error("a transfer counts as resubmitted without a recovery")
		}
		if resubmitted := ResubmittedTransferIn(e, 2); resubmitted == nil || resubmitted.IsComplete != isComplete {
			t.Errorf("a record of %d bytes: the transfer is not resubmitted, or its copy is not as expected", size)
		}
		erasure := Redaction{Record: source.ID, Field: "notes", Item: note.ID, Edit: editOfDevice(2)}
		if erasure.Affects(e) != isComplete {
			t.Errorf("a record of %d bytes: erasing its note affects the transfer: %v", size, !isComplete)
		}
	}
}
