package api

import (
	"cmp"
	"context"
	"encoding/base64"
	"net/http"
	"strconv"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// ByID names a record in a path.
type ByID struct {
	ID string `path:"id" format:"uuid"`
}

type createInput struct {
	Kind string `path:"id" doc:"the kind of the new record: incident, request, service…"`
	Body struct {
		ID     string         `json:"id,omitempty" doc:"made by the caller, so that a retry makes no second record"`
		Site   string         `json:"site,omitempty"`
		Action string         `json:"action,omitempty"`
		Fields map[string]any `json:"fields" doc:"values by field; a set takes a list of them"`
		// Template says only where fields came from: they are sent like all others, as people left them.
		Template string `json:"template,omitempty" doc:"the template that its fields came from; its tasks come with the record"`
	}
}

// ChangeWish is one step of a change. Which parts are used follows from op.
type ChangeWish struct {
	Op       string         `json:"op" enum:"set,text,add,remove,append,count,transition,claim,archive,restore,settle"`
	Field    string         `json:"field,omitempty" doc:"left out for a transition: the field that follows the life cycle"`
	Value    any            `json:"value,omitempty"`
	Base     string         `json:"base,omitempty" doc:"text: the text that the author saw"`
	Seen     []string       `json:"seen,omitempty" doc:"the field's seen, as it was shown to the author"`
	Item     string         `json:"item,omitempty"`
	Delta    int64          `json:"delta,omitempty"`
	To       string         `json:"to,omitempty"`
	From     string         `json:"from,omitempty"`
	With     map[string]any `json:"with,omitempty" doc:"transition: the fields that belong to the step"`
	Sight    string         `json:"sight,omitempty" doc:"transition: the record's sight, as it was shown to the author; a decision on something that changed since is refused"`
	Expected *string        `json:"expected,omitempty" nullable:"true" doc:"claim: the value that the author saw"`
	Edit     string         `json:"edit,omitempty" doc:"settle: the parked edit"`
}

type changeInput struct {
	ByID
	Body struct {
		Action  string       `json:"action,omitempty"`
		Changes []ChangeWish `json:"changes" minItems:"1"`
	}
}

func (s *Server) registerRecords(router huma.API) {
	Handle(router, http.MethodGet, "/kinds", "list-kinds", "All kinds of records: fields, life cycles, and what may be done with them", s.listKinds)
	Handle(router, http.MethodGet, "/records", "list-records", "Records of any kind with their values, filters, sort and counts", s.listRecords)
	HandleDownload(router, "/records/export", "export-records", "A list of records as a table, with all its pages", "text/csv", s.exportRecords)
	Handle(router, http.MethodPost, "/records/{id}", "create-record", "Make a record", s.createRecord)
	Handle(router, http.MethodGet, "/records/{id}", "get-record", "One record with all its fields", s.getRecord)
	Handle(
		router,
		http.MethodPost,
		"/records/{id}/changes",
		"change-record",
		"Change a record in one step; the change says what its author saw",
		s.changeRecord,
	)
	Handle(
		router,
		http.MethodPost,
		"/records/{id}/remove",
		"remove-content",
		"Remove a text or an entry with its file for good, everywhere and from the history",
		s.removeContent,
	)
	Handle(router, http.MethodGet, "/records/{id}/history", "record-history", "Who changed what, when, on which device", s.recordHistory)
}

// RemovalWish names what to remove for good.
type RemovalWish struct {
	Field string `json:"field"`
	Item  string `json:"item,omitempty" doc:"of a list: this entry; left out: all that the field ever held"`
	Why   string `json:"why" doc:"stays in the history, so it must not repeat what is removed"`
}

type removalInput struct {
	ByID
	Body RemovalWish
}

func (s *Server) removeContent(ctx context.Context, in *removalInput) (*Body[RecordView], error) {
	v, state, err := s.LoadRecord(ctx, "api.removeContent", in.ID)
	if err != nil {
		return nil, err
	}
	r := desk.Removal{Field: in.Body.Field, Why: in.Body.Why}
	if in.Body.Item != "" {
		if r.Item, err = ParseID(in.Body.Item); err != nil {
			return nil, err
		}
	}
	if state, err = v.Desk.Redact(ctx, v.Actor, state.ID, r); err != nil {
		return nil, err
	}
	return Respond(v.RecordView(state), nil)
}

func (s *Server) createRecord(ctx context.Context, in *createInput) (*Body[RecordView], error) {
	v, err := s.Services("api.createRecord")
	if err != nil {
		return nil, err
	}
	creation := desk.Creation{
		Kind: in.Kind, Site: in.Body.Site, Action: in.Body.Action,
		Fields: map[string]record.Value{}, Elements: map[string][]record.Value{},
	}
	if in.Body.ID != "" {
		if creation.ID, err = ParseID(in.Body.ID); err != nil {
			return nil, err
		}
	}
	kind, known := v.Kinds.Kind(in.Kind)
	if !known {
		return nil, fault.Newf(fault.Invalid, "api.createRecord", "There is no kind of record called %q.", in.Kind)
	}
	for name, given := range in.Body.Fields {
		if err := fillCreation(v, kind, &creation, name, given); err != nil {
			return nil, err
		}
	}
	template := in.Body.Template
	// The record may name its template instead of bringing the template's values.
	if named := creation.Fields[v.presenter(kind.Name).TemplateField].AsText(); template == "" && named != "" {
		template = named
		if err := byTemplate(v, kind, &creation, template); err != nil {
			return nil, err
		}
	}
	if kind.Name == identity.Site && len(creation.Fields[identity.FieldZone]) == 0 {
		creation.Fields[identity.FieldZone] = record.Text(v.ComputerZone.String())
	}
	creation.Tasks = v.Config.Words().Tasks(in.Kind, template)
	state, err := v.Desk.Create(ctx, v.Actor, creation)
	if err != nil {
		return nil, err
	}
	return Respond(v.RecordView(state), nil)
}

// byTemplate fills in what nobody did, as a template has it.
func byTemplate(v *Services, kind *record.Kind, creation *desk.Creation, key string) error {
	for _, template := range v.Templates(kind.Name) {
		if template.Key != key {
			continue
		}
		for name, given := range template.Fields {
			if len(creation.Fields[name]) > 0 || len(creation.Elements[name]) > 0 {
				continue
			}
			if err := fillCreation(v, kind, creation, name, given); err != nil {
				return err
			}
		}
	}
	return nil
}

func fillCreation(v *Services, kind *record.Kind, creation *desk.Creation, name string, given any) error {
	name = kind.Called(name)
	definition, ok := kind.Field(name)
	if !ok {
		return fault.Newf(fault.Invalid, "api.createRecord", "%s has no field called %q.", kind.Label, name)
	}
	members, many := given.([]any)
	if tags, are := given.([]string); are { // of a template
		for _, tag := range tags {
			members, many = append(members, tag), true
		}
	}
	if !many {
		value, err := v.valueOf(definition, given)
		creation.Fields[name] = value
		return cmp.Or(err, checkSiteZone(kind.Name, name, value))
	}
	for _, member := range members {
		value, err := v.valueOf(definition, member)
		if err != nil {
			return err
		}
		creation.Elements[name] = append(creation.Elements[name], value)
	}
	return nil
}

// RecordDetail is a record with the ways on from its state and its texts as they are shown.
type RecordDetail struct {
	RecordView
	Next []Step            `json:"next" doc:"empty for a kind without a life cycle"`
	HTML map[string]string `json:"html" doc:"by field: texts in Markdown, rendered and sanitised"`
	// Conversation is what was said on it, oldest first.
	Conversation []ConversationEntry `json:"conversation" doc:"replies and notes, oldest first"`
	Priority     *PriorityView       `json:"priority,omitempty" doc:"left out for a kind without one"`
	Parked       []Parked            `json:"parked" doc:"changes to it that could not be applied"`
	Approval     *ApprovalView       `json:"approval,omitempty" doc:"who has to agree, and how it stands"`
	SinceDecided []DifferenceView    `json:"sinceDecided,omitempty" doc:"what changed after the last decision on it"`
}

func (s *Server) getRecord(ctx context.Context, in *ByID) (*Body[RecordDetail], error) {
	v, state, err := s.LoadRecord(ctx, "api.getRecord", in.ID)
	if err != nil {
		return nil, err
	}
	detail := RecordDetail{RecordView: v.RecordView(state), Next: []Step{}, HTML: map[string]string{}, Conversation: v.Conversation(state)}
	kind, known := v.Kinds.Kind(state.Kind)
	if !known {
		return Respond(detail, nil)
	}
	for _, definition := range kind.Fields {
		if text := state.Shown(definition.Name).AsText(); definition.Type == record.TypeMarkdown && text != "" {
			detail.HTML[definition.Name] = v.RenderMarkdown(text)
		}
	}
	if field := lifeCycle(kind); field != "" {
		steps, err := v.Desk.StepsAt(state, field, v.Actor.Person, v.Now())
		if err != nil {
			return nil, err
		}
		detail.Next = v.StepViews(state.Kind, steps)
	}
	if kind.Has(trait.Approved) {
		detail.Approval = v.ApprovalView(state)
		if detail.SinceDecided, err = v.EditsSinceDecision(ctx, state.ID, state.Kind, nil); err != nil {
			return nil, err
		}
	}
	if kind.Has(trait.Prioritised) {
		priority := v.PriorityView(state)
		detail.Priority = &priority
	}
	detail.Parked, err = v.ParkedEdits(ctx, state.ID)
	return Respond(detail, err)
}

// LoadRecord finds a record by the id in a path.
func (s *Server) LoadRecord(ctx context.Context, op, text string) (*Services, *record.State, error) {
	v, err := s.Services(op)
	if err != nil {
		return nil, nil, err
	}
	id, err := ParseID(text)
	if err != nil {
		return nil, nil, err
	}
	state, err := v.Store.View(id)
	if err == nil && state == nil {
		err = v.NotFoundError(ctx, op, id)
	}
	return v, state, err
}

// NotFoundError tells why there is no page for a record.
func (v *Services) NotFoundError(ctx context.Context, op string, id record.ID) error {
	parked, err := v.ParkedEdits(ctx, id)
	if err != nil {
		return err
	}
	if len(parked) > 0 {
		return fault.New(CodeNeverMade, op, "This was refused when it was to be made. What was typed is kept: decide on it on the Sync screen.")
	}
	return fault.New(
		fault.NotFound,
		op,
		"This record is not on this device. It may belong to a site that this device does not share, or the link may be wrong.",
	)
}

func (s *Server) changeRecord(ctx context.Context, in *changeInput) (*Body[RecordView], error) {
	v, state, err := s.LoadRecord(ctx, "api.changeRecord", in.ID)
	if err != nil {
		return nil, err
	}
	state, err = applyEdit(ctx, v, state, in.Body.Action, in.Body.Changes)
	if err != nil {
		return nil, err
	}
	return Respond(v.RecordView(state), nil)
}

// applyEdit makes one edit of the wished steps.
func applyEdit(ctx context.Context, v *Services, state *record.State, action string, wishes []ChangeWish) (*record.State, error) {
	kind, known := v.Kinds.Kind(state.Kind)
	if !known {
		return nil, fault.New(fault.NewerFormat, "api.change", "This record was made by a newer Holdfast. Update this device to change it.")
	}
	intent := desk.Intent{Record: state.ID, Action: action}
	for i := range wishes {
		members, err := membersWith(v, kind, &wishes[i])
		if err != nil {
			return nil, err
		}
		intent.Mutations = append(intent.Mutations, members...)
		mutation, err := v.mutationOf(kind, &wishes[i])
		if err != nil {
			return nil, err
		}
		intent.Mutations = append(intent.Mutations, mutation)
	}
	if err := v.Desk.Approvals().HeldBack(state, v.Actor.Person, intent.Mutations, v.Now()); err != nil {
		return nil, err
	}
	return v.Desk.Change(ctx, v.Actor, intent)
}

// membersWith takes out of a step what it adds to sets, which is a change of its own ahead of the step.
func membersWith(v *Services, kind *record.Kind, wish *ChangeWish) ([]record.Mutation, error) {
	var added []record.Mutation
	for name, given := range wish.With {
		definition, known := kind.Field(kind.Called(name))
		if !known || definition.Rule != record.RuleSet {
			continue
		}
		members, several := given.([]any)
		if !several && given != nil {
			members = []any{given}
		}
		for _, member := range members {
			value, err := v.valueOf(definition, member)
			if err != nil {
				return nil, err
			}
			added = append(added, record.Mutation{Op: record.OpAdd, Field: definition.Name, Value: value})
		}
		delete(wish.With, name)
	}
	return added, nil
}

func (v *Services) mutationOf(kind *record.Kind, wish *ChangeWish) (record.Mutation, error) {
	wish.Field = kind.Called(wish.Field)
	m := record.Mutation{Op: record.Op(wish.Op), Field: wish.Field, Delta: wish.Delta, From: wish.From}
	if wish.Field == record.FieldArchived {
		return archiving(wish)
	}
	definition, known := kind.Field(wish.Field)
	if wish.Field != "" && !known {
		return m, fault.Newf(fault.Invalid, "api.change", "%s has no field called %q.", kind.Label, wish.Field)
	}
	var err error
	if m.Seen, err = parseEdits(wish.Seen); err != nil {
		return m, err
	}
	if m.Value, err = v.valueOf(definition, wish.Value); err != nil {
		return m, err
	}
	if err := checkSiteZone(kind.Name, m.Field, m.Value); err != nil {
		return m, err
	}
	switch m.Op {
	case record.OpText:
		m.Base = record.Text(wish.Base)
	case record.OpTransition:
		if m.Field == "" {
			m.Field = lifeCycle(kind)
		}
		m.Value = record.Text(wish.To)
		if m.Base, err = base64.RawURLEncoding.DecodeString(wish.Sight); err != nil || len(m.Base) > 0 && len(m.Base.AsNamed()) == 0 {
			return m, fault.New(
				fault.Invalid,
				"api.change",
				"What was shown to the author of this step cannot be read. Hand back the record's sight as it came, or leave it out.",
			)
		}
		m.With, err = v.ParseFieldValues(kind, wish.With)
	case record.OpClaim:
		if wish.Expected != nil {
			m.Base, err = v.textValue(definition, *wish.Expected)
		}
	case record.OpAppend:
		if wish.Item != "" {
			m.Item, err = ParseID(wish.Item)
		}
	case record.OpSettle:
		m.Seen, err = parseEdits([]string{wish.Edit})
	}
	return m, err
}

// archiving settles whether a record is archived, like a field: by the value that it shall have.
func archiving(wish *ChangeWish) (record.Mutation, error) {
	archived, ok := wish.Value.(bool)
	if !ok || record.Op(wish.Op) != record.OpSet {
		return record.Mutation{}, fault.New(fault.Invalid, "api.change", "Whether a record is archived is set to true or false.")
	}
	if archived {
		return record.Mutation{Op: record.OpArchive}, nil
	}
	return record.Mutation{Op: record.OpRestore}, nil
}

// lifeCycle gives the kind's field that follows a life cycle; empty when it has none.
func lifeCycle(kind *record.Kind) string {
	for _, definition := range kind.Fields {
		if definition.Rule == record.RuleState {
			return definition.Name
		}
	}
	return ""
}

// ParseFieldValues orders the fields of a step as the kind does, so that equal wishes give equal edits.
func (v *Services) ParseFieldValues(kind *record.Kind, with map[string]any) ([]record.Pair, error) {
	called := make(map[string]any, len(with))
	for name, given := range with {
		called[kind.Called(name)] = given
	}
	var pairs []record.Pair
	for _, definition := range kind.Fields {
		given, ok := called[definition.Name]
		if !ok {
			continue
		}
		value, err := v.valueOf(definition, given)
		if err != nil {
			return nil, err
		}
		pairs = append(pairs, record.Pair{Field: definition.Name, Value: value})
	}
	if len(pairs) != len(with) {
		return nil, fault.Newf(fault.Invalid, "api.change", "The step names a field that %s does not have.", kind.Label)
	}
	return pairs, nil
}

// History is a record's history, newest last.
type History struct {
	Changes []ChangeView `json:"changes"`
}

func (s *Server) recordHistory(ctx context.Context, in *ByID) (*Body[History], error) {
	v, state, err := s.LoadRecord(ctx, "api.recordHistory", in.ID)
	if err != nil {
		return nil, err
	}
	changes, err := v.Store.History(ctx, state.ID)
	if err != nil {
		return nil, err
	}
	history := History{Changes: make([]ChangeView, 0, len(changes))}
	for i := range changes {
		history.Changes = append(history.Changes, changeView(v, state.Kind, &changes[i]))
	}
	return Respond(history, nil)
}

func changeView(v *Services, kindName string, change *record.Change) ChangeView {
	view := ChangeView{
		Edit: change.Edit.String(), At: change.At.Time(), By: v.Ref(change.Author), Device: v.device(change.Edit.Device),
		Action: change.Action, Field: change.Field,
	}
	if change.Commit > 0 {
		commit := strconv.FormatUint(change.Commit, 10)
		view.Commit = &commit
	}
	if change.Result != "" {
		result := string(change.Result)
		view.Result = &result
	}
	if kind, ok := v.Kinds.Kind(kindName); ok {
		if definition, ok := kind.Field(change.Field); ok {
			view.Label, view.Day = definition.Label, definition.Day
			view.From, view.FromDisplay = plain(definition.Type, change.From), v.display(kindName, definition, change.From)
			view.To, view.ToDisplay = plain(definition.Type, change.To), v.display(kindName, definition, change.To)
		}
	}
	return view
}

// Edit makes one edit and answers with the record.
func (v *Services) Edit(ctx context.Context, id record.ID, action string, mutations ...record.Mutation) (*Body[RecordView], error) {
	state, err := v.Desk.Change(ctx, v.Actor, desk.Intent{Record: id, Action: action, Mutations: mutations})
	if err != nil {
		return nil, err
	}
	return Respond(v.RecordView(state), nil)
}

// EditAtomically makes changes of several records in one step, or gives the reason why one of them cannot be.
func (v *Services) EditAtomically(ctx context.Context, intents []desk.Intent) error {
	for _, dry := range []bool{true, false} {
		result, err := v.Desk.ChangeTogether(ctx, v.Actor, intents, dry)
		if err != nil {
			return err
		}
		if len(result.Refused) > 0 {
			return result.Refused[0].Why
		}
	}
	return nil
}
