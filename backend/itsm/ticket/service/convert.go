package service

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/conversion"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

// NewTicketRequest names the kind of the ticket that a conversion or split creates.
type NewTicketRequest struct {
	Kind   string         `json:"kind" enum:"incident,request"`
	Fields map[string]any `json:"fields,omitempty" doc:"values of custom fields that the new ticket requires and the old one lacks"`
}

// customValues checks that a ticket can be converted or split at all, and decodes the request's values. It fails with fault.Invalid for
// any other record or a built-in field.
func (in *NewTicketRequest) customValues(r *site.ReadContext, op string, state *record.State) (map[string]record.Value, error) {
	if !ticket.IsTicket(state.Kind) || state.IsPlaceholder() {
		return nil, fault.New(fault.Invalid, op, i18n.T("ticket.notATicket", "Choose an incident or a request that you can read."))
	}
	kind, _ := r.Desk.Kinds().Kind(in.Kind)
	entered := desk.Creation{Fields: map[string]record.Value{}}
	for name, input := range in.Fields {
		if field, _ := kind.Field(name); !strings.HasPrefix(field.Name, record.CustomFieldPrefix) || field.Rule == record.RuleSet {
			return nil, fault.New(fault.Invalid, op, i18n.T(
				"ticket.onlyCustomFields", "“{{.field}}” is not a custom field of the new ticket. Leave it out.", "field", name,
			))
		}
		if err := site.SetCreationField(r.Services, kind, &entered, name, input); err != nil {
			return nil, err
		}
	}
	return entered.Fields, nil
}

// Convert turns an incident into a request or a request into an incident, and returns the ticket's new record. A ticket that has the
// wanted kind already is returned unchanged. It fails with fault.Invalid for the reasons of whyNotConvertible.
func Convert(ctx context.Context, r *site.ReadContext, state *record.State, in *NewTicketRequest) (site.RecordSummary, error) {
	const op = "ticket.Convert"
	d := r.Desk
	entered, err := in.customValues(r, op, state)
	if state = lineage.Current(d.Views(), state, lineage.Conversion); err != nil || state.Kind == in.Kind {
		return r.RecordSummary(state.ID), err
	}
	draft, err := desk.ConversionDraft(d, r.Actor, state, in.Kind, entered)
	if err == nil {
		_, err = d.Store().Append(ctx, draft)
	}
	if err != nil {
		return site.RecordSummary{}, err
	}
	converted, err := d.Find(op, conversion.NextID(state.ID))
	if err != nil {
		return site.RecordSummary{}, err
	}
	if drafts := desk.ConvertedStatusDrafts(d, r.Actor, state, converted); len(drafts) > 0 {
		_, err = d.Store().Append(ctx, drafts...)
	}
	summary := r.RecordSummary(converted.ID)
	summary.Kind = converted.Kind // the lists may not have the new record yet
	return summary, err
}

// whyNotConvertible returns why a ticket cannot change its kind, or the zero text.
func whyNotConvertible(d *desk.Desk, r record.Reader, state *record.State) i18n.Text {
	switch {
	case state.Archived, d.IsWorkedOnElsewhere(r, state), desk.IsFinalPhaseName(d.Phase(state.Kind, state.Text(trait.FieldStatus))):
		return i18n.T("ticket.convertFinished", "Only an open ticket can be converted. Reopen it, or create a follow-up.")
	case state.Shown(ticket.FieldMajor).AsFlag():
		return i18n.T("ticket.convertMajor", "A major incident cannot be converted. Create a linked request instead.")
	case approvals.LacksApproval(d, state):
		return i18n.T("ticket.convertUnapproved", "This request needs approval. It can be converted once it has been approved.")
	}
	return i18n.Text{}
}

var notAConversion = i18n.T("ticket.notAConversion", "A ticket cannot be converted by editing its fields. Use the action for converting it.")

