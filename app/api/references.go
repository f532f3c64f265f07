package api

import (
	"holdfast/backend/engine/record"
)

// withRecordIDs replaces the names of records among the values of a template or canned response by their ids. A name that does not mean
// exactly one record stays, and is refused when it is saved.
func (v *Services) withRecordIDs(kind, file string, values map[string]any) {
	for field, value := range values {
		values[field] = v.recordID(kind, file, field, value)
	}
}

func (v *Services) recordID(kind, file, field string, value any) any {
	name, _ := value.(string)
	if id, found := v.referencedIn(kind, file, field, name); found {
		return id.String()
	}
	return value
}

// referencedIn gives the record that a configuration file names for a field.
func (v *Services) referencedIn(kind, file, field, name string) (record.ID, bool) {
	definition, known := v.Kinds.Kind(kind)
	if !known {
		return record.ID{}, false
	}
	if target, _ := definition.Field(field); target.Type == record.TypeRef {
		if found := v.Desk.Referenced(target.Target, file, name); len(found) == 1 {
			return found[0], true
		}
	}
	return record.ID{}, false
}

// replies gives the canned responses for a kind.
func (v *Services) replies(kind string) []ReadyReply {
	replies := v.Config.Words().Replies(kind)
	for _, reply := range replies {
		for i := range reply.Changes {
			change := &reply.Changes[i]
			change.Value = v.recordID(kind, reply.File, change.Field, change.Value)
			v.withRecordIDs(kind, reply.File, change.With)
		}
	}
	return replies
}
