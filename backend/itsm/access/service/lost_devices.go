package service

import (
	"math"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/site"
)

// StemsFromLostDevice reports whether a record's token, link or sign-in method is revoked together with a lost device. The record may be
// nil. The result counts only if records.Err is nil afterwards.
func StemsFromLostDevice(records *desk.RecordCache, holder *record.State) bool {
	return holder != nil && membership.KnownLosses(records).Revokes(currentIssuance(records, holder))
}

// currentIssuance returns the edit that issued a record's credential.
func currentIssuance(records *desk.RecordCache, holder *record.State) record.Origin {
	return issuanceBefore(records, holder, math.MaxInt64)
}

// issuanceBefore returns the edit that issued the credential which a record held at a time. It is zero for an account that the
// provider's word linked, because no device saw a secret of it.
func issuanceBefore(records *desk.RecordCache, holder *record.State, at clock.Stamp) record.Origin {
	switch {
	case holder.Kind != access.KindSignInMethod:
		return membership.SecretOrigin(records, holder, secretFields[holder.Kind], at)
	case len(holder.Shown(access.FieldLinkHash)) == 0:
		return record.Origin{}
	}
	return holder.Created
}

// signInNoteID returns the id of the record that names the credential with which a node's edit was made.
func signInNoteID(edit record.EditID) record.ID {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("holdfast:signed-in-with:"+edit.String()))
}

// noteSignIn implements desk.GatewayAccess.Note. That no credential was used needs a note only if its author has one.
func noteSignIn(records *desk.RecordCache, edit record.Origin, credential record.ID) ([]record.Draft, error) {
	if credential == (record.ID{}) && len(gatewayCredentials(records, edit.Author)) == 0 {
		return nil, records.Err()
	}
	return records.Desk().UpsertDrafts(desk.Creation{
		ID: signInNoteID(edit.Edit), Kind: connection.KindProgress,
		Fields: map[string]record.Value{connection.FieldPosition: connection.EncodePosition(credential)},
	})
}

// signInOrigins implements desk.GatewayAccess.Origins. Without the node's note, any credential that the author had may have been used.
func signInOrigins(records *desk.RecordCache, edit record.Origin) (origins []record.Origin) {
	note, err := records.Desk().Store().View(signInNoteID(edit.Edit))
	records.Fail(err)
	var candidates []*record.State
	if note != nil && note.Origin(connection.FieldPosition).Edit.Device == edit.Edit.Device &&
		note.Origin(connection.FieldPosition).Author == (record.ID{}) {
		candidates = append(candidates, records.Get(connection.DecodePosition[record.ID](note)))
	} else {
		candidates = gatewayCredentials(records, edit.Author)
	}
	for _, credential := range candidates {
		if credential == nil {
			continue
		}
		if issued := issuanceBefore(records, credential, edit.At); issued.At < edit.At {
			origins = append(origins, issued)
		}
	}
	return origins
}

// gatewayCredentials returns the passkeys, linked accounts and writing API tokens with which somebody can issue others in a person's name.
func gatewayCredentials(records *desk.RecordCache, person record.ID) []*record.State {
	if person == (record.ID{}) {
		return nil
	}
	methods := slices.DeleteFunc(FindSignInMethods(records, person), func(method *record.State) bool {
		return method.Text(access.FieldMethodType) == "" || access.IsPhone(method)
	})
	return append(methods, slices.DeleteFunc(records.Find(access.KindToken, nil), func(token *record.State) bool {
		return token.Ref(access.FieldActsAs) != person || token.Text(access.FieldRights) != access.ReadWrite
	})...)
}

// findRevokedCredentials returns the credentials that losses revoke, with one entry for all of a person's sign-in codes on a device.
func findRevokedCredentials(records *desk.RecordCache, losses *membership.Losses) (all []Credential) {
	for _, holder := range secretHolders(records) {
		if !(access.IsPhone(holder) && access.IsRevoked(holder)) && losses.Revokes(currentIssuance(records, holder)) {
			all = append(all, secretCredential(holder))
		}
	}
	for _, device := range records.Find(identity.Device, nil) {
		if losses.RevokesDevice(device) {
			all = append(all, Credential{Holder: device, Person: device.Ref(identity.FieldPerson)})
		}
		for _, code := range membership.IssuedCodes(records, device) {
			found := Credential{Holder: device, Person: code.Person, IsCode: true}
			if device.Text(identity.FieldRevoked) == "" && slices.Contains(identity.PeopleOf(device), code.Person) &&
				!slices.Contains(all, found) && losses.Revokes(code.Issued) {
				all = append(all, found)
			}
		}
	}
	return all
}

// listIssuedCredentials returns what would be revoked together with a device if it were lost. It omits expired links.
func listIssuedCredentials(r *site.ReadContext, device record.DeviceID) (list []site.IssuedCredential) {
	for _, c := range findRevokedCredentials(r.Cache, membership.LossOf(r.Cache, device, r.Device)) {
		if c.Holder.Kind != access.KindSignInMethod || !isUnused(r.Desk, c.Holder) || access.IsOpenLink(c.Holder, r.AsOf) {
			list = append(list, site.IssuedCredential{ID: c.Key(), Label: c.Label(), Person: r.Ref(c.Person)})
		}
	}
	return list
}

// LostDeviceRevocations returns the system edits that remove what stems from lost devices, so that no page or peer treats it as valid.
func LostDeviceRevocations(records *desk.RecordCache) (drafts []record.Draft) {
	losses := membership.KnownLosses(records)
	for _, c := range findRevokedCredentials(records, losses) {
		var mutations []record.Mutation
		switch {
		case c.IsCode:
			mutations = revokedCodeRemovals(records, losses, c)
		case c.Holder.Kind == identity.Device:
			why := records.Desk().Locale().Text(i18n.T("integration.joinedThroughLostDevice", "It joined through a device that was lost."))
			mutations = []record.Mutation{
				c.Holder.SetMutation(identity.FieldRevoked, record.Text(why)),
				c.Holder.SetMutation(identity.FieldRevokedAs, record.Text(identity.Compromised)),
			}
		default:
			mutations = []record.Mutation{revocationOf(c.Holder)}
		}
		if len(mutations) > 0 {
			drafts = append(drafts, desk.SystemDraft(c.Holder.Space, desk.ActionUpsert, mutations))
		}
	}
	return drafts
}

// revokedCodeRemovals returns the mutations that remove a person's revoked sign-in codes from a device.
func revokedCodeRemovals(records *desk.RecordCache, losses *membership.Losses, c Credential) (mutations []record.Mutation) {
	for _, code := range membership.IssuedCodes(records, c.Holder) {
		isStored := slices.ContainsFunc(desk.ElementsOf(c.Holder)(identity.FieldSignInCodes), code.Value().Equal)
		if code.Person == c.Person && isStored && losses.Revokes(code.Issued) {
			m := record.Mutation{Op: record.OpRemove, Record: c.Holder.ID, Field: identity.FieldSignInCodes, Value: code.Value()}
			c.Holder.FillSeen(&m)
			mutations = append(mutations, m)
		}
	}
	return mutations
}
