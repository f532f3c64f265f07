package site

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// The ways of settling a sync conflict.
const (
	choiceKeep  = "keep"
	choiceApply = "apply"
	choiceMine  = "mine"
)

// SettlementRequest names a parked action or a conflicting field, and says how to settle it.
type SettlementRequest struct {
	Choice string         `json:"choice" enum:"keep,apply,mine" doc:"keep the current version, apply the other one, or use the reader's own"`
	Edit   string         `json:"edit,omitempty" doc:"for a parked action: any of its edits"`
	Values map[string]any `json:"values,omitempty" doc:"for applying a parked action: corrected values of its record's fields"`
	Record string         `json:"record,omitempty" doc:"for a field: its record"`
	Field  string         `json:"field,omitempty"`
	Seen   []string       `json:"seen,omitempty" doc:"for a field: the conflict's seen value; a version that arrived later is never dropped"`

	Replies map[string]string `json:"replies,omitempty" doc:"for applying: new texts of waiting replies by item; an empty one is not sent"`
}

// settlementLock makes the second of two simultaneous requests see what the first has settled.
type settlementLock struct{ sync.Mutex }

// Settler settles the conflicts of one request.
type Settler struct {
	*Services
	Open map[record.EditID]ParkedAction
}

// WithSettler calls settle while no other request settles conflicts on this device.
func WithSettler(ctx context.Context, v *Services, settle func(Settler) error) error {
	lock := SiteCache[settlementLock](v)
	lock.Lock()
	defer lock.Unlock()
	actions, err := reviewableActions(ctx, v)
	if err != nil {
		return err
	}
	return settle(Settler{v, ActionsByEdit(actions)})
}

const OpSettle = "api.settleConflicts"

func errNoOwnVersion() error {
	return fault.New(fault.Conflict, OpSettle, i18n.T("api.noOwnVersion", "None of the versions is yours. Choose one of them."))
}

// Settle carries out one request, and reports whether its conflict was open.
func (s Settler) Settle(ctx context.Context, item *SettlementRequest, isAlone bool) (bool, error) {
	if (item.Edit == "") == (item.Field == "") ||
		len(item.Values)+len(item.Replies) > 0 && (item.Edit == "" || item.Choice != choiceApply) {
		return false, fault.New(fault.Invalid, OpSettle, i18n.T(
			"api.invalidSettlement", "Name either an edit, or a record and a field. Send values only to apply an edit.",
		))
	}
	if item.Edit == "" {
		return s.settleField(ctx, item)
	}
	id, err := record.ParseEditID(item.Edit)
	action, isOpen := s.Open[id]
	switch {
	case err != nil || !isOpen:
		return false, err
	case item.Choice == choiceKeep:
		return true, s.dismiss(ctx, action)
	case isQuarantined(action.cause()) && !isAlone:
		return true, fault.New(fault.Conflict, OpSettle, i18n.T(
			"api.applyUntrustedAlone", "This edit comes from a compromised device. Review it and apply it on its own.",
		))
	case item.Choice == choiceApply || action.Parts[0].Edit.Author == s.Actor.Person:
		return true, s.Apply(ctx, action, item.Values, item.Replies)
	}
	if met, err := decisionMetBy(s.Services, action); met == nil || met.Author != s.Actor.Person {
		return true, cmp.Or(err, errNoOwnVersion())
	}
	return true, s.dismiss(ctx, action)
}

func (s Settler) dismiss(ctx context.Context, action ParkedAction) error {
	drafts, err := s.Desk.DismissDrafts(s.Actor, action.AllEdits())
	if err != nil {
		return err
	}
	return s.save(ctx, action, drafts)
}

