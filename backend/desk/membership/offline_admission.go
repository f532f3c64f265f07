package membership

import (
	"context"
	"encoding/base64"
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
)

// ActionAdmitOffline is the action of the edit that enrols a device which a laptop has admitted without a node.
const ActionAdmitOffline = "admit_offline"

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
func (a *OfflineAdmission) creation() desk.Creation {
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
func AdmitOffline(ctx context.Context, d *desk.Desk, actor desk.Actor, a OfflineAdmission) (record.EditID, error) {
	c := a.creation()
	if a.Refusal.Why != "" { // so that the node counts the device as refused before the edit is committed
		c.Fields[identity.FieldRevoked], c.Fields[identity.FieldRevokedAs] = record.Text(a.Refusal.Why), record.Text(a.Refusal.As)
	}
	draft, _, err := d.CreationDraft(actor, c)
	if err != nil {
		return record.EditID{}, err
	}
	return AppendOne(ctx, d.Store(), draft)
}

// AdmissionVerifier judges the provisional certificate (DER) of a device that joined without a node, by the committed records in r at now.
// genuine is false for any other bytes; an error means that records could not be read.
type AdmissionVerifier func(r record.Reader, certificate []byte, now time.Time) (a OfflineAdmission, genuine bool, err error)

// DecideOfflineAdmission is the leader's decision on an edit that enrols a spare laptop which joined without a node. The edit is parked
// unless its certificate is genuine and it comes from a node or matches the certificate exactly. It has no effect if the admission is
// committed already. A device that the cluster does not accept is created as revoked.
func DecideOfflineAdmission(
	d *desk.Desk, verify AdmissionVerifier, r record.Reader, e *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	rules := admissionRules{refusal: desk.InvalidAdmissionRefusal()}
	if len(e.Mutations) == 0 || verify == nil {
		return record.Evaluate(r, rules, d.Kinds(), e, received)
	}
	id := e.Mutations[0].Record
	encoded := desk.ValuesSetBy(e.Mutations)[id][identity.FieldAdmissionCertificate].AsText()
	certificate, _ := base64.StdEncoding.DecodeString(encoded) // what is left of a malformed one fails verification
	a, genuine, err := verify(r, certificate, received.Time())
	if err != nil {
		return nil, nil, err
	}
	byNode := e.Author == (record.ID{}) && d.PermitDevice(r, e) == nil
	if genuine && (byNode || a.isRecordedBy(e)) {
		existing, err := r.Committed(id)
		if err != nil || existing != nil && existing.Text(identity.FieldAdmittedOn) == a.On.String() {
			return record.NoOpOutcome(e, received), nil, err
		}
		rules = admissionRules{revocation: a.Refusal}
	}
	return record.Evaluate(r, rules, d.Kinds(), e, received)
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
	return maps.EqualFunc(desk.ValuesSetBy(e.Mutations)[c.ID], c.Fields, record.Value.Equal)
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
	return desk.InvalidAdmissionRefusal()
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

// KnownRevocation returns how a device is revoked (identity.Left or identity.Compromised), or "" if it is not. r holds the committed
// records. A tentative revocation by somebody who may revoke counts too, because none can be committed while the nodes are down.
func KnownRevocation(d *desk.Desk, r record.Reader, device record.DeviceID) (string, error) {
	revocations, state, err := tentativeAndCommitted(d, r, identity.DeviceRecord(device), policy.DeviceRevoke)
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
func IsAuthorisedToAdmit(d *desk.Desk, r record.Reader, id record.ID) bool {
	tentative, device, err := tentativeAndCommitted(d, r, id, policy.ClusterManage)
	if err != nil || device == nil {
		return false
	}
	withdraws := func(values map[string]record.Value) bool {
		value, isSet := values[identity.FieldMayAdmit]
		return isSet && !value.AsFlag()
	}
	return device.Shown(identity.FieldMayAdmit).AsFlag() && MayAdmit(d, r, device.Ref(identity.FieldPerson)) &&
		!slices.ContainsFunc(tentative, withdraws)
}

// MayAdmit reports whether a person may both invite devices and manage the cluster, which their laptop needs in order to admit spare
// laptops.
func MayAdmit(d *desk.Desk, r record.Reader, person record.ID) bool {
	return hasPermission(d, r, person, policy.DeviceInvite) && hasPermission(d, r, person, policy.ClusterManage)
}

// hasPermission reports whether a person's roles in r allow something. An unreadable person has no permission.
func hasPermission(d *desk.Desk, r record.Reader, person record.ID, permission string) bool {
	roles, err := desk.RolesOf(r, person)
	return err == nil && d.Rulebook().Policy.May(roles, permission).Allowed
}

// tentativeAndCommitted returns the values that each tentative edit sets on a record, and the committed record in r. It omits edits whose
// device is not their author's, or whose author lacks the permission. The edits are read first: in the other order, one that is committed
// between the two reads would be in neither result.
func tentativeAndCommitted(
	d *desk.Desk, r record.Reader, id record.ID, permission string,
) ([]map[string]record.Value, *record.State, error) {
	var all []map[string]record.Value
	for _, e := range d.TentativeEdits(id) {
		if d.PermitDevice(r, e) == nil && (e.Author == (record.ID{}) || hasPermission(d, r, e.Author, permission)) {
			all = append(all, desk.ValuesSetBy(e.Mutations)[id])
		}
	}
	committed, err := r.Committed(id)
	return all, committed, err
}
