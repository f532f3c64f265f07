package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/erasure"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

// ErasureTarget names a field or list entry to erase.
type ErasureTarget struct {
	Record string `json:"record"`
	Field  string `json:"field"`
	Item   string `json:"item,omitempty"`
	Former bool   `json:"former,omitempty" doc:"erase only the field's former values, and keep the current one"`
}

// ErasureResult says how many targets were erased, and which were not.
type ErasureResult struct {
	Removed int            `json:"removed"`
	Left    []UnerasedText `json:"left" doc:"the targets that were not erased; the request can be repeated"`
	erased  []ErasureTarget
}

// UnerasedText is a target that an erasure has left.
type UnerasedText struct {
	Record site.RecordSummary `json:"record"`
	Field  string             `json:"field"`
	Label  string             `json:"label"`
	Item   string             `json:"item,omitempty"`
	Why    i18n.Text          `json:"why"`
	cause  error
}

// isErasable reports whether users may permanently erase the text of a field value or list entry in a record of the given kind. A site
// code is excluded: it says nothing about a person, and many look-ups depend on it.
func isErasable(d *desk.Desk, kind string, p *governance.Passage) bool {
	return d.CanErase(kind, p.Field) && p.Field.Name != identity.FieldSite && p.Text() != ""
}

// canErase reports whether the user has the permission to erase content permanently.
func canErase(r *site.ReadContext) (bool, error) {
	may, err := r.Desk.May(r.Actor.Person, []string{policy.RecordRedact})
	return may[policy.RecordRedact], err
}

// plannedErasure is a target with the edits that erase it, or the reason why it cannot be erased.
type plannedErasure struct {
	ErasureTarget
	id      record.ID
	drafts  []record.Draft
	refusal error
}

// planErasures plans each target by itself, so that a refused one stops no other. A file is deleted from disk together with its last
// attachment.
func planErasures(ctx context.Context, r *site.ReadContext, targets []ErasureTarget, reason string) (plans []plannedErasure, _ error) {
	targets = slices.Compact(targets)
	shared, err := sharedFiles(ctx, r, targets)
	if err != nil {
		return nil, err
	}
	for _, target := range targets {
		entry, err := target.Entry()
		if err != nil {
			return nil, err
		}
		plan := plannedErasure{ErasureTarget: target, id: entry.Record}
		plan.drafts, plan.refusal = erasure.Plan(r.Desk, r.Actor, entry.Record, erasure.Request{
			Field: target.Field, Item: entry.item, Why: reason, KeepInUse: target.Former && target.Item == "" || shared[entry],
			KeepSplitCopies: true, // a search lists each copy by itself, and an expired ticket may share a message with an open one
		})
		plans = append(plans, plan)
	}
	return plans, nil
}

// saveErasures saves the plans that were not refused, all or none. If all were refused, it also fails with the first refusal.
func saveErasures(ctx context.Context, r *site.ReadContext, plans []plannedErasure) (ErasureResult, error) {
	done, records := ErasureResult{Left: []UnerasedText{}}, r.NewReadContext() // an unreadable record must not fail the response
	var drafts []record.Draft
	for _, plan := range plans {
		if plan.refusal == nil {
			drafts, done.erased = append(drafts, plan.drafts...), append(done.erased, plan.ErasureTarget)
			continue
		}
		left := UnerasedText{
			Record: records.RecordSummary(plan.id), Field: plan.Field, Label: plan.Field, Item: plan.Item,
			Why: fault.MessageOf(plan.refusal), cause: plan.refusal,
		}
		if kind, known := r.Kinds.Kind(left.Record.Kind); known {
			field, _ := kind.Field(plan.Field)
			left.Label = cmp.Or(field.Label, plan.Field)
		}
		done.Left = append(done.Left, left)
	}
	if done.Removed = len(done.erased); done.Removed == 0 && len(done.Left) > 0 {
		return done, done.Left[0].cause
	}
	if err := erasure.Save(ctx, r.Desk, drafts); err != nil {
		return ErasureResult{}, err
	}
	return done, nil
}

