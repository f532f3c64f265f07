package site

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// CannedResponse is a predefined reply or note, with the edits that accompany it.
type CannedResponse struct {
	File    string            `json:"-"`
	Key     string            `json:"key"`
	Label   string            `json:"label"`
	Text    string            `json:"text" doc:"with the record's requester, number, title and service filled in"`
	Note    bool              `json:"note,omitempty" doc:"it is an internal note"`
	Changes []MutationRequest `json:"changes" doc:"the accompanying edits, which the client must send"`
	Effects []i18n.Text       `json:"says" doc:"a description of each edit"`
}

// CannedResponseMutations returns the mutations that apply a canned response's edits and append its text as a reply or note. An unknown
// key, or a kind without comments, is fault.Invalid.
func CannedResponseMutations(v *Services, kind *record.Kind, state *record.State, key string) ([]record.Mutation, error) {
	const op = "api.sending"
	replies := BuildCannedResponses(v, kind.Name)
	at := slices.IndexFunc(replies, func(reply CannedResponse) bool { return reply.Key == key })
	if at < 0 || !kind.Has(trait.HasComments) {
		return nil, fault.New(
			fault.Invalid, op,
			i18n.T(
				"api.unknownCannedResponse", "There is no canned response “{{.key}}” for the record type “{{.kind}}”.", "key", key, "kind",
				i18n.Term(kind.Label),
			),
		)
	}
	mutations, err := ParseBulkMutations(v, kind, state, replies[at].Changes, false)
	if err != nil {
		return nil, err
	}
	list := trait.FieldReplies
	if replies[at].Note {
		list = trait.FieldNotes
	}
	text := automation.ExpandInMarkdown(replies[at].Text, PlaceholderResolver(v, state))
	return append(mutations, record.Mutation{
		Op: record.OpAppend, Field: list, Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
	}), nil
}

// PlaceholderResolver returns a function that gives the text of a placeholder in a canned response or macro for a record. "me" is the
// actor's name, and "number" falls back to the provisional number.
func PlaceholderResolver(v *Services, state *record.State) func(placeholder string) string {
	resolve := v.Desk.Placeholders(state)
	return func(placeholder string) string {
		switch placeholder {
		case "number":
			return cmp.Or(resolve(placeholder), v.RecordView(state).Provisional)
		case "me":
			if me := v.Ref(v.Actor.Person); me != nil {
				return me.Title
			}
		}
		return resolve(placeholder)
	}
}

// DescribeMutations returns one line for each mutation, such as "Status: On hold".
func DescribeMutations(v *Services, kindName string, changes []MutationRequest) []i18n.Text {
	lines := []i18n.Text{}
	kind, known := v.Kinds.Kind(kindName)
	if !known {
		return lines
	}
	for _, change := range changes {
		name, value := change.Field, change.Value
		if change.Op == string(record.OpTransition) {
			name, value = StateField(kind), change.To
		}
		definition, _ := kind.Field(name)
		text, _ := value.(string)
		if id, found := v.resolveReference(kindName, "", name, text); found {
			text = v.Desk.NameOf(id)
		}
		lines = append(lines, describeValue(definition.Label, v.Label(kindName, name, text)))
	}
	return lines
}

// CannedResponses lists the canned responses for one record.
type CannedResponses struct {
	Replies []CannedResponse `json:"replies"`
}

// ListCannedResponses returns the canned responses for a record's kind, with their placeholders filled in for that record.
func ListCannedResponses(_ context.Context, r *ReadContext, state *record.State) (CannedResponses, error) {
	all := CannedResponses{Replies: []CannedResponse{}}
	resolve := PlaceholderResolver(r.Services, state)
	for _, reply := range BuildCannedResponses(r.Services, state.Kind) {
		reply.Text, reply.Effects = automation.ExpandInMarkdown(reply.Text, resolve),
			DescribeMutations(r.Services, state.Kind, reply.Changes)
		all.Replies = append(all.Replies, reply)
	}
	return all, nil
}
