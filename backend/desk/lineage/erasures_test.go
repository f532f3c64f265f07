package lineage

import (
	"testing"

	"holdfast/backend/engine/record"
)

// pastOf returns a description whose first value came with its record's creation, and whose last one is current.
func pastOf(texts ...string) Past {
	p := Past{Place: Place{Holder: &record.State{Fields: map[string]record.Field{}}, Field: "description"}}
	for i, text := range texts {
		edit := record.EditID{Sequence: uint64(i)}
		p.History = append(p.History, record.Change{Edit: edit, Commit: uint64(i + 1), Field: p.Field, To: record.Text(text)})
		held := record.Held{Origin: record.Origin{Edit: edit}, Value: record.Text(text)}
		p.Holder.Fields[p.Field] = record.Field{Rule: record.RuleText, Values: []record.Held{held}}
	}
	return p
}

func TestAnErasureIsRepeatedWhereItsTextIs(t *testing.T) {
	const secret, removed = "The VPN fails.\nPassword: Sommer26", record.Removed
	for name, c := range map[string]struct {
		erased, other Past
		isOriginal    bool
		want          record.Op
	}{
		"an unchanged copy":        {pastOf(removed), pastOf(secret), false, record.OpRedact},
		"a copy with another line": {pastOf(removed), pastOf(secret, secret+"\nCall back."), false, record.OpRedact},
		"a reworded copy":          {pastOf(removed), pastOf(secret, "Sign in with Sommer26."), false, record.OpRedact},
		"a rewritten copy":         {pastOf(removed), pastOf(secret, "The printer fails."), false, record.OpRedactSparing},
		"a copy of a newer text":   {pastOf(removed, "Retyped"), pastOf("Retyped"), false, ""},
		"an erased copy":           {pastOf(removed), pastOf(removed, "Retyped"), false, ""},
		"the original":             {pastOf(removed), pastOf(secret), true, record.OpRedact},
		"an original still in use": {pastOf(removed, "Harmless"), pastOf(secret, "Harmless"), true, record.OpRedactSparing},
		"an erased original":       {pastOf(removed), pastOf(removed), true, ""},
	} {
		if got := RepeatedErasure(c.erased, c.other, Copy{c.other.Place, Move, c.isOriginal}); got != c.want {
			t.Errorf("%s gets %q, want %q", name, got, c.want)
		}
	}
}
