package desk

import (
	"context"
	"encoding/base64"
	"maps"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
)

// ActionAdmitOffline is the action of the edit that enrols a device which a laptop has admitted without a node.
const ActionAdmitOffline = "admit_offline"

// ReasonInvalidAdmission is the code of an edit that records an admission without a node and does not match its certificate.
const ReasonInvalidAdmission fault.Code = "invalid_admission"

// OfflineAdmission is what a verified provisional certificate says, with the verdict on it.
type OfflineAdmission struct {
	Device      DeviceInfo
	By          record.ID       // the person who admitted it
	On          record.DeviceID // that person's laptop
	Method      string
	Certificate []byte // DER
	// Refusal is zero if the cluster accepts the device. Otherwise the device is recorded as revoked, so that its edits go to review
	// instead of waiting for ever, and an administrator can reinstate it.
	Refusal Revocation
}

// creation returns the request that creates an admitted spare laptop's device record, with who admitted it, how, and its certificate. It
// does not mark a refused device as revoked.
func (a *OfflineAdmission) creation() Creation {
	c := deviceCreation(a.Device)
	c.Action = ActionAdmitOffline
	c.Fields[identity.FieldAdmittedBy] = record.Ref(a.By)
	c.Fields[identity.FieldAdmittedOn] = record.Text(a.On.String())
	c.Fields[identity.FieldAdmittedWith] = record.Text(a.Method)
	c.Fields[identity.FieldAdmissionCertificate] = record.Text(base64.StdEncoding.EncodeToString(a.Certificate))
	maps.DeleteFunc(c.Fields, func(_ string, value record.Value) bool { return len(value) == 0 }) // a creation omits them
	return c
}

// AdmitOffline saves the edit that creates the record of a device admitted without a node. The actor is the person who admitted it, or
// zero on a node that records an admission whose own edit is missing. The leader checks the certificate instead of the actor's roles.
func (d Membership) AdmitOffline(ctx context.Context, actor Actor, a OfflineAdmission) (record.EditID, error) {
	c := a.creation()
	if a.Refusal.Why != "" { // so that the node counts the device as refused before the edit is committed
		c.Fields[identity.FieldRevoked], c.Fields[identity.FieldRevokedAs] = record.Text(a.Refusal.Why), record.Text(a.Refusal.As)
	}
	draft, _, err := d.editor.CreationDraft(actor, c)
	if err != nil {
		return record.EditID{}, err
	}
	return appendOne(ctx, d.store, draft)
}

// decideOfflineAdmission is the leader's decision on an edit that enrols a spare laptop which joined without a node. The edit is parked
// unless its certificate is genuine and it comes from a node or matches the certificate exactly. It has no effect if the admission is
// committed already. A device that the cluster does not accept is created as revoked.
func (d *Decider) decideOfflineAdmission(
	r record.Reader, e *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	rules := admissionRules{refusal: invalidAdmissionRefusal()}
	if len(e.Mutations) == 0 || d.desk.verifyAdmission == nil {
		return record.Evaluate(r, rules, d.desk.Kinds(), e, received)
	}
	id := e.Mutations[0].Record
	encoded := ValuesSetBy(e.Mutations)[id][identity.FieldAdmissionCertificate].AsText()
	certificate, _ := base64.StdEncoding.DecodeString(encoded) // what is left of a malformed one fails verification
	a, genuine, err := d.desk.verifyAdmission(r, certificate, received.Time())
	if err != nil {
		return nil, nil, err
	}
	byNode := e.Author == (record.ID{}) && d.permitDevice(r, e) == nil
	if genuine && (byNode || a.isRecordedBy(e)) {
		existing, err := r.Committed(id)
		if err != nil || existing != nil && existing.Text(identity.FieldAdmittedOn) == a.On.String() {
			return record.NoOpOutcome(e, received), nil, err
		}
		rules = admissionRules{revocation: a.Refusal}
	}
	return record.Evaluate(r, rules, d.desk.Kinds(), e, received)
}

// isRecordedBy reports whether an edit comes from the person and laptop that made this admission, and does nothing but create the admitted
// device's record with exactly the admission's values.
func (a *OfflineAdmission) isRecordedBy(e *record.Edit) bool {
	c, first := a.creation(), &e.Mutations[0]
	if e.ID.Device != a.On || e.Author != a.By || e.Space != record.Organisation || first.Op != record.OpCreate || first.Kind != c.Kind {
		return false
	}
	for i := range e.Mutations {
		m := &e.Mutations[i]
		if m.Record != c.ID || i > 0 && m.Op != record.OpSet || len(m.With) > 0 || m.By != (record.ID{}) || m.On != 0 {
			return false
		}
	}
	return maps.EqualFunc(ValuesSetBy(e.Mutations)[c.ID], c.Fields, record.Value.Equal)
}

// invalidAdmissionRefusal returns the reason for refusing an edit that forges or alters the fields which record how a device was admitted.
func invalidAdmissionRefusal() *record.Reason {
	return record.NewReason(
		ReasonInvalidAdmission,
		i18n.T("desk.invalidAdmission", "The admission of a device cannot be edited or entered by hand. Invite the device instead."), nil,
	)
}