func (s Settler) Apply(ctx context.Context, action ParkedAction, values map[string]any, replies map[string]string) error {
	state, kind, err := subjectOf(s.Services, action)
	if err == nil {
		action, err = action.withReplies(state, replies)
	}
	if err != nil {
		return err
	}
	corrections, err := s.ParseFieldValues(cmp.Or(kind, &record.Kind{}), values)
	if err != nil {
		return err
	}
	for _, pair := range corrections {
		if field, _ := kind.Field(pair.Field); !isCorrectable(s.Services, kind, field) {
			return fault.New(fault.Invalid, OpSettle, i18n.T(
				"api.notCorrectable", "“{{.field}}” cannot be changed here. Apply the edit without it.", "field", i18n.Term(field.Label),
			))
		}
		if err := checkSiteZone(kind.Name, pair.Field, pair.Value); err != nil {
			return err
		}
	}
	if err := dryRunApply(ctx, s.Services, action, corrections...); err != nil {
		return err
	}
	dismissals, err := s.Desk.DismissDrafts(s.Actor, action.superseded)
	if err != nil {
		return err
	}
	if _, err := s.Desk.Retry(ctx, s.Actor, action.editsWith(corrections), corrections...); err != nil {
		return err
	}
	return s.save(ctx, action, dismissals)
}

// editsWith returns the action's edits with corrected values, so that none of the later ones undoes a correction.
func (a ParkedAction) editsWith(corrections []record.Pair) []*record.Edit {
	correct := func(field string, value *record.Value) {
		if at := slices.IndexFunc(corrections, func(c record.Pair) bool { return c.Field == field }); at >= 0 {
			*value = corrections[at].Value
		}
	}
	edits := a.edits()
	for i := 1; i < len(edits); i++ {
		edits[i] = new(*edits[i])
		edits[i].Mutations = slices.Clone(edits[i].Mutations)
		for k := range edits[i].Mutations {
			if m := &edits[i].Mutations[k]; m.Record == a.subject() {
				correct(m.Field, &m.Value)
				m.With = slices.Clone(m.With)
				for j := range m.With {
					correct(m.With[j].Field, &m.With[j].Value)
				}
			}
		}
	}
	return edits
}

// save saves the drafts that settle an action, which is then no longer open.
func (s Settler) save(ctx context.Context, action ParkedAction, drafts []record.Draft) error {
	if _, err := s.Desk.Store().Append(ctx, drafts...); err != nil {
		return err
	}
	for _, edit := range action.AllEdits() {
		delete(s.Open, edit.ID)
	}
	return nil
}

// settleField gives a conflicting field the chosen version, and reports whether it had a conflict.
func (s Settler) settleField(ctx context.Context, item *SettlementRequest) (bool, error) {
	id, err := ParseID(item.Record)
	if err != nil {
		return false, err
	}
	conflicts, err := conflictsOf(s.Services, id)
	at := slices.IndexFunc(conflicts, func(c conflictedField) bool { return c.definition.Name == item.Field })
	if at < 0 {
		return false, err
	}
	value, err := s.chosenVersion(conflicts[at].state.Fields[item.Field], item)
	if err != nil {
		return true, err
	}
	drafts, err := conflicts[at].settlementDrafts(s.Services, value)
	if err == nil {
		_, err = s.Desk.Store().Append(ctx, drafts...)
	}
	return true, err
}

// chosenVersion returns the value of a conflicting field that a request means. It fails if that is not certain.
func (s Settler) chosenVersion(field record.Field, item *SettlementRequest) (record.Value, error) {
	if slices.ContainsFunc(formatEditIDs(field.Seen()), func(id string) bool { return !slices.Contains(item.Seen, id) }) {
		return nil, fault.New(fault.Conflict, OpSettle, i18n.T(
			"api.versionNotSeen", "Another version has arrived. Review it and choose again.",
		))
	}
	switch item.Choice {
	case choiceKeep:
		return field.Values[0].Value, nil
	case choiceMine:
		for _, version := range field.Values {
			if s.resolveOrigin(version).Author == s.Actor.Person {
				return version.Value, nil
			}
		}
		return nil, errNoOwnVersion()
	}
	others := field.Conflicts()
	if slices.ContainsFunc(others, func(other record.Held) bool { return !other.Value.Equal(others[0].Value) }) {
		return nil, fault.New(fault.Conflict, OpSettle, i18n.T(
			"api.severalVersions", "There are several other versions. Choose one of them.",
		))
	}
	return others[0].Value, nil
}

