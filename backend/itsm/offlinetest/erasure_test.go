package offlinetest

import (
	"bytes"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/desktest"
)

// Every text field of every kind with a workflow is erased while somebody adds to it offline, alone or with a change of status.
func TestErasedTextNeverReturns(t *testing.T) {
	const secret, addition = "Sommer2026!", "urgent"
	o := newOffice(t)
	type place struct {
		kind  *record.Kind
		field record.Definition
	}
	var places []place
	for _, kind := range o.Kinds() {
		_, hasWorkflow := o.Workflow(kind.Name)
		for _, field := range kind.Fields {
			isText := field.Rule == record.RuleText ||
				field.Rule == record.RuleRegister && field.Type == record.TypeText && field.Searchable
			if hasWorkflow && isText && !field.Hidden && desk.IsErasable(kind.Name, &field) {
				places = append(places, place{&kind, field})
			}
		}
	}
	check := func(r *rapid.T, p place) {
		o.reset()
		l := o.laptops[0]
		r.Log(p.kind.Name, p.field.Name)
		s, name := o.create(r, p.kind), p.field.Name
		write := func(text string) record.Mutation {
			m := l.shown(s.id).SetMutation(name, record.Text(text))
			if p.field.Rule == record.RuleText {
				m.Op, m.Base = record.OpText, l.shown(s.id).Shown(name)
			}
			return m
		}
		o.CommitAsLeader(desk.SystemDraft(o.States[s.id].Space, desk.ActionImport, []record.Mutation{write("Password " + secret)}))
		repeated := rapid.SampledFrom([]string{"", " " + strings.ToLower(secret), " (" + strings.ToUpper(secret) + ")"}).Draw(r, "repeated")
		edited := "Password " + secret + " " + addition + repeated
		m := write(edited)
		if a, ok := o.changeStatus(r, l, s); ok && rapid.Bool().Draw(r, "with the status") && len(a.values[name]) == 0 {
			l.takeEdits()
			m = a.mutation(s)
			m.With = append(m.With, desktest.TextPair(name, edited))
		}
		l.takeEdits()
		if _, refused := l.Edit(t.Context(), l.actor, desk.Intent{Record: s.id, Mutations: []record.Mutation{m}}); refused != nil {
			return // people cannot edit this field in this status
		}
		if _, ok := o.changeStatus(r, o.laptops[1], s); ok && rapid.Bool().Draw(r, "a colleague changes the status") {
			o.reconnect(o.laptops[1].takeEdits())
		}
		erasure := record.Mutation{Op: record.OpRedact, Record: s.id, Field: name, Value: record.Text("A password")}
		o.CommitAsLeader(desk.SystemDraft(o.States[s.id].Space, record.ActionRedact, []record.Mutation{erasure}))
		parked, _ := o.reconnect(l.takeEdits())
		if stored := record.EncodeState(o.States[s.id]); len(parked) == 0 && !bytes.Contains(stored, []byte(addition)) {
			r.Fatal("the addition is lost")
		}
		if len(parked) > 0 {
			_, _ = offline.Retry(t.Context(), l.Desk, l.actor, parked) // it may be refused, but must not restore the text
			o.reconnect(l.takeEdits())
		}
		if bytes.Contains(bytes.ToLower(record.EncodeState(o.States[s.id])), bytes.ToLower([]byte(secret))) {
			r.Fatal("the erased text is back")
		}
	}
	// Each round takes several fields, because there are more fields than rounds.
	const stride = 16
	rapid.Check(t, func(r *rapid.T) {
		for at := rapid.IntRange(0, stride-1).Draw(r, "first field"); at < len(places); at += stride {
			check(r, places[at])
		}
	})
}