// admissionRules are the record.Rules for one edit with ActionAdmitOffline.
type admissionRules struct {
	refusal    *record.Reason // parks the edit
	revocation Revocation     // is added to the new record unless it is zero
}

// Permit returns the reason for parking the edit that admits a spare laptop, or nil if it was found valid. It checks nothing itself.
func (a admissionRules) Permit(record.Reader, *record.Edit) *record.Reason { return a.refusal }

// Transition refuses every status transition in an edit that admits a spare laptop, because a device has no workflow.
func (admissionRules) Transition(record.Reader, *record.State, *record.Edit, *record.Mutation) *record.Reason {
	return invalidAdmissionRefusal()
}

// Consequences returns the mutations that revoke a newly admitted spare laptop if the cluster does not accept it, unless the edit has
// already done so.
func (a admissionRules) Consequences(_ record.Reader, e *record.Edit, touched map[record.ID]*record.State) []record.Mutation {
	device := touched[e.Mutations[0].Record]
	if a.revocation.Why == "" || device.Text(identity.FieldRevoked) != "" {
		return nil
	}
	return []record.Mutation{
		device.SetMutation(identity.FieldRevoked, record.Text(a.revocation.Why)),
		device.SetMutation(identity.FieldRevokedAs, record.Text(a.revocation.As)),
	}
}

// writesAdmissionEvidence reports whether a mutation writes a device's grant to admit spare laptops, or a field that records how a device
// was admitted. No role allows that.
func writesAdmissionEvidence(m record.Mutation) bool {
	return identity.IsAdmissionEvidence(m.Field) ||
		slices.ContainsFunc(m.With, func(p record.Pair) bool { return identity.IsAdmissionEvidence(p.Field) })
}

// KnownRevocation returns how a device is revoked (identity.Left or identity.Compromised), or "" if it is not. r holds the committed
// records. A tentative revocation by somebody who may revoke counts too, because none can be committed while the nodes are down.
func (d Membership) KnownRevocation(r record.Reader, device record.DeviceID) (string, error) {
	revocations, state, err := d.tentativeAndCommitted(r, identity.DeviceRecord(device), policy.DeviceRevoke)
	if err != nil {
		return "", err
	}
	if state != nil {
		revocations = append(revocations, map[string]record.Value{
			identity.FieldRevoked: state.Shown(identity.FieldRevoked), identity.FieldRevokedAs: state.Shown(identity.FieldRevokedAs),
		})
	}
	known := ""
	for _, values := range revocations {
		switch {
		case len(values[identity.FieldRevoked]) == 0:
		case values[identity.FieldRevokedAs].AsText() == identity.Compromised:
			return identity.Compromised, nil
		default:
			known = identity.Left
		}
	}
	return known, nil
}

// IsAuthorisedToAdmit reports whether the device with a record id is authorised to admit spare laptops, and its person has the permissions
// for that. A tentative withdrawal by somebody who may manage the cluster counts too. An unreadable device is not authorised.
func (d Membership) IsAuthorisedToAdmit(r record.Reader, id record.ID) bool {
	tentative, device, err := d.tentativeAndCommitted(r, id, policy.ClusterManage)
	if err != nil || device == nil {
		return false
	}
	withdraws := func(values map[string]record.Value) bool {
		value, isSet := values[identity.FieldMayAdmit]
		return isSet && !value.AsFlag()
	}
	return device.Shown(identity.FieldMayAdmit).AsFlag() && d.MayAdmit(r, device.Ref(identity.FieldPerson)) &&
		!slices.ContainsFunc(tentative, withdraws)
}

// MayAdmit reports whether a person may both invite devices and manage the cluster, which their laptop needs in order to admit spare
// laptops.
func (d Membership) MayAdmit(r record.Reader, person record.ID) bool {
	return d.hasPermission(r, person, policy.DeviceInvite) && d.hasPermission(r, person, policy.ClusterManage)
}

// hasPermission reports whether a person's roles in r allow something. An unreadable person has no permission.
func (d Membership) hasPermission(r record.Reader, person record.ID, permission string) bool {
	roles, err := RolesOf(r, person)
	return err == nil && d.rulebook().Policy.May(roles, permission).Allowed
}

// tentativeAndCommitted returns the values that each tentative edit sets on a record, and the committed record in r. It omits edits whose
// device is not their author's, or whose author lacks the permission. The edits are read first: in the other order, one that is committed
// between the two reads would be in neither result.
func (d Membership) tentativeAndCommitted(
	r record.Reader, id record.ID, permission string,
) ([]map[string]record.Value, *record.State, error) {
	var all []map[string]record.Value
	for _, e := range d.tentative(id) {
		if d.decider.permitDevice(r, e) == nil && (e.Author == (record.ID{}) || d.hasPermission(r, e.Author, permission)) {
			all = append(all, ValuesSetBy(e.Mutations)[id])
		}
	}
	committed, err := r.Committed(id)
	return all, committed, err
}