// settlementDrafts returns the drafts that replace all versions of a field with one value.
func (c conflictedField) settlementDrafts(v *Services, value record.Value) ([]record.Draft, error) {
	stored, err := v.Desk.Find(OpSettle, c.state.ID)
	if err != nil {
		return nil, err
	}
	v, complete := settlingRemoved(v, stored)
	m := overwrite(c.state, &c.definition, value)
	switch {
	case m.Field == record.FieldArchived && value.AsFlag():
		m = record.Mutation{Op: record.OpArchive}
	case m.Field == record.FieldArchived:
		m = record.Mutation{Op: record.OpRestore}
	}
	return v.Desk.EditDrafts(v.Actor, desk.Intent{Record: c.state.ID, Action: "settle", Mutations: complete([]record.Mutation{m})})
}

// overwrite returns the mutation that replaces all versions of a single value or a text.
func overwrite(state *record.State, field *record.Definition, value record.Value) record.Mutation {
	m := state.SetMutation(field.Name, value)
	if field.Rule == record.RuleText {
		m.Op, m.Base = record.OpText, state.Shown(field.Name)
	}
	return m
}

// editAndDismiss saves an intent that settles parked edits, and dismisses the other edits of their actions with it.
func editAndDismiss(ctx context.Context, v *Services, intent desk.Intent) (*record.State, error) {
	named := &record.Edit{Payload: record.Payload{Mutations: intent.Mutations}}
	err := WithSettler(ctx, v, func(s Settler) error {
		drafts, err := v.Desk.EditDrafts(v.Actor, intent)
		if err != nil {
			return err
		}
		var rest []*record.Edit
		for id, action := range s.Open {
			for _, edit := range action.AllEdits() {
				if named.ResolvesParked(id) && !named.ResolvesParked(edit.ID) && !slices.Contains(rest, edit) {
					rest = append(rest, edit)
				}
			}
		}
		dismissals, err := v.Desk.DismissDrafts(v.Actor, rest)
		if len(dismissals) > 0 {
			dismissals[0].IsEffect = true
		}
		if err == nil {
			_, err = v.Desk.Store().Append(ctx, append(drafts, dismissals...)...)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return v.Desk.Find(OpSettle, intent.Record)
}

// SettlementResult says what became of one SettlementRequest.
type SettlementResult struct {
	Result string      `json:"result" enum:"settled,not_open,refused" doc:"not_open: it was settled before, so nothing was changed"`
	Reason *ReasonView `json:"reason,omitempty"`
}

// SettlementResults holds a result for each requested item, in the same order.
type SettlementResults struct {
	Results []SettlementResult `json:"results"`
}

type SettleConflictsInputBody struct {
	Items []SettlementRequest `json:"items" minItems:"1" maxItems:"2000"`
}

// SettleConflicts settles the items one after another, so that each is checked against the result of those before it.
func SettleConflicts(ctx context.Context, r *ReadContext, in *SettleConflictsInputBody) (SettlementResults, error) {
	var all SettlementResults
	err := WithSettler(ctx, r.Services, func(s Settler) error {
		for _, item := range in.Items {
			result := SettlementResult{Result: "settled"}
			if wasOpen, err := s.Settle(ctx, &item, len(in.Items) == 1); err != nil {
				result = SettlementResult{"refused", &ReasonView{Code: string(fault.CodeOf(err)), Sentence: fault.MessageOf(err)}}
			} else if !wasOpen {
				result.Result = "not_open"
			}
			all.Results = append(all.Results, result)
		}
		return nil
	})
	return all, err
}