// EraseAll permanently erases those of the targets that can be erased, and returns the others.
func EraseAll(ctx context.Context, r *site.ReadContext, targets []ErasureTarget, reason string) (ErasureResult, error) {
	plans, err := planErasures(ctx, r, targets, reason)
	if err != nil {
		return ErasureResult{}, err
	}
	return saveErasures(ctx, r, plans)
}

var errNamesStillNeeded = fault.New(fault.Conflict, "governance.erase", i18n.T(
	"governance.namesStillNeeded", "This is kept so that the rest can still be found. Erase it together with the rest.",
))

// ErasePersonalData is like EraseAll, but keeps people's names, addresses and numbers while another target has to wait for a sync.
func ErasePersonalData(ctx context.Context, r *site.ReadContext, targets []ErasureTarget, reason string) (ErasureResult, error) {
	plans, err := planErasures(ctx, r, targets, reason)
	if err != nil {
		return ErasureResult{}, err
	}
	if !slices.ContainsFunc(plans, func(plan plannedErasure) bool { return fault.Is(plan.refusal, fault.Conflict) }) {
		return saveErasures(ctx, r, plans)
	}
	var others, names []plannedErasure
	for _, plan := range plans {
		if plan.refusal == nil && !plan.Former && governance.IsNameField(r.RecordSummary(plan.id).Kind, plan.Field) {
			plan.refusal = errNamesStillNeeded
			names = append(names, plan)
		} else {
			others = append(others, plan)
		}
	}
	return saveErasures(ctx, r, append(others, names...))
}

// withdrawRefused asks the code that erases about each match on offer, because an area can refuse more than a field's definition shows. A
// match that only waits for a sync stays on offer.
func withdrawRefused(r *site.ReadContext, matches []PersonalDataMatch) {
	for i := range matches {
		match := &matches[i]
		if match.Removable {
			item, _ := site.ParseOptionalID(match.Item) // the search has written it
			request := erasure.Request{
				Field: match.Field, Item: item, Why: "-", KeepInUse: match.How == "former", KeepSplitCopies: true,
			}
			if _, err := erasure.Plan(r.Desk, r.Actor, match.id, request); err != nil && !fault.Is(err, fault.Conflict) {
				match.Removable, match.Kept = false, fault.MessageOf(err)
			}
		}
	}
}

// keptMessage says why a match of a type is not erasable.
func keptMessage(how string) i18n.Text {
	if how == "linked" {
		return i18n.T("governance.keptLink", "This link stays. It shows no name once the person’s record is erased.")
	}
	return i18n.T("governance.keptData", "Holdfast depends on this value, so it cannot be erased.")
}

// listEntry is an entry of a record's list.
type listEntry struct{ Record, item record.ID }

// Entry parses the target's record id and its item id, which is zero for a whole field.
func (t ErasureTarget) Entry() (entry listEntry, err error) {
	if entry.Record, err = site.ParseID(t.Record); err == nil && t.Item != "" {
		entry.item, err = site.ParseID(t.Item)
	}
	return entry, err
}

// sharedFiles reports, for each attachment that is about to be erased, whether the same content stays attached somewhere else and must
// therefore remain on disk.
func sharedFiles(ctx context.Context, r *site.ReadContext, targets []ErasureTarget) (map[listEntry]bool, error) {
	if !slices.ContainsFunc(targets, func(target ErasureTarget) bool { return target.Field == attachment.Field }) {
		return nil, nil
	}
	leaving := pendingErasures(r)
	for _, target := range targets {
		entry, err := target.Entry()
		if err != nil {
			return nil, err
		}
		leaving[entry] = true
	}
	content, staying := map[listEntry]record.Hash{}, map[record.Hash]bool{}
	err := r.Store.EachView(ctx, func(state *record.State) error {
		for _, file := range attachment.Of(state) {
			if entry := (listEntry{state.ID, file.ID}); leaving[entry] {
				content[entry] = file.Blob
			} else {
				staying[file.Blob] = true
			}
		}
		return nil
	})
	shared := map[listEntry]bool{}
	for entry, blob := range content {
		shared[entry] = staying[blob]
	}
	return shared, err
}

