package site

import (
	"context"
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/service/task"
)

// BulkSelection selects the records of a list. Its fields match the list's query parameters.
type BulkSelection struct {
	Kind   []string `json:"kind" minItems:"1"`
	View   string   `json:"view,omitempty"`
	Filter []string `json:"filter,omitempty"`
	Q      string   `json:"q,omitempty"`
	Zone   string   `json:"zone,omitempty"`
}

// BulkEditResult is the result of a bulk edit.
type BulkEditResult struct {
	Changed   int             `json:"changed"`
	Unchanged int             `json:"same" doc:"records that already had the values"`
	Refused   int             `json:"refused"`
	Reasons   []BulkRejection `json:"reasons" doc:"why records were skipped, most frequent first"`
	Edits     []RecordEditRef `json:"edits" doc:"the edits that were made, for undoing them"`

	Fields        []FieldEffect `json:"fields" doc:"what happens to each field of the records that change"`
	OpenTasks     int           `json:"openTasks,omitempty" doc:"the open tasks of the records that the edit resolves or closes"`
	WithOpenTasks []Ref         `json:"withOpenTasks,omitempty" doc:"the records that have these tasks"`
	InUse         []Ref         `json:"inUse,omitempty" doc:"in a dry run, the records that the edit retires although they are in use"`
	Selected      []string      `json:"selected,omitempty" doc:"with inUse, the ids of all selected records, which cannot be successors"`
}

// FieldEffect counts what a bulk edit does to one field.
type FieldEffect struct {
	Field    string `json:"field"`
	Label    string `json:"label"`
	Type     string `json:"type"`
	Display  string `json:"display" doc:"the new value; empty where the field is cleared"`
	Filled   int    `json:"filled" doc:"records that had no value, or that get another member of a set"`
	Replaced int    `json:"replaced" doc:"records whose value is overwritten"`
	Kept     int    `json:"kept" doc:"records that keep their own value of a required field"`
}

// BulkRejection is a reason why a bulk edit skipped some records.
type BulkRejection struct {
	Code          string    `json:"code"`
	Sentence      i18n.Text `json:"sentence"`
	Count         int       `json:"count"`
	Records       []Ref     `json:"records" doc:"the first affected records"`
	MissingFields []string  `json:"missingFields,omitempty" doc:"the names of the empty fields that the new status requires"`
}

// RecordEditRef identifies an edit and its record.
type RecordEditRef struct {
	Record string `json:"record"`
	Edit   string `json:"edit"`
}

// ParseBulkMutations parses the requested mutations for one record. In a mixed selection, it adapts transitions to the record's workflow.
func ParseBulkMutations(
	v *Services, kind *record.Kind, state *record.State, requests []MutationRequest, mixed bool,
) (mutations []record.Mutation, err error) {
	for _, request := range requests {
		if mixed {
			request.With = maps.Clone(request.With)
			maps.DeleteFunc(request.With, func(name string, _ any) bool { return !hasField(kind, name) })
		}
		mutation, err := v.ParseMutation(kind, &request)
		if err != nil {
			return nil, err
		}
		if mixed {
			mutation = v.Desk.InOwnWorkflow(state, mutation, v.Tables.For(kind.Name).Kinds())
		}
		mutations = append(mutations, mutation)
	}
	return mutations, nil
}

// LacksField reports whether one of the requests names a field that a kind does not have.
func LacksField(kind *record.Kind, requests []MutationRequest) bool {
	return slices.ContainsFunc(requests, func(r MutationRequest) bool { return r.Field != "" && !hasField(kind, r.Field) })
}

func hasField(kind *record.Kind, name string) bool {
	_, known := kind.Field(kind.ResolveFieldName(name))
	return known
}

