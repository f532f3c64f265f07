package api

import (
	"context"
	"net/http"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type BulkEditInputBody struct {
	Records []string               `json:"records,omitempty" doc:"record ids; give either these or list"`
	List    *site.BulkSelection    `json:"list,omitempty" doc:"selects all records of a list, on all its pages"`
	Action  string                 `json:"action,omitempty"`
	Changes []site.MutationRequest `json:"changes,omitempty" doc:"as for one record; fields that a transition requires are filled only where empty"`
	Reply   string                 `json:"reply,omitempty" doc:"the key of a canned response to apply to each record, with its placeholders filled in"`
	Macro   string                 `json:"macro,omitempty" doc:"the key of a macro to apply to each record"`
	Dry     bool                   `json:"dry,omitempty" doc:"report what would happen, and change nothing"`

	Mixed bool `json:"mixed,omitempty" doc:"moves each record to its own kind's equivalent status, and skips records whose kind lacks the field"`

	StartWork bool `json:"startWork,omitempty" doc:"also move a new ticket out of its initial status if the edit assigns or answers it"`

	AssignOnStart bool `json:"assignOnStart,omitempty" doc:"also assign an unassigned ticket to you if the edit starts or resolves it"`
}

type BulkUndoInputBody struct {
	Edits []site.RecordEditRef `json:"edits" minItems:"1"`
}

// registerBulkEdit adds the routes that edit many records at once, preview such an edit, and undo it.
func (s *routes) registerBulkEdit(router *web.Router) {
	web.Handle(
		router, http.MethodPost, "/records/changes", "change-records", "Apply or preview a bulk edit",
		web.WithBody(s.Server, bulkEdit),
	)
	web.Handle(
		router, http.MethodPost, "/records/changes/undo", "undo-changes",
		"Undo a bulk edit, except where records were edited since", web.WithBody(s.Server, undoBulkEdit),
	)
}

// bulkEdit applies mutations, a canned response or a macro to each selected record, or only reports the outcome in a dry run. Transitions
// normally fill their required fields only where these are empty; see KeepExisting. Rejected records are reported without stopping the
// others. Missing and archived records, and those of unknown kinds, are skipped silently.
func bulkEdit(ctx context.Context, r *site.ReadContext, in *BulkEditInputBody) (site.BulkEditResult, error) {
	const op = "api.changeMany"
	ids, err := r.SelectedIDs(ctx, op, in.Records, in.List)
	if err != nil {
		return site.BulkEditResult{}, err
	}
	if len(in.Changes) == 0 && in.Reply == "" && in.Macro == "" {
		return site.BulkEditResult{}, fault.New(fault.Invalid, op, i18n.T("api.bulkNothing", "Specify what to change."))
	}
	macro, err := findMacro(r.Services, in.Macro)
	if err != nil {
		return site.BulkEditResult{}, err
	}
	var rejected []desk.BulkRefusal
	intents := make([]desk.Intent, 0, len(ids))
	for _, id := range ids {
		state, err := r.Store.View(id)
		if err != nil {
			return site.BulkEditResult{}, err
		}
		if state == nil || state.Archived {
			continue // it was removed after the user selected it
		}
		kind, known := r.Kinds.Kind(state.Kind)
		if !known {
			continue // its kind needs a newer version
		}
		typed, err := site.ParseBulkMutations(r.Services, kind, state, in.Changes, in.Mixed)
		if err != nil && in.Mixed && site.LacksField(kind, in.Changes) {
			rejected = append(rejected, desk.BulkRefusal{Record: id, Why: err})
			continue
		}
		if err != nil {
			return site.BulkEditResult{}, err
		}
		var preset []record.Mutation
		if in.Reply != "" {
			if preset, err = site.CannedResponseMutations(r.Services, kind, state, in.Reply); err != nil {
				return site.BulkEditResult{}, err
			}
		}
		if macro != nil {
			macroMutations, err := r.Desk.MacroMutations(r.Actor, state, macro, site.PlaceholderResolver(r.Services, state))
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
			return site.BulkEditResult{}, err
		}
	}
	result.Refused = append(result.Refused, rejected...)
	return r.BulkResult(result), nil
}

// undoBulkEdit reverts the given edits by saving new ones. A record on which somebody has since changed an affected field stays as it
// is, and is reported with CodeChangedSince. A change of the restriction is never undone, because that could expose what has been written
// since.
func undoBulkEdit(ctx context.Context, r *site.ReadContext, in *BulkUndoInputBody) (site.BulkEditResult, error) {
	const op = "api.undoMany"
	ids, edits, err := site.ParseEditRefs(in.Edits)
	if err != nil {
		return site.BulkEditResult{}, err
	}
	isWithdrawn, err := site.WithdrawParked(ctx, r.Services, edits...)
	if err != nil {
		return site.BulkEditResult{}, err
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
			return site.BulkEditResult{}, err
		}
		intent, changed, err := r.Desk.UndoIntent(id, edits[i], rows, r.IsReadOnly)
		if err != nil {
			return site.BulkEditResult{}, err
		}
		if changed != "" {
			rejected = append(rejected, desk.BulkRefusal{
				Record: id,
				Why: fault.New(
					site.CodeChangedSince, op, i18n.T("api.changedSince", "The record has been edited since, so the edit was not undone."),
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
			return site.BulkEditResult{}, err
		}
	}
	result.Refused, result.Changed = append(result.Refused, rejected...), append(result.Changed, withdrawn...)
	return r.BulkResult(result), nil
}
