package site

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/money"
	"holdfast/backend/desk"
	"holdfast/backend/engine/cannedresponse"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// CannedResponse is a predefined reply or note, with the edits that accompany it.
type CannedResponse struct {
	File    string            `json:"-"`
	Fields  map[string]string `json:"-"` // as configured
	Key     string            `json:"key"`
	Label   string            `json:"label"`
	Text    string            `json:"text" doc:"with the record's requester, number, title and service filled in"`
	Note    bool              `json:"note,omitempty" doc:"it is an internal note"`
	Changes []MutationRequest `json:"changes" doc:"the accompanying edits, which the client must send"`
	Effects []i18n.Text       `json:"says" doc:"a description of each edit"`
}

// Denominate applies desk.DenominateAction to the edits. If that fails, they no longer set any amount.
func (c *CannedResponse) Denominate(v *Services, kind *record.Kind, state *record.State) error {
	do, err := desk.DenominateAction(v.Desk, kind, state, &automation.Action{File: c.File, Fields: c.Fields})
	switch {
	case err != nil:
		c.Changes = slices.DeleteFunc(c.Changes, func(change MutationRequest) bool { return IsAmount(kind, change.Field) })
		for _, change := range c.Changes {
			maps.DeleteFunc(change.With, func(name string, _ any) bool { return IsAmount(kind, name) })
		}
	case len(do.Fields) > len(c.Fields):
		if c.Fields = do.Fields; c.Changes[0].With != nil {
			c.Changes[0].With[record.FieldCurrency] = c.Fields[record.FieldCurrency]
		} else {
			set := MutationRequest{Op: string(record.OpSet), Field: record.FieldCurrency, Value: c.Fields[record.FieldCurrency]}
			c.Changes = append(c.Changes, set)
		}
	}
	return err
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
	if err := replies[at].Denominate(v, kind, state); err != nil {
		return nil, err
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

// describeMutations returns one line for each mutation, such as "Status: On hold".
func describeMutations(v *Services, kind *record.Kind, changes []MutationRequest, currency string, locale i18n.Locale) []i18n.Text {
	lines := []i18n.Text{}
	for _, change := range changes {
		name, value := change.Field, change.Value
		if change.Op == string(record.OpTransition) {
			name, value = StateField(kind), change.To
		}
		definition, _ := kind.Field(name)
		text, _ := value.(string)
		switch value := value.(type) {
		case bool:
			if text = locale.Text(i18n.T("api.no", "No")); value {
				text = locale.Text(i18n.T("api.yes", "Yes"))
			}
		case float64:
			if text = locale.Integer(int64(value)); definition.Type == record.TypeMoney {
				text = money.Amount{Hundredths: int64(value), Currency: currency}.Format(locale)
			}
		}
		if id, found := v.resolveReference(kind.Name, "", name, text); found {
			text = v.Desk.NameOf(id)
		}
		lines = append(lines, describeValue(definition.Label, v.Label(kind.Name, name, text)))
	}
	return lines
}

// CannedResponses lists the canned responses for one record.
type CannedResponses struct {
	Replies []CannedResponse `json:"replies"`
}

// ListCannedResponses returns the canned responses for a record's kind, with their placeholders filled in for that record.
func ListCannedResponses(ctx context.Context, r *ReadContext, state *record.State) (CannedResponses, error) {
	all := CannedResponses{Replies: []CannedResponse{}}
	resolve := PlaceholderResolver(r.Services, state)
	kind, known := r.Kinds.Kind(state.Kind)
	if !known {
		return all, nil
	}
	for _, reply := range slices.Concat(savedCannedResponses(r), BuildCannedResponses(r.Services, state.Kind)) {
		omission := reply.Denominate(r.Services, kind, state)
		currency := cmp.Or(reply.Fields[record.FieldCurrency], r.Desk.CurrencyFor(state))
		reply.Text = automation.ExpandInMarkdown(reply.Text, resolve)
		reply.Effects = describeMutations(r.Services, kind, reply.Changes, currency, RequestLocale(ctx))
		if omission != nil {
			reply.Effects = append(reply.Effects, fault.MessageOf(omission))
		}
		all.Replies = append(all.Replies, reply)
	}
	return all, nil
}

// savedCannedResponses returns those that the reader has saved for themselves, and those of their teams.
func savedCannedResponses(r *ReadContext) (responses []CannedResponse) {
	teams := r.Cache.TeamsOf(r.Actor.Person)
	for _, state := range r.Cache.Find(cannedresponse.Kind, nil) {
		isOfTeam := func(team *record.State) bool { return team.ID == state.Ref(trait.FieldTeam) }
		if state.Created.Author == r.Actor.Person || slices.ContainsFunc(teams, isOfTeam) {
			responses = append(responses, CannedResponse{
				Key: state.ID.String(), Label: state.Text(trait.FieldTitle), Text: state.Text(cannedresponse.FieldText),
				Note: state.Shown(cannedresponse.FieldNote).AsFlag(), Changes: []MutationRequest{},
			})
		}
	}
	return responses
}