// SelectedIDs returns the record ids for a bulk operation: those in named, or those on all pages of list. It fails with fault.Invalid
// unless exactly one of the two is given.
func (se *Services) SelectedIDs(ctx context.Context, op string, named []string, list *BulkSelection) ([]record.ID, error) {
	if (len(named) > 0) == (list != nil) {
		return nil, fault.New(fault.Invalid, op, i18n.T("api.bulkSelection", "Select the records either by their IDs or by a list query."))
	}
	if list == nil {
		return ParseIDs(named)
	}
	selection := RecordSelection{Kind: list.Kind, View: list.View, Filter: list.Filter, Q: list.Q, Zone: list.Zone}
	kind, q, _, err := se.BuildQuery(ctx, op, &selection)
	if err != nil {
		return nil, err
	}
	q.Order = "changedAt"
	return AllIDs(se.Tables.For(kind.Name), q)
}

// ParseIDs parses record ids. It fails with fault.Invalid at the first malformed one.
func ParseIDs(texts []string) ([]record.ID, error) {
	ids := make([]record.ID, len(texts))
	for i, text := range texts {
		var err error
		if ids[i], err = ParseID(text); err != nil {
			return nil, err
		}
	}
	return ids, nil
}

// maxRejectedShown is the most records listed for one reason.
const maxRejectedShown = 20

// BulkResult converts the desk's result to its JSON form. It groups the rejected records by reason, the most frequent first, and names at
// most maxRejectedShown records for each reason.
func (se *Services) BulkResult(result *desk.BulkResult) BulkEditResult {
	view := BulkEditResult{
		Changed: len(result.Changed), Unchanged: result.Unchanged, Refused: len(result.Refused), Reasons: []BulkRejection{},
		Edits: []RecordEditRef{}, OpenTasks: len(result.OpenTasks), WithOpenTasks: parentsOf(se, result.OpenTasks),
	}
	view.Fields = fieldEffects(se, result.Fields)
	indexByReason := map[string]int{}
	for _, rejected := range result.Refused {
		message := fault.MessageOf(rejected.Why)
		at, seen := indexByReason[message.String()]
		if !seen {
			at = len(view.Reasons)
			indexByReason[message.String()] = at
			view.Reasons = append(view.Reasons, BulkRejection{
				Code: string(fault.CodeOf(rejected.Why)), Sentence: message, Records: []Ref{},
				MissingFields: desk.MissingFieldsOf(rejected.Why),
			})
		}
		reason := &view.Reasons[at]
		reason.Count++
		if ref := se.Ref(rejected.Record); ref != nil && len(reason.Records) < maxRejectedShown {
			reason.Records = append(reason.Records, *ref)
		}
	}
	slices.SortStableFunc(view.Reasons, func(a, b BulkRejection) int { return b.Count - a.Count })
	for _, touched := range result.Changed {
		if touched.Edit != (record.EditID{}) {
			view.Edits = append(view.Edits, RecordEditRef{Record: touched.Record.String(), Edit: touched.Edit.String()})
		}
	}
	return view
}

// fieldEffects converts a bulk edit's counts per field to their JSON form with labels and display values. It omits unknown kinds.
func fieldEffects(v *Services, effects []desk.FieldEffect) []FieldEffect {
	views := []FieldEffect{}
	for _, effect := range effects {
		kind, known := v.Kinds.Kind(effect.Kind)
		if !known || effect.Field == succession.Field {
			continue
		}
		field, _ := kind.Field(effect.Field)
		views = append(views, FieldEffect{
			Field: field.Name, Label: field.Label, Type: string(field.Type), Display: v.Display(kind.Name, field, effect.Value),
			Filled: effect.Filled, Replaced: effect.Replaced, Kept: effect.Kept,
		})
	}
	return views
}

// ParseEditRefs returns the record and the edit of each reference.
func ParseEditRefs(refs []RecordEditRef) ([]record.ID, []record.EditID, error) {
	var records, edits []string
	for _, ref := range refs {
		records, edits = append(records, ref.Record), append(edits, ref.Edit)
	}
	ids, err := ParseIDs(records)
	if err != nil {
		return nil, nil, err
	}
	editIDs, err := ParseEditIDs(edits)
	return ids, editIDs, err
}

