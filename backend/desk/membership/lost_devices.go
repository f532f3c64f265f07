package membership

import (
	"context"
	"math"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// actionReinstate is the action of the edit that undoes a revocation. What a lost device issued before that edit stays revoked.
const actionReinstate = "reinstate"

// NoteIssued records with which credential this device's edit was made, if the device is a node. The edit has issued another credential.
func NoteIssued(ctx context.Context, d *desk.Desk, edit record.Origin, credential record.ID) error {
	records := d.Records()
	if d.Gateway() == nil || !hasNodeRole(records.Get(identity.DeviceRecord(edit.Edit.Device))) {
		return records.Err()
	}
	drafts, err := d.Gateway().Note(records, edit, credential)
	if err == nil && len(drafts) > 0 {
		_, err = d.Store().Append(ctx, drafts...)
	}
	return err
}

// IssuesCredential reports whether mutations store the hash of a token, a link or a sign-in code.
func IssuesCredential(d *desk.Desk, mutations []record.Mutation) bool {
	isHash := func(pair record.Pair) bool {
		return len(pair.Value) > 0 && slices.Contains(d.FieldRules().Credentials, pair.Field)
	}
	return slices.ContainsFunc(mutations, func(m record.Mutation) bool {
		return m.Op != record.OpRemove && slices.ContainsFunc(m.Pairs(), isHash)
	})
}

// KnownLosses decides which credentials are revoked because they stem from a lost device, one that was revoked as identity.Compromised. It
// follows each credential back through the edit that issued it, so it needs no list and covers what arrives late. Read errors go to the
// record cache.
type Losses struct {
	records *desk.RecordCache
	// assumed, if not nil, is the only device that counts as lost, by the revocation assumedBy.
	assumed   *record.DeviceID
	assumedBy record.Origin
	traced    map[record.Origin]*record.Origin
}

// KnownLosses returns the effect of the revocations in the cached records.
func KnownLosses(c *desk.RecordCache) *Losses {
	return &Losses{records: c, traced: map[record.Origin]*record.Origin{}}
}

// LossOf returns the effect that it would have if the device by revoked another one as lost now.
func LossOf(c *desk.RecordCache, lost, by record.DeviceID) *Losses {
	l := KnownLosses(c)
	l.assumed, l.assumedBy.At, l.assumedBy.Edit.Device = &lost, math.MaxInt64, by
	return l
}

// Revokes reports whether what an edit issued is revoked.
func (l *Losses) Revokes(issued record.Origin) bool { return l.revocationBehind(issued) != nil }

// RevokesDevice reports whether a device is still to be revoked, because it joined through a lost one.
func (l *Losses) RevokesDevice(device *record.State) bool {
	return LostBy(device) == nil && l.revocationOfAdmission(device) != nil
}

// revocationBehind returns the revocation of the lost device to which an edit leads back, or nil. It prefers the start of the chain.
func (l *Losses) revocationBehind(edit record.Origin) *record.Origin {
	revocation, isTraced := l.traced[edit]
	device := l.records.Get(identity.DeviceRecord(edit.Edit.Device))
	if isTraced || device == nil {
		return revocation
	}
	l.traced[edit] = nil // Forged records could form a cycle.
	for _, find := range []func(*record.State, record.Origin) *record.Origin{
		func(device *record.State, _ record.Origin) *record.Origin { return l.revocationOfAdmission(device) },
		l.revocationOfDevice, l.revocationOfPIN, l.revocationOfSignIn,
	} {
		if revocation = find(device, edit); revocation != nil {
			break
		}
	}
	l.traced[edit] = revocation
	return revocation
}

// revocationOfDevice returns the revocation that covers a device's own edit: it is lost, or was reinstated only after the edit.
func (l *Losses) revocationOfDevice(device *record.State, edit record.Origin) *record.Origin {
	if l.assumed != nil {
		if *l.assumed == edit.Edit.Device {
			return &l.assumedBy
		}
		return nil
	}
	revocation := LostBy(device)
	if revocation != nil {
		return revocation
	}
	for _, change := range l.revocationHistory(device) {
		switch {
		case change.To.AsText() == identity.Compromised:
			revocation = new(originOf(change))
		case change.Action == actionReinstate && revocation != nil && edit.At < change.At:
			return revocation
		case len(change.To) == 0:
			revocation = nil
		}
	}
	return nil
}

// revocationOfAdmission returns the revocation that covers how a desktop joined: as a spare laptop, or by an invitation that was created
// with a revoked credential. It spares nodes, on which the quorum depends, the device that made the revocation, and one that was
// reinstated since. An invitation from a node's own console counts as the cluster's, or losing the first node would revoke every device.
func (l *Losses) revocationOfAdmission(device *record.State) (revocation *record.Origin) {
	if hasNodeRole(device) {
		return nil
	}
	if admitter, err := record.ParseDevice(device.Text(identity.FieldAdmittedOn)); err == nil {
		admission := record.Origin{Author: device.Ref(identity.FieldAdmittedBy), At: device.Created.At}
		admission.Edit.Device = admitter
		revocation = l.revocationBehind(admission)
	} else {
		revocation = l.revocationOfSignIn(l.records.Get(identity.DeviceRecord(device.Created.Edit.Device)), device.Created)
	}
	if revocation == nil || identity.DeviceRecord(revocation.Edit.Device) == device.ID ||
		slices.ContainsFunc(l.revocationHistory(device), func(c record.Change) bool { return len(c.To) == 0 && c.At > revocation.At }) {
		return nil
	}
	return revocation
}

// revocationOfPIN returns the revocation of a sign-in code with which an edit's author may have signed in at the device. Only the device
// knows whether the code was used, so it counts for all their edits between the code and its revocation.
func (l *Losses) revocationOfPIN(device *record.State, edit record.Origin) *record.Origin {
	for _, code := range IssuedCodes(l.records, device) {
		if code.Person == edit.Author && code.Issued.At < edit.At {
			if revocation := l.revocationBehind(code.Issued); revocation != nil && edit.At < revocation.At {
				return revocation
			}
		}
	}
	return nil
}

// revocationOfSignIn returns the revocation of the credential with which an edit was made at a node's gateway. device may be nil.
func (l *Losses) revocationOfSignIn(device *record.State, edit record.Origin) *record.Origin {
	if gateway := l.records.Desk().Gateway(); gateway != nil && hasNodeRole(device) {
		for _, issued := range gateway.Origins(l.records, edit) {
			if revocation := l.revocationBehind(issued); revocation != nil {
				return revocation
			}
		}
	}
	return nil
}

// revocationHistory returns the committed changes of how a device is revoked. Anybody could have written a tentative one.
func (l *Losses) revocationHistory(device *record.State) []record.Change {
	return slices.DeleteFunc(changesOf(l.records, device, identity.FieldRevokedAs), func(c record.Change) bool { return c.Result == "" })
}

// LostBy returns the edit that revoked a device as lost, or nil. It outweighs a concurrent revocation as identity.Left.
func LostBy(device *record.State) *record.Origin {
	for _, held := range device.Fields[identity.FieldRevokedAs].Values {
		if held.Value.AsText() == identity.Compromised && device.Text(identity.FieldRevoked) != "" {
			return &held.Origin
		}
	}
	return nil
}

// hasNodeRole reports whether a device, which may be nil, is a sync node.
func hasNodeRole(device *record.State) bool {
	return device != nil && device.Text(identity.FieldRole) == identity.RoleNode
}

// IssuedCode is a sign-in code with the edit that issued it.
type IssuedCode struct {
	identity.SignInCode
	Issued record.Origin
}

// IssuedCodes returns all sign-in codes that a device has ever had, oldest first, because a PIN outlives its code.
func IssuedCodes(c *desk.RecordCache, device *record.State) (codes []IssuedCode) {
	for _, change := range changesOf(c, device, identity.FieldSignInCodes) {
		code := identity.SignInCodeFrom(change.To)
		if code.Digest != "" && !slices.ContainsFunc(codes, func(earlier IssuedCode) bool { return earlier.Digest == code.Digest }) {
			codes = append(codes, IssuedCode{code, originOf(change)})
		}
	}
	return codes
}

// CodeOrigin returns the edit that issued a device's sign-in code with a digest, or zero.
func CodeOrigin(c *desk.RecordCache, device *record.State, digest string) record.Origin {
	for _, code := range IssuedCodes(c, device) {
		if code.Digest == digest {
			return code.Issued
		}
	}
	return record.Origin{}
}

// SecretOrigin returns the edit that generated the secret whose hash a field had before a time. An adoption writes the hash again, but
// the secret was seen where it was generated.
func SecretOrigin(c *desk.RecordCache, holder *record.State, field string, before clock.Stamp) record.Origin {
	origin, hash := holder.Origin(field), holder.Shown(field)
	changes := slices.DeleteFunc(changesOf(c, holder, field), func(c record.Change) bool {
		return c.Result == "" || c.At >= before || len(c.To) == 0
	})
	if len(changes) > 0 && (origin.At >= before || len(hash) == 0) {
		hash = changes[len(changes)-1].To
	}
	if at := slices.IndexFunc(changes, func(c record.Change) bool { return c.To.Equal(hash) }); at >= 0 {
		return originOf(changes[at])
	}
	return origin
}

// changesOf returns the history of one field of a record, in a new slice.
func changesOf(c *desk.RecordCache, state *record.State, field string) (changes []record.Change) {
	if _, wasWritten := state.Fields[field]; !wasWritten {
		return nil
	}
	history, err := c.Desk().ReadHistory(state.ID)
	c.Fail(err)
	for _, change := range history {
		if change.Field == field && change.Result != record.Parked {
			changes = append(changes, change)
		}
	}
	return changes
}

// originOf returns the edit of a history row.
func originOf(c record.Change) record.Origin {
	return record.Origin{Edit: c.Edit, Author: c.Author, At: c.At}
}
