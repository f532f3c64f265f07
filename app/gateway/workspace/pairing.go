package workspace

import (
	"crypto/rand"
	"encoding/json"
	"net/http"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
)

var errPairingLinkInvalid = refusal{i18n.T(
	"workspace.pairingLinkInvalid",
	"This pairing code has expired, has been used, or has not reached the server yet. Check that your desktop is online and try again, or create a new code.",
)}

// pairingRequest is the body of both steps of pairing.
type pairingRequest struct {
	Token string `json:"token"`
	Name  string `json:"name"` // of the phone; only for the second step
}

// pairingResponse is the response to both steps of pairing.
type pairingResponse struct {
	Paired bool   `json:"paired"`           // whether this phone has used the link
	Person string `json:"person,omitempty"` // the name of the link's person, until then
}

// servePairing checks a pairing link and runs a step with it. For a phone that has already used the link, it only reports success.
func (v *visit) servePairing(step func(link *record.State, name string) error) error {
	var request pairingRequest
	switch {
	case !access.AllowsPhones(v.settings):
		return errPhonesOff
	case !v.workspace.limiter.AllowAddress(v.clientAddress(), v.now):
		return errTooManyAttempts
	case json.NewDecoder(http.MaxBytesReader(v.w, v.r.Body, bodyBytesMax)).Decode(&request) != nil:
		return errPairingLinkInvalid
	}
	link := v.committedLink(request.Token, access.OpensPairingLink)
	if link == nil {
		err := v.confirmPairing(access.TokenRecord(request.Token))
		if err == nil {
			v.workspace.limiter.RefundAddress(v.clientAddress())
		}
		return err
	}
	v.workspace.limiter.RefundAddress(v.clientAddress())
	switch person := link.Ref(identity.FieldPerson); {
	case !accessservice.MayUseBrowser(v.records.Desk(), v.records.Get(person)):
		return errNoRole
	case v.holdsOthersWork(person):
		return refusal{i18n.T(
			"workspace.pairingOtherPerson",
			"This code is for a different person than the one whose work is on this phone. Unpair the phone under More first.",
		)}
	}
	return step(link, request.Name)
}

// startPairing gives the phone its secret before the link is used up, so that no lost response can leave it without both.
func (v *visit) startPairing(link *record.State, _ string) error {
	if phone, secret := v.phone(); phone != nil {
		v.setCookieFor(phoneCookie, secret, phoneCookieLifetime) // it stays valid if this pairing is abandoned
	}
	if access.TokenRecord(v.cookie(pairingCookie)) != link.ID {
		v.setCookieFor(pairingCookie, access.FormatToken(link.ID, rand.Text()), phoneCookieLifetime)
	}
	person := v.records.Get(link.Ref(identity.FieldPerson))
	v.writeJSON(http.StatusOK, "application/json", pairingResponse{Person: person.Text(identity.FieldTitle)})
	return nil
}

// finishPairing turns the link into a phone and, in the same edit, retires the record of the phone's earlier pairing.
func (v *visit) finishPairing(link *record.State, name string) error {
	secret := v.cookie(pairingCookie)
	if access.TokenRecord(secret) != link.ID {
		return refusal{i18n.T("workspace.pairingNeedsCookies", "Allow cookies for this website, and open the pairing link again.")}
	}
	if name = shortenName(name); name == "" {
		return refusal{i18n.T("workspace.pairingNeedsName", "Enter a name for this phone.")}
	}
	mutations := credentialMutations(link, access.MethodPhone, name, access.HashPhoneSecret(secret))
	if earlier, _ := v.phone(); earlier != nil && !access.IsRevoked(earlier) {
		// Without its credential, the earlier secret is unknown instead of revoked, so a request that still carries it wipes nothing.
		mutations = append(mutations, earlier.SetMutation(access.FieldCredential, nil), archiveMutation(earlier))
	}
	if err := v.save(desk.SystemDraft(link.Space, desk.ActionUpsert, mutations)); err != nil {
		return err
	}
	if access.IsOpenLink(v.records.Get(link.ID), v.now) {
		return refusal{i18n.T("workspace.pairingNotCommitted", "The sync nodes have not confirmed the pairing yet. Try again shortly.")}
	}
	return v.confirmPairing(link.ID)
}

// confirmPairing reports success if the request comes from the phone that was made from a link, and otherwise fails.
func (v *visit) confirmPairing(link record.ID) error {
	phone, secret := v.phone()
	if phone == nil || phone.ID != link || v.checkPhone(phone) != nil {
		return errPairingLinkInvalid
	}
	v.setCookieFor(phoneCookie, secret, phoneCookieLifetime)
	v.setCookie(pairingCookie, "")
	v.writeJSON(http.StatusOK, "application/json", pairingResponse{Paired: true})
	return nil
}

// unpair revokes the phone that asks and deletes its cookies. It also works after the session has expired, and while phones are off.
func (v *visit) unpair() error {
	if phone, _ := v.phone(); phone != nil {
		if err := v.revoke(phone); err != nil {
			return err
		}
	}
	v.setCookie(phoneCookie, "")
	v.setCookie(pairingCookie, "")
	v.w.WriteHeader(http.StatusNoContent)
	return nil
}