// parentsOf returns the records that tasks belong to, each once.
func parentsOf(se *Services, tasks []*record.State) (parents []Ref) {
	isListed := map[record.ID]bool{}
	for _, state := range tasks {
		id := state.Ref(task.FieldFor)
		if isListed[id] {
			continue
		}
		if ref := se.Ref(id); ref != nil {
			isListed[id], parents = true, append(parents, *ref)
		}
	}
	return parents
}

type BulkEditInputBody struct {
	Records []string          `json:"records,omitempty" doc:"record ids; give either these or list"`
	List    *BulkSelection    `json:"list,omitempty" doc:"selects all records of a list, on all its pages"`
	Action  string            `json:"action,omitempty"`
	Changes []MutationRequest `json:"changes,omitempty" doc:"as for one record; fields that a transition requires are filled only where empty"`
	Reply   string            `json:"reply,omitempty" doc:"the key of a canned response to apply to each record, with its placeholders filled in"`
	Macro   string            `json:"macro,omitempty" doc:"the key of a macro to apply to each record"`
	Dry     bool              `json:"dry,omitempty" doc:"report what would happen, and change nothing"`

	Mixed bool `json:"mixed,omitempty" doc:"moves each record to its own kind's equivalent status, and skips records whose kind lacks the field"`

	StartWork bool `json:"startWork,omitempty" doc:"also move a new ticket out of its initial status if the edit assigns or answers it"`

	AssignOnStart bool `json:"assignOnStart,omitempty" doc:"also assign an unassigned ticket to you if the edit starts or resolves it"`
}

type BulkUndoInputBody struct {
	Edits []RecordEditRef `json:"edits" minItems:"1"`
}

// BulkEdit applies mutations, a canned response or a macro to each selected record, or only reports the outcome in a dry run. Transitions
// normally fill their required fields only where these are empty; see KeepExisting. Rejected records are reported without stopping the
// others. Missing and archived records, and those of unknown kinds, are skipped silently.
func BulkEdit(ctx context.Context, r *ReadContext, in *BulkEditInputBody) (BulkEditResult, error) {
	const op = "api.changeMany"
	ids, err := r.SelectedIDs(ctx, op, in.Records, in.List)
	if err != nil {
		return BulkEditResult{}, err
	}
	if len(in.Changes) == 0 && in.Reply == "" && in.Macro == "" {
		return BulkEditResult{}, fault.New(fault.Invalid, op, i18n.T("api.bulkNothing", "Specify what to change."))
	}
	macro, err := findMacro(r.Services, in.Macro)
	if err != nil {
		return BulkEditResult{}, err
	}
	var rejected []desk.BulkRefusal
	intents := make([]desk.Intent, 0, len(ids))
	for _, id := range ids {
		state, err := r.Store.View(id)
		if err != nil {
			return BulkEditResult{}, err
		}
		if state == nil || state.Archived {
			continue // it was removed after the user selected it
		}
		kind, known := r.Kinds.Kind(state.Kind)
		if !known {
			continue // its kind needs a newer version
		}
		typed, err := ParseBulkMutations(r.Services, kind, state, in.Changes, in.Mixed)
		if err != nil && in.Mixed && LacksField(kind, in.Changes) {
			rejected = append(rejected, desk.BulkRefusal{Record: id, Why: err})
			continue
		}
		if err != nil {
			return BulkEditResult{}, err
		}
		if typed, err = withSuccessor(r.Services, state, typed, in.Changes, ids); err != nil {
			rejected = append(rejected, desk.BulkRefusal{Record: id, Why: err})
			continue
		}
		var preset []record.Mutation
		if in.Reply != "" {
			if preset, err = CannedResponseMutations(r.Services, kind, state, in.Reply); err != nil {
				return BulkEditResult{}, err
			}
		}
		if macro != nil {
			macroMutations, err := r.Desk.MacroMutations(r.Actor, state, macro, PlaceholderResolver(r.Services, state))
			if err != nil {
				rejected = append(rejected, desk.BulkRefusal{Record: id, Why: err})
				continue
			}
			preset = append(preset, macroMutations...)
		}
		typed, kept := r.Desk.KeepExisting(state, typed)
		preset, keptByPreset := r.Desk.KeepExistingInPreset(state, preset)
		intent := desk.Intent{
			Record: id, Action: in.Action, Mutations: slices.Concat(typed, preset), Kept: slices.Concat(kept, keptByPreset),
			StartsWork: in.StartWork, AssignsOnStart: in.AssignOnStart,
		}
		intents = append(intents, intent)
	}
	result := &desk.BulkResult{}
	if len(intents) > 0 || len(rejected) == 0 {
		if result, err = r.Desk.BulkEdit(ctx, r.Actor, intents, in.Dry); err != nil {
			return BulkEditResult{}, err
		}
	}
	result.Refused = append(result.Refused, rejected...)
	view := r.BulkResult(result)
	if in.Dry {
		view.InUse, err = retiredInUse(ctx, r, intents, result.Changed)
	}
	if len(view.InUse) > 0 {
		for _, id := range ids {
			view.Selected = append(view.Selected, id.String())
		}
	}
	return view, err
}

