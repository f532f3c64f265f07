package desk

import (
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Permit returns the reason to refuse an edit because of its device, its author's roles or its content, or nil.
func (d *Desk) Permit(r record.Reader, e *record.Edit) *record.Reason {
	if reason := d.PermitDevice(r, e); reason != nil {
		return reason
	}
	reason, err := d.Authorize(r, e.Author, e.Action, e.Mutations)
	if err == nil && reason == nil {
		reason = refuseOutsider(r, e)
	}
	if err == nil && reason == nil {
		draft := record.Draft{Author: e.Author, OnBehalfOf: e.OnBehalfOf, Action: e.Action, Mutations: e.Mutations}
		reason, err = d.ProtectFacts(r, draft)
	}
	if err == nil && reason == nil {
		reason, err = d.validateRestrictions(r, e.Author, e.Mutations)
	}
	if err == nil && reason == nil {
		reason, err = d.guard(OnLeader, GuardContext{Reader: r, Edit: e, Author: e.Author, Action: e.Action, Mutations: e.Mutations})
	}
	if err == nil && reason == nil {
		reason, err = refuseArrivalWithoutMove(r, e)
	}
	if err == nil && reason == nil {
		reason, err = d.protectSystemFields(r, e)
	}
	if err == nil && reason == nil {
		reason, err = validator{Desk: d, acceptsEarlier: true}.validateEdit(r, e.Author, e.Action, e.Mutations)
	}
	if err != nil {
		return record.NewReason(
			"unreadable", i18n.T("desk.permissionsUnreadable", "The permissions could not be read. Try the edit again."), nil,
		)
	}
	return reason
}

// PermitDevice checks that an edit's device is enrolled, is not revoked, and belongs to the author or is shared with them. A node may write
// as the system, and for any person, because people sign in to it. The founding edit, and system edits from a system device, need no
// enrolled device.
func (d *Desk) PermitDevice(r record.Reader, e *record.Edit) *record.Reason {
	device, err := r.Committed(identity.DeviceRecord(e.ID.Device))
	if err != nil || device == nil {
		if IsFoundingEdit(r, e) || err == nil && e.Author == (record.ID{}) && d.isSystemDevice(e.ID.Device) {
			return nil
		}
		return record.NewReason("unknown_device", i18n.T("desk.unknownDevice", "The device that made this edit is not enrolled here."), nil)
	}
	if reason := RevocationRefusal(device); reason != nil {
		return reason
	}
	if e.Author == (record.ID{}) {
		if device.Shown(identity.FieldRole).AsText() == identity.RoleNode || d.isSystemDevice(e.ID.Device) {
			return nil
		}
		return record.NewReason("not_system", i18n.T("desk.notSystem", "Only a sync node may make edits on behalf of the system."), nil)
	}
	if slices.Contains(identity.PeopleOf(device), e.Author) || device.Text(identity.FieldRole) == identity.RoleNode {
		return nil
	}
	return record.NewReason(
		"not_author", i18n.T("desk.notDeviceUser", "The author of this edit is not the user of the device that made it."), nil,
	)
}

// The codes of edits from revoked devices.
const (
	DeviceRevoked     = "device_revoked"
	DeviceCompromised = "device_compromised"
)

// RevocationRefusal returns the reason to park an edit from a revoked device, or nil. Edits are kept for review, or quarantined if the
// device was compromised.
func RevocationRefusal(device *record.State) *record.Reason {
	switch {
	case len(device.Shown(identity.FieldRevoked)) == 0:
		return nil
	case device.Shown(identity.FieldRevokedAs).AsText() == identity.Compromised:
		return record.NewReason(
			DeviceCompromised,
			i18n.T(
				"desk.deviceCompromised",
				"The device that made this edit was lost or compromised. The edit was not applied and should not be trusted.",
			),
			nil,
		)
	}
	return record.NewReason(
		DeviceRevoked,
		i18n.T(
			"desk.deviceRevoked",
			"The device that made this edit was revoked. An administrator can review the edit and apply what is correct.",
		),
		nil,
	)
}

// Consequences returns the mutations that the leader derives from an edit, such as priority, derived fields, approvals, the status that an
// assignment implies, phase timestamps and the runs of automation rules. r reads records as they were before the edit, and touched holds
// them with it applied. received is when the edit reached the leader.
func (d *Desk) Consequences(r record.Reader, e *record.Edit, touched map[record.ID]*record.State, received clock.Stamp) []record.Mutation {
	effect := EffectContext{Reader: r, Edit: e, Received: received, Touched: touched}
	derived := d.applyEffects(AfterEdit, effect, d.consequencesForRecords(r, e, touched))
	if e.Action == ActionImport {
		return d.catchUpImport(effect, derived)
	}
	return derived
}

func (d *Desk) consequencesForRecords(r record.Reader, e *record.Edit, touched map[record.ID]*record.State) []record.Mutation {
	if IsArrival(e) {
		return nil // a moved ticket arrives unchanged
	}
	var derived []record.Mutation
	values := ValuesSetBy(e.Mutations)
	for i := range e.Mutations {
		m := &e.Mutations[i]
		state := touched[m.Record]
		if state == nil {
			continue
		}
		if fields, first := values[m.Record]; first {
			delete(values, m.Record)
			derived = append(derived, d.derivePriority(r, e, state, m, fields)...)
			effect := EffectContext{Reader: r, Edit: e, Touched: touched, State: state, Edited: fields}
			derived = d.applyEffects(BeforeDerivedFields, effect, derived)
			effect.Computed = d.withoutRestored(r, e, state, d.deriveFields(r, state, fields))
			derived = append(derived, effect.Computed...)
			derived = append(derived, d.explainReplacedChoices(r, e, state, derived)...)
			derived = d.applyEffects(BeforeApproval, effect, derived)
			derived = d.applyEffects(AtApproval, effect, derived)
			derived = d.applyEffects(AfterApproval, effect, derived)
			derived = append(derived, d.assignmentTransition(r, e, state)...)
		}
		if m.Op != record.OpTransition || e.Action == ActionImport || copiesLateWork(e) || isIntermediateTransition(e, m) {
			continue
		}
		if d.Kinds().Has(state.Kind, trait.HasWorkflow) {
			derived = append(derived, d.PhaseMutations(r, e, state, m)...)
		}
		derived = append(derived, d.ClearExpiredReasons(r, e, state, m)...)
	}
	return append(derived, d.triggerRules(r, e, touched, derived)...)
}

// IsFoundingEdit reports whether an edit is the first of a new cluster. It may come from an unknown device, because it enrols that
// device.
func IsFoundingEdit(r record.Reader, e *record.Edit) bool {
	if e.Action != ActionFound || e.Author != (record.ID{}) {
		return false
	}
	founded, err := r.Committed(RepositoryID)
	return err == nil && founded == nil
}
