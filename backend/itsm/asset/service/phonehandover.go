package service

import (
	"context"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// PhoneHandover is the input of the action "hand-over", whose record is the new receipt.
type PhoneHandover struct {
	Direction string           `json:"direction" enum:"out,back"`
	Asset     string           `json:"asset" format:"uuid"`
	Person    string           `json:"person" format:"uuid" doc:"who receives or returns it"`
	Holder    string           `json:"holder,omitempty" doc:"the id of the user that the phone showed"`
	Until     string           `json:"until,omitempty" doc:"for out: the last day of a loan, such as 2026-12-01"`
	Signer    string           `json:"signer" minLength:"1" maxLength:"200"`
	File      *phone.PhoneFile `json:"file,omitempty" doc:"the signature"`
}

// HandOverFromPhone checks an asset out or in. If a colleague has given it to somebody else since the phone's last sync, the action is
// refused, and stays on the phone with its signature.
func HandOverFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneHandover) error {
	const op = "api.handOverFromPhone"
	r := v.NewReadContext()
	state, err := r.Find(ctx, asset.Asset, in.Asset)
	if err != nil {
		return err
	}
	person, err := r.Find(ctx, identity.Person, in.Person)
	if err != nil {
		return err
	}
	state = lineage.Current(v.Desk.Views(), state, lineage.Move|lineage.RecordMerge)
	user := state.Ref(asset.FieldUser)
	if user != (record.ID{}) && user != person.ID && user.String() != in.Holder {
		return fault.New(fault.Conflict, op, i18n.T(
			"asset.handedOverMeanwhile", "This asset has been checked out to {{.person}} meanwhile. Find out who has it, and record that.",
			"person", v.Desk.NameOf(user),
		))
	}
	h := Handover{Receipt: action.Record, Direction: in.Direction, Person: person.ID, Assets: []record.ID{state.ID}}
	if in.Until != "" && in.Direction == supply.Issued {
		day, err := sla.ParseDate(in.Until)
		if err != nil {
			return err
		}
		h.Until = site.DateValue(day, v.Zone())
	}
	if _, _, err := h.Drafts(v.Desk, v.Actor); err != nil { // before the signature is uploaded
		return err
	}
	if in.File != nil {
		entries, err := phone.UploadsOf(v).ReceivePhotos(ctx, []phone.PhonePhoto{{ID: action.ID.String(), PhoneFile: *in.File}})
		if err != nil {
			return err
		}
		signature, _ := attachment.Read(entries[0])
		signature.Signer = strings.TrimSpace(in.Signer)
		h.Signature = signature.Value()
	}
	drafts, _, err := h.Drafts(v.Desk, v.Actor)
	if err == nil {
		_, err = v.Desk.Store().Append(ctx, drafts...)
	}
	return err
}