// guardConversion refuses a conversion that is not allowed or not complete, and any attempt to separate a ticket from its former record.
func guardConversion(c *desk.GuardContext) (*record.Reason, error) {
	records := c.Desk.RecordsFrom(c.Reader)
	former, converts := conversion.In(c.Mutations)
	for i := range c.Mutations {
		m := &c.Mutations[i]
		switch {
		case m.Writes(conversion.FieldConverted) && m.Record != former,
			m.Writes(conversion.FieldFrom) && (!converts || m.Record != conversion.NextID(former)):
			return desk.Invalid(notAConversion), nil
		case (m.Writes(ticket.FieldMergedInto, sitemove.FieldMovedTo) || m.Op == record.OpArchive) &&
			conversion.IsFormer(records.Get(m.Record)):
			return desk.Invalid(i18n.T("ticket.alreadyConverted", "This ticket has been converted. Continue under its new number.")), nil
		}
	}
	if !converts {
		return nil, records.Err()
	}
	old, next, values := records.Get(former), conversion.NextID(former), c.Values()
	if old == nil {
		return desk.Invalid(notAConversion), records.Err()
	}
	kind, _ := desk.ConversionInput(old, c.Mutations)
	if !ticket.IsTicket(old.Kind) || !ticket.IsTicket(kind) || kind == old.Kind ||
		values[former][ticket.FieldMergedInto].AsRef() != next || values[next][conversion.FieldFrom].AsRef() != former {
		return desk.Invalid(notAConversion), nil
	}
	team := values[next][record.FieldRestrictedTo].AsRef()
	if team == (record.ID{}) { // a default restriction would put the two records into different spaces
		var err error
		if team, err = c.Desk.DefaultRestriction(c.Reader, kind, values[next]); err != nil {
			return nil, err
		}
	}
	if team != old.RestrictedTo() {
		return desk.Invalid(i18n.T(
			"ticket.convertRestriction",
			"The converted ticket would have a different restriction. Check the ticket’s restriction and category, then convert it again.",
		)), nil
	}
	return desk.Invalid(whyNotConvertible(c.Desk, c.Reader, old)), nil
}

// isRepeatedConversion reports whether somebody else has already converted the ticket, and entered the same values for it.
func isRepeatedConversion(r record.Reader, e *record.Edit) (bool, error) {
	former, converts := conversion.In(e.Mutations)
	if !converts || slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool { return m.Op == record.OpSettle }) {
		return false, nil
	}
	old, err := r.Committed(former)
	if !conversion.IsFormer(old) {
		return false, err
	}
	next, err := r.Committed(conversion.NextID(former))
	_, entered := desk.ConversionInput(old, e.Mutations)
	return next != nil && hasValues(next, entered), err
}

func hasValues(state *record.State, values map[string]record.Value) bool {
	for field, value := range values {
		if !state.Shown(field).Equal(value) {
			return false
		}
	}
	return true
}

// carrySLALog copies the breaches and reminders of a ticket to the record that its conversion creates, so that none is lost or announced
// again. It also copies what else only the system writes.
func carrySLALog(c *desk.EffectContext) (mutations []record.Mutation) {
	old := c.Touched[c.Edited[conversion.FieldFrom].AsRef()]
	if old == nil || c.Edit.Action == desk.ActionImport {
		return nil
	}
	for _, item := range old.Fields[trait.FieldBreaches].Items {
		mutations = append(mutations, record.Mutation{
			Op: record.OpAppend, Record: c.State.ID, Field: trait.FieldBreaches, Item: item.ID, Value: item.Value, On: item.When(),
		})
	}
	for _, item := range old.Fields[trait.FieldReminders].Items {
		if reminder, isValid := ticket.ParseReminder(item.Value); isValid {
			m := reminder.Mutation(c.State.ID)
			m.On = item.When()
			mutations = append(mutations, m)
		}
	}
	if native := old.Shown(ticket.FieldNative); len(native) > 0 {
		mutations = append(mutations, c.State.SetMutation(ticket.FieldNative, native))
	}
	if count := old.Fields[trait.FieldReopenCount].Sum; count > 0 {
		mutations = append(mutations, record.Mutation{Op: record.OpCount, Record: c.State.ID, Field: trait.FieldReopenCount, Delta: count})
	}
	return mutations
}
