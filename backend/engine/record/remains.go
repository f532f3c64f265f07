package record

import "slices"

// Remains returns the payload of a parked edit with placeholders for what the redaction erases. entryText is the text of the erased list
// entry, if any. That may be a note in which the leader kept one of the edit's replies or, behind its label, one of its fields.
func (r *Redaction) Remains(parked *Payload, entryText string) *Payload {
	isErased := func(field string, value Value) bool {
		return r.Item == (ID{}) && field == r.Field || RepeatsText(entryText, textOf(value))
	}
	rest := &Payload{Mutations: slices.Clone(parked.Mutations), First: parked.First}
	rest.Blobs = slices.DeleteFunc(slices.Clone(parked.Blobs), func(blob Hash) bool { return slices.Contains(r.Blobs, blob) })
	holders := Continuations(r.Record, parked.Mutations)
	for i := range rest.Mutations {
		m := &rest.Mutations[i]
		if !slices.Contains(holders, m.Record) || m.Op.Redacts() {
			continue
		}
		if m.Op != OpTransition && isErased(m.Field, m.Value) || r.Item != (ID{}) && m.Item == r.Item {
			m.Value, m.Base = erasedHistoryValue(m.Value), nil
		}
		m.With = slices.Clone(m.With)
		for k, pair := range m.With {
			if isErased(pair.Field, pair.Value) {
				m.With[k].Value, m.Base = erasedHistoryValue(pair.Value), nil
			}
		}
	}
	return rest
}

// IsErased reports whether a value is the placeholder of an erased text or list entry.
func (v Value) IsErased() bool { return textOf(v) == Removed }

func textOf(value Value) string {
	if text := value.AsText(); text != "" {
		return text
	}
	return value.AsNamed()[EntryText].AsText()
}