// UndoBulkEdit reverts the given edits by saving new ones. A record on which somebody has since changed an affected field stays as it
// is, and is reported with CodeChangedSince. A change of the restriction is never undone, because that could expose what has been written
// since.
func UndoBulkEdit(ctx context.Context, r *ReadContext, in *BulkUndoInputBody) (BulkEditResult, error) {
	const op = "api.undoMany"
	ids, edits, err := ParseEditRefs(in.Edits)
	if err != nil {
		return BulkEditResult{}, err
	}
	isWithdrawn, err := r.Parked().Withdraw(ctx, edits...)
	if err != nil {
		return BulkEditResult{}, err
	}
	var intents []desk.Intent
	var rejected []desk.BulkRefusal
	var withdrawn []desk.BulkEdited
	for i, id := range ids {
		if isWithdrawn[edits[i]] {
			withdrawn = append(withdrawn, desk.BulkEdited{Record: id})
			continue
		}
		rows, err := r.Store.History(ctx, id)
		if err != nil {
			return BulkEditResult{}, err
		}
		intent, changed, err := r.Desk.UndoIntent(id, edits[i], rows, r.IsReadOnly)
		if err != nil {
			return BulkEditResult{}, err
		}
		if changed != "" {
			rejected = append(rejected, desk.BulkRefusal{
				Record: id,
				Why: fault.New(
					CodeChangedSince, op, i18n.T("api.changedSince", "The record has been edited since, so the edit was not undone."),
				),
			})
			continue
		}
		if slices.ContainsFunc(intent.Mutations, func(m record.Mutation) bool { return m.Field == record.FieldRestrictedTo }) {
			rejected = append(rejected, desk.BulkRefusal{
				Record: id,
				Why: fault.New(fault.Forbidden, op, i18n.T(
					"api.restrictionNotUndone", "Undo does not change who can read a record. Use “Restricted to” for that.",
				)),
			})
			continue
		}
		if len(intent.Mutations) > 0 {
			intents = append(intents, intent)
		}
	}
	result := &desk.BulkResult{}
	if len(intents) > 0 {
		if result, err = r.Desk.BulkEdit(ctx, r.Actor, intents, false); err != nil {
			return BulkEditResult{}, err
		}
	}
	result.Refused, result.Changed = append(result.Refused, rejected...), append(result.Changed, withdrawn...)
	return r.BulkResult(result), nil
}
