package conflict

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/parked"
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

// settler settles the conflicts of one request.
type settler struct {
	*Reviewer
	*parked.Session
}

// withSettler calls settle while no other request settles conflicts on this device.
func withSettler(ctx context.Context, v *Reviewer, settle func(settler) error) error {
	return v.Parked.Settle(ctx, func(session *parked.Session) error { return settle(settler{v, session}) })
}

func errNoOwnVersion() error {
	return fault.New(fault.Conflict, parked.OpSettle, i18n.T("api.noOwnVersion", "None of the versions is yours. Choose one of them."))
}

// settle carries out one request, and reports whether its conflict was open.
func (s settler) settle(ctx context.Context, item *SettlementRequest, isAlone bool) (bool, error) {
	if (item.Edit == "") == (item.Field == "") ||
		len(item.Values)+len(item.Replies) > 0 && (item.Edit == "" || item.Choice != choiceApply) {
		return false, fault.New(fault.Invalid, parked.OpSettle, i18n.T(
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
		return true, s.Dismiss(ctx, action)
	case parked.IsQuarantined(action.Cause()) && !isAlone:
		return true, fault.New(fault.Conflict, parked.OpSettle, i18n.T(
			"api.applyUntrustedAlone", "This edit comes from a compromised device. Review it and apply it on its own.",
		))
	case item.Choice == choiceApply || action.Parts[0].Edit.Author == s.Actor.Person:
		return true, s.apply(ctx, action, item.Values, item.Replies)
	}
	if met, err := decisionMetBy(s.Reviewer, action); met == nil || met.Author != s.Actor.Person {
		return true, cmp.Or(err, errNoOwnVersion())
	}
	return true, s.Dismiss(ctx, action)
}

func (s settler) apply(ctx context.Context, action parked.Action, values map[string]any, replies map[string]string) error {
	state, kind, err := subjectOf(s.Reviewer, action)
	if err == nil {
		action, err = action.WithReplies(state, replies)
	}
	if err != nil {
		return err
	}
	corrections, err := s.ParseFieldValues(cmp.Or(kind, &record.Kind{}), values)
	if err != nil {
		return err
	}
	for _, pair := range corrections {
		if field, _ := kind.Field(pair.Field); !s.IsCorrectable(kind, field) {
			return fault.New(fault.Invalid, parked.OpSettle, i18n.T(
				"api.notCorrectable", "“{{.field}}” cannot be changed here. Apply the edit without it.", "field", i18n.Term(field.Label),
			))
		}
		if err := site.CheckSiteZone(kind.Name, pair.Field, pair.Value); err != nil {
			return err
		}
	}
	if err := dryRunApply(ctx, s.Reviewer, action, corrections...); err != nil {
		return err
	}
	dismissals, err := offline.DismissDrafts(s.Desk, s.Actor, action.Superseded)
	if err != nil {
		return err
	}
	if _, err := offline.Retry(ctx, s.Desk, s.Actor, action.EditsWith(corrections), corrections...); err != nil {
		return err
	}
	return s.Save(ctx, action, dismissals)
}

// settleField gives a conflicting field the chosen version, and reports whether it had a conflict.
func (s settler) settleField(ctx context.Context, item *SettlementRequest) (bool, error) {
	id, err := site.ParseID(item.Record)
	if err != nil {
		return false, err
	}
	conflicts, err := conflictsOf(s.Reviewer, id)
	at := slices.IndexFunc(conflicts, func(c conflictedField) bool { return c.definition.Name == item.Field })
	if at < 0 {
		return false, err
	}
	value, err := s.chosenVersion(conflicts[at].state.Fields[item.Field], item)
	if err != nil {
		return true, err
	}
	drafts, err := conflicts[at].settlementDrafts(s.Reviewer, value)
	if err == nil {
		_, err = s.Desk.Store().Append(ctx, drafts...)
	}
	return true, err
}

// chosenVersion returns the value of a conflicting field that a request means. It fails if that is not certain.
func (s settler) chosenVersion(field record.Field, item *SettlementRequest) (record.Value, error) {
	if slices.ContainsFunc(site.FormatEditIDs(field.Seen()), func(id string) bool { return !slices.Contains(item.Seen, id) }) {
		return nil, fault.New(fault.Conflict, parked.OpSettle, i18n.T(
			"api.versionNotSeen", "Another version has arrived. Review it and choose again.",
		))
	}
	switch item.Choice {
	case choiceKeep:
		return field.Values[0].Value, nil
	case choiceMine:
		for _, version := range field.Values {
			if s.ResolveOrigin(version).Author == s.Actor.Person {
				return version.Value, nil
			}
		}
		return nil, errNoOwnVersion()
	}
	others := field.Conflicts()
	if slices.ContainsFunc(others, func(other record.Held) bool { return !other.Value.Equal(others[0].Value) }) {
		return nil, fault.New(fault.Conflict, parked.OpSettle, i18n.T(
			"api.severalVersions", "There are several other versions. Choose one of them.",
		))
	}
	return others[0].Value, nil
}

// settlementDrafts returns the drafts that replace all versions of a field with one value.
func (c conflictedField) settlementDrafts(v *Reviewer, value record.Value) ([]record.Draft, error) {
	stored, err := v.Desk.Find(parked.OpSettle, c.state.ID)
	if err != nil {
		return nil, err
	}
	d, complete := v.SettlingRemoved(stored)
	m := site.Overwrite(c.state, &c.definition, value)
	switch {
	case m.Field == record.FieldArchived && value.AsFlag():
		m = record.Mutation{Op: record.OpArchive}
	case m.Field == record.FieldArchived:
		m = record.Mutation{Op: record.OpRestore}
	}
	return d.EditDrafts(v.Actor, desk.Intent{Record: c.state.ID, Action: "settle", Mutations: complete([]record.Mutation{m})})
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

// Settle settles the items one after another, so that each is checked against the result of those before it.
func Settle(ctx context.Context, r *Reviewer, in *SettleConflictsInputBody) (SettlementResults, error) {
	var all SettlementResults
	err := withSettler(ctx, r, func(s settler) error {
		for _, item := range in.Items {
			result := SettlementResult{Result: "settled"}
			if wasOpen, err := s.settle(ctx, &item, len(in.Items) == 1); err != nil {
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
