package api

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// ReadyReply is a text that people send often, with what it changes.
type ReadyReply struct {
	File    string       `json:"-"`
	Key     string       `json:"key"`
	Label   string       `json:"label"`
	Text    string       `json:"text" doc:"with the record's caller, number, title and service filled in"`
	Note    bool         `json:"note,omitempty" doc:"for colleagues alone"`
	Changes []ChangeWish `json:"changes" doc:"what is changed along with it; left to whoever sends it"`
	Says    []string     `json:"says" doc:"these changes in words"`
}

// ReadyReplies are those for one record.
type ReadyReplies struct {
	Replies []ReadyReply `json:"replies"`
}

func (s *Server) registerReplies(router huma.API) {
	Handle(router, http.MethodGet, "/records/{id}/replies", "ready-replies", "Texts that people send often, filled in for a record", s.readyReplies)
}

func (s *Server) readyReplies(ctx context.Context, in *ByID) (*Body[ReadyReplies], error) {
	v, state, err := s.LoadRecord(ctx, "api.readyReplies", in.ID)
	if err != nil {
		return nil, err
	}
	all := ReadyReplies{Replies: []ReadyReply{}}
	said := wordFor(v, state)
	for _, reply := range cannedResponses(v, state.Kind) {
		reply.Text, reply.Says = automation.Fill(strings.TrimSpace(reply.Text), said), changesSaid(v, state.Kind, reply.Changes)
		all.Replies = append(all.Replies, reply)
	}
	return Respond(all, nil)
}

// replyMutations gives what a ready text says on a record, and what it changes there.
func replyMutations(v *Services, kind *record.Kind, state *record.State, key string) ([]record.Mutation, error) {
	const op = "api.sending"
	replies := cannedResponses(v, kind.Name)
	at := slices.IndexFunc(replies, func(reply ReadyReply) bool { return reply.Key == key })
	if at < 0 || !kind.Has(trait.Discussed) {
		return nil, fault.Newf(fault.Invalid, op, "There is no ready text %q for records such as %s.", key, kind.Label)
	}
	var mutations []record.Mutation
	for i := range replies[at].Changes {
		mutation, err := v.mutationOf(kind, &replies[at].Changes[i])
		if err != nil {
			return nil, err
		}
		mutations = append(mutations, mutation)
	}
	list := trait.FieldReplies
	if replies[at].Note {
		list = trait.FieldNotes
	}
	text := automation.Fill(strings.TrimSpace(replies[at].Text), wordFor(v, state))
	return append(mutations, record.Mutation{
		Op: record.OpAppend, Field: list, Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(text)}),
	}), nil
}

// wordFor gives what a text can say of its record, by the placeholder, and who writes it.
func wordFor(v *Services, state *record.State) func(placeholder string) string {
	words := v.Desk.Automation().Words(state)
	return func(placeholder string) string {
		switch placeholder {
		case "number":
			return cmp.Or(words(placeholder), v.RecordView(state).Provisional)
		case "me":
			if me := v.Ref(v.Actor.Person); me != nil {
				return me.Title
			}
		}
		return words(placeholder)
	}
}

// changesSaid puts the changes of a reply into words: "Status: On hold".
func changesSaid(v *Services, kindName string, changes []ChangeWish) []string {
	said := []string{}
	kind, known := v.Kinds.Kind(kindName)
	if !known {
		return said
	}
	for _, change := range changes {
		name, value := change.Field, change.Value
		if change.Op == string(record.OpTransition) {
			name, value = lifeCycle(kind), change.To
		}
		definition, _ := kind.Field(name)
		text, _ := value.(string)
		if id, found := v.referencedIn(kindName, "", name, text); found {
			text = v.Desk.NameOf(id)
		}
		said = append(said, definition.Label+": "+v.Label(kindName, name, text))
	}
	return said
}