// pendingErasures returns the entries whose erasure is not committed yet. sharedFiles must treat them as gone, or a file that is erased
// from two records would stay on disk.
func pendingErasures(r *site.ReadContext) map[listEntry]bool {
	entries := map[listEntry]bool{}
	for _, space := range r.Store.Spaces() {
		for _, edit := range r.Store.PendingAfter(space, store.PendingCursor{}, r.Store.PendingIn(space)) {
			if m := edit.Mutations; len(m) == 1 && m[0].Op.Redacts() {
				entries[listEntry{m[0].Record, m[0].Item}] = true
			}
		}
	}
	return entries
}

// systemEraser searches and erases for the leader's jobs, with services that are not filtered for a reader.
type systemEraser struct{ services *site.Services }

func (e systemEraser) readContext() *site.ReadContext {
	services := *e.services
	services.Kinds, services.Actor.Person = services.Desk.Kinds(), record.ID{}
	return services.NewReadContext()
}

// find implements PrivacyWork.Find.
func (e systemEraser) find(ctx context.Context, of *record.State) (matches []governance.PrivacyMatch, err error) {
	r := e.readContext()
	var found PersonalData
	if of.Kind == governance.KindRetention { // the cut-off moves once a day, because every device rewrites its database after an erasure
		found, err = searchExpired(ctx, r, of, r.AsOf.Truncate(24*time.Hour), func(state *record.State) bool {
			return !state.IsInTransit() && len(r.Store.PendingOf(state.ID)) == 0 // with tentative edits it may only seem expired
		})
	} else {
		found, err = searchRestricted(ctx, r, of, record.ID{}, site.Localizer{Locale: i18n.For(), Location: r.Zone()})
	}
	for _, p := range found.Places {
		matches = append(matches, governance.PrivacyMatch{
			Record: p.id, Team: p.team, Edit: p.edit, Field: p.Field, Item: p.Item, IsFormer: p.How == "former", IsErasable: p.Removable,
		})
	}
	return matches, cmp.Or(err, r.Cache.Err())
}

// erase implements PrivacyWork.Erase.
func (e systemEraser) erase(ctx context.Context, matches []governance.PrivacyMatch, why string) error {
	var targets []ErasureTarget
	for _, m := range matches {
		targets = append(targets, ErasureTarget{Record: m.Record.String(), Field: m.Field, Item: m.Item, Former: m.IsFormer})
	}
	done, err := EraseAll(ctx, e.readContext(), targets, why)
	if len(done.Left) > 0 {
		return done.Left[0].cause
	}
	return err
}

// SelectForErasure notes on a privacy task which of its matches the leader is to erase.
func SelectForErasure(ctx context.Context, r *site.ReadContext, task *record.State, places []ErasureTarget) (none PrivacyStatus, _ error) {
	keys := governance.ListedIDs(task, governance.FieldSelected)
	for _, place := range places {
		entry, err := place.Entry()
		if err != nil {
			return none, err
		}
		match := governance.PrivacyMatch{Record: entry.Record, Field: place.Field, Item: place.Item, IsFormer: place.Former}
		keys = append(keys, match.Key())
	}
	selection := task.SetMutation(governance.FieldSelected, governance.IDList(keys))
	if _, err := r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: task.ID, Mutations: []record.Mutation{selection}}); err != nil {
		return none, err
	}
	return GetPrivacyStatus(ctx, r.NewReadContext(), task.ID.String())
}
