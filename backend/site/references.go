package site

import (
	"bytes"
	"cmp"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// resolveRecordIDs replaces record names in the field values of a template or canned response with their ids, in place. file is the path of
// its configuration file, whose history decides which record a reused name means. A name that does not match exactly one record stays, and
// is rejected on saving.
func resolveRecordIDs(v *Services, kind, file string, values map[string]any) {
	for field, value := range values {
		if omitsValue(v, kind, file, field, value) {
			delete(values, field)
		} else {
			values[field] = resolveRecordID(v, kind, file, field, value)
		}
	}
}

// omitsValue reports whether a configured value names a retired record without a successor; see desk.OmitsValue.
func omitsValue(v *Services, kind, file, field string, value any) bool {
	definition, known := v.Kinds.Kind(kind)
	if !known {
		return false
	}
	name, _ := value.(string)
	target, _ := definition.Field(field)
	return v.Desk.OmitsValue(&target, file, name)
}

// resolveRecordID converts a record name, which the configuration file at the path file gives as the value of a kind's reference field,
// to that record's id. It returns value unchanged unless exactly one record matches.
func resolveRecordID(v *Services, kind, file, field string, value any) any {
	name, _ := value.(string)
	if id, found := v.resolveReference(kind, file, field, name); found {
		return id.String()
	}
	return value
}

// resolveReference returns the record that name stands for in a reference field of kind, and whether exactly one matches. file is the path
// of the configuration file that contains the name; its history decides which record is meant if the name has passed to another.
func (se *Services) resolveReference(kind, file, field, name string) (record.ID, bool) {
	definition, known := se.Kinds.Kind(kind)
	if !known {
		return record.ID{}, false
	}
	if target, _ := definition.Field(field); target.Type == record.TypeRef {
		if found := se.Desk.Referenced(target.Target, file, name); len(found) == 1 {
			return found[0], true
		}
	}
	return record.ID{}, false
}

// BuildCannedResponses returns the published canned responses for a kind, with the record names in their edits resolved to ids.
func BuildCannedResponses(v *Services, kind string) []CannedResponse {
	replies := v.Config.Published().CannedResponses(kind)
	for i, reply := range replies {
		replies[i].Changes = reply.Changes[:0]
		for _, change := range reply.Changes {
			if !omitsValue(v, kind, reply.File, change.Field, change.Value) {
				change.Value = resolveRecordID(v, kind, reply.File, change.Field, change.Value)
				resolveRecordIDs(v, kind, reply.File, change.With)
				replies[i].Changes = append(replies[i].Changes, change)
			}
		}
	}
	return replies
}

// InPhase reports whether a record's current workflow state belongs to a phase.
func (se *Services) InPhase(state *record.State, phase workflow.Phase) bool {
	return se.Desk.PhaseOf(state) == string(phase)
}

// Refs returns references to the records, skipping zero ids.
func (se *Services) Refs(ids []record.ID) []Ref {
	refs := []Ref{}
	for _, id := range ids {
		if ref := se.Ref(id); ref != nil {
			refs = append(refs, *ref)
		}
	}
	return refs
}

// NumberOf returns a record's number, or its provisional number if it has none yet.
func (se *Services) NumberOf(state *record.State) string {
	return cmp.Or(state.Shown(trait.FieldNumber).AsText(), se.Provisional(state))
}

// HasRecord reports whether text is the id of a record in this device's lists, which do not hold archived records.
func (se *Services) HasRecord(text string) bool {
	id, err := ParseID(text)
	if err != nil {
		return false
	}
	_, found := se.Tables.Row(id)
	return found
}

// IDOrEmpty returns an id as text, or "" for the zero id.
func IDOrEmpty(id record.ID) string {
	if id == (record.ID{}) {
		return ""
	}
	return id.String()
}

// KindOf returns the kind of a record, or "" if it is in no list on this device.
func (se *Services) KindOf(id record.ID) string {
	row, _ := se.Tables.Row(id)
	return row.Kind
}

// CompareCreated orders records by creation time, oldest first, and then by id.
func (se *Services) CompareCreated(a, b record.ID) int {
	x, _ := se.Tables.Row(a)
	y, _ := se.Tables.Row(b)
	return cmp.Or(cmp.Compare(x.Created, y.Created), bytes.Compare(a[:], b[:]))
}

// TimeOrNil converts a timestamp to a time, or to nil if it is zero.
func TimeOrNil(at clock.Stamp) *time.Time {
	if at == 0 {
		return nil
	}
	moment := at.Time()
	return &moment
}

// SiteByCode returns the site with a code, or nil if it is not on this device.
func (se *Services) SiteByCode(code string) (*record.State, error) {
	records := se.Desk.Records()
	return records.Site(code), records.Err()
}
