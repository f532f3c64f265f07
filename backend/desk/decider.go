package desk

import (
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Decider holds the rules by which the leader decides an edit: permissions, workflow transitions and consequences. It reads only
// committed state and the published configuration.
type Decider struct{ desk *Desk }

// Decider returns the rules with which the leader evaluates edits.
func (d *Desk) Decider() *Decider { return &Decider{desk: d} }

// Decide returns the outcome of one edit against committed state, and the records that it modifies. received is the leader's time when the
// edit arrived, which caps the edit's effective time. A redundant edit or an obsolete system edit is committed without effect. Nothing is
// stored.
func (d *Decider) Decide(
	_ context.Context,
	committed record.Reader,
	edit *record.Edit,
	received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	return d.decide(committed, edit, received)
}

// decide implements Decide. It is also called for the original edit inside a delivery.
func (d *Decider) decide(
	committed record.Reader, edit *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	if edit.Action == ActionAdmitOffline {
		return d.decideOfflineAdmission(committed, edit, received)
	}
	step, err := d.decideNumberClaim(committed, edit, received)
	if err == nil && step == nil {
		step, err = d.decideRestrictionStep(committed, edit, received)
	}
	switch {
	case err != nil:
		return nil, nil, err
	case step != nil:
		return step.outcome, step.states, nil
	}
	edit = edit.WithoutRoutingNotes()
	return record.DecideOnce(committed, edit, received, func() (*record.Outcome, map[record.ID]*record.State, error) {
		return d.decideOrdinary(committed, edit, received)
	})
}

// decideOrdinary decides an edit that is neither an offline admission nor a step of a restriction.
func (d *Decider) decideOrdinary(
	committed record.Reader, edit *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	if edit.Space.IsRestricted() {
		reserved, reason, err := d.withReservations(committed, edit)
		if err != nil || reason != nil {
			return record.RefusedOutcome(edit, received, reason), nil, err
		}
		committed = reserved
	}
	if undone, err := d.undoneRepeatedBy(committed, edit); err != nil {
		return nil, nil, err
	} else if undone != nil { // it is not redundant, and Reconcile turns it into a restoration
		return d.decideAsPartOfAction(committed, edit, received)
	}
	for _, isRedundant := range []func(record.Reader, *record.Edit) (bool, error){
		d.isRedundant, d.repeatsImport, d.repeatsRetry, d.desk.isOutdatedClaim,
	} {
		if redundant, err := isRedundant(committed, edit); err != nil || redundant && d.permitDevice(committed, edit) == nil {
			return record.NoOpOutcome(edit, received), nil, err
		}
	}
	if repeats, err := d.desk.Approvals().onlyRepeatsLeader(committed, edit); err != nil ||
		repeats && d.permitDevice(committed, edit) == nil {
		if err != nil {
			return nil, nil, err
		}
		return d.decideRepetition(committed, edit, received)
	}
	if edit.Author == (record.ID{}) && d.permitDevice(committed, edit) == nil {
		if obsolete, err := d.isObsolete(committed, edit, received); err != nil || obsolete {
			return record.NoOpOutcome(edit, received), nil, err
		}
	}
	return d.decideAsPartOfAction(committed, edit, received)
}

// decideRepetition commits an edit whose only mutation is a transition that the leader takes itself. A provisional approval that
// has come true joins the status's lineage, because the work that followed it names no other edit.
func (d *Decider) decideRepetition(
	committed record.Reader, edit *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	m := &edit.Mutations[0]
	state, err := committed.Committed(m.Record)
	if edit.Action == ActionAdvance && state != nil && state.Fields[m.Field].Rule == record.RuleState {
		rules := d.desk.statusRules(state)
		if rules.machine != nil && rules.leadsTo(m.Value.AsText(), state.Text(m.Field), rules.isStart) {
			return record.JoinOutcome(committed, edit, received)
		}
	}
	return record.NoOpOutcome(edit, received), nil, err
}

// Understands reports whether this release knows the kinds of the records that an edit creates.
func (d *Decider) Understands(e *record.Edit) bool { return d.desk.Kinds().Understands(e) }

// MayGiveUp reports whether a request to abandon a waiting edit is permitted. Its author must have made the waiting edit, or be allowed
// to revoke devices.
func (d *Decider) MayGiveUp(r record.Reader, request, waiting *record.Edit) bool {
	if d.Permit(r, request) != nil {
		return false
	}
	if request.Author == waiting.Author {
		return true
	}
	roles, err := RolesOf(r, request.Author)
	return err == nil && d.desk.Rulebook().Policy.May(roles, policy.DeviceRevoke).Allowed
}

// Ready reports whether an edit can be decided: everything that it depends on is committed, including the move of a ticket that arrives
// from another site, and the cluster knows its device. A founding edit or a system device needs no device record. The edit
// that adds its author to a shared computer is decided first.
func (d *Decider) Ready(committed record.Reader, e *record.Edit) bool {
	// The erasure of a transferred record has nothing to do if a recovery has lost the record.
	_, delivered := record.DeliveryIn(e.Mutations)
	if !delivered && !e.IsVacating() && !record.Ready(committed, e) || d.awaitsRestriction(committed, e) {
		return false
	}
	if isArrival(e) {
		if early, err := d.arrivesBeforeMove(committed, e); err != nil || early {
			return false
		}
	}
	device, err := committed.Committed(identity.DeviceRecord(e.ID.Device))
	if err == nil && device != nil {
		return !d.desk.Sharing().awaitsAuthor(device, e)
	}
	return err == nil && (isFoundingEdit(committed, e) || d.desk.isSystemDevice(e.ID.Device))
}

// Permit returns the reason to refuse an edit because of its device, its author's roles or its content, or nil.
func (d *Decider) Permit(r record.Reader, e *record.Edit) *record.Reason {
	if reason := d.permitDevice(r, e); reason != nil {
		return reason
	}
	reason, err := d.desk.authorize(r, e.Author, e.Action, e.Mutations)
	if err == nil && reason == nil {
		reason = refuseOutsider(r, e)
	}
	if err == nil && reason == nil {
		draft := record.Draft{Author: e.Author, OnBehalfOf: e.OnBehalfOf, Action: e.Action, Mutations: e.Mutations}
		reason, err = d.desk.protectFacts(r, draft)
	}
	if err == nil && reason == nil {
		reason, err = d.desk.Restrictions().validate(r, e.Author, e.Mutations)
	}
	if err == nil && reason == nil {
		if reason, err = d.desk.refuseEditOfMoved(r, e.Author, e.Mutations); reason != nil && d.onlyEditsErased(r, e) {
			reason = nil
		}
	}
	if err == nil && reason == nil {
		reason, err = d.desk.Approvals().refuseLateVote(r, e)
	}
	if err == nil && reason == nil {
		reason, err = d.desk.refuseVoteOnMerged(r, e)
	}
	if err == nil && reason == nil {
		reason, err = refuseArrivalWithoutMove(r, e)
	}
	if err == nil && reason == nil {
		reason, err = d.protectSystemFields(r, e)
	}
	if err == nil && reason == nil {
		reason, err = validator{Desk: d.desk, acceptsEarlier: true}.validateEdit(r, e.Author, e.Action, e.Mutations)
	}
	if err != nil {
		return record.NewReason(
			"unreadable", i18n.T("desk.permissionsUnreadable", "The permissions could not be read. Try the edit again."), nil,
		)
	}
	return reason
}

// permitDevice checks that an edit's device is enrolled, is not revoked, and belongs to the author or is shared with them. A node may write
// as the system, and for any person, because people sign in to it. The founding edit, and system edits from a system device, need no
// enrolled device.
func (d *Decider) permitDevice(r record.Reader, e *record.Edit) *record.Reason {
	device, err := r.Committed(identity.DeviceRecord(e.ID.Device))
	if err != nil || device == nil {
		if isFoundingEdit(r, e) || err == nil && e.Author == (record.ID{}) && d.desk.isSystemDevice(e.ID.Device) {
			return nil
		}
		return record.NewReason("unknown_device", i18n.T("desk.unknownDevice", "The device that made this edit is not enrolled here."), nil)
	}
	if reason := revocationRefusal(device); reason != nil {
		return reason
	}
	if e.Author == (record.ID{}) {
		if device.Shown(identity.FieldRole).AsText() == identity.RoleNode || d.desk.isSystemDevice(e.ID.Device) {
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

// revocationRefusal returns the reason to park an edit from a revoked device, or nil. Edits are kept for review, or quarantined if the
// device was compromised.
func revocationRefusal(device *record.State) *record.Reason {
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

// isFoundingEdit reports whether an edit is the first of a new cluster. It may come from an unknown device, because it enrols that
// device.
func isFoundingEdit(r record.Reader, e *record.Edit) bool {
	if e.Action != ActionFound || e.Author != (record.ID{}) {
		return false
	}
	founded, err := r.Committed(RepositoryID)
	return err == nil && founded == nil
}

// Consequences returns the mutations that the leader derives from an edit, such as priority, derived fields, approvals, the status that an
// assignment implies, phase timestamps and the runs of automation rules. r reads records as they were before the edit, and touched holds
// them with it applied. It returns none for a ticket's arrival from another site.
func (d *Decider) Consequences(r record.Reader, e *record.Edit, touched map[record.ID]*record.State) []record.Mutation {
	if isArrival(e) {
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
			derived = d.desk.applyEffects(BeforeDerivedFields, effect, derived)
			computed := d.withoutRestored(r, e, state, d.deriveFields(r, state, fields))
			derived = append(derived, computed...)
			derived = append(derived, d.desk.explainReplacedChoices(r, e, state, derived)...)
			derived = d.desk.applyEffects(BeforeApproval, effect, derived)
			derived = append(derived, d.keepApproval(r, e, state, derived, computed)...)
			derived = d.desk.applyEffects(AfterApproval, effect, derived)
			derived = append(derived, d.assignmentTransition(r, e, state)...)
		}
		if m.Op != record.OpTransition || e.Action == ActionImport || copiesLateWork(e) || isIntermediateTransition(e, m) {
			continue
		}
		if d.desk.Kinds().Has(state.Kind, trait.HasWorkflow) {
			derived = append(derived, d.desk.PhaseMutations(r, e, state, m)...)
		}
		derived = append(derived, d.clearExpiredReasons(r, e, state, m)...)
	}
	return append(derived, d.triggerRules(r, e, touched, derived)...)
}
