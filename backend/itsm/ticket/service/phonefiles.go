package service

import (
	"context"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// PhonePhotoInput is the input of the action "photo".
type PhonePhotoInput struct {
	File phone.PhoneFile `json:"file"`
}

func PhotoFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhonePhotoInput) error {
	if _, err := LoadJob(ctx, v, action.Record.String()); err != nil {
		return err
	}
	return phone.Attach(ctx, v, action, in.File, "", "")
}

// PhoneSignatureInput is the input of the action "signature".
type PhoneSignatureInput struct {
	File   phone.PhoneFile       `json:"file"`
	Signer string                `json:"signer"`
	Visits []visit.StatementLine `json:"visits" minItems:"1" doc:"the visits as the customer saw them"`
}

// SignatureFromPhone attaches a signature that is bound to what the phone showed, whatever the visits hold on this node.
func SignatureFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneSignatureInput) error {
	if _, err := LoadJob(ctx, v, action.Record.String()); err != nil {
		return err
	}
	var reports []visit.Report
	names := map[record.ID]string{}
	for _, line := range in.Visits {
		id, err := site.ParseID(line.Visit)
		if err != nil {
			return err
		}
		names[id] = line.Technician
		reports = append(reports, visit.Report{
			ID: id, Times: visit.Times{SetOff: clock.At(line.SetOff), Arrived: clock.At(line.Arrived), Left: clock.At(line.Left)},
			Parts: slices.Sorted(slices.Values(line.Parts)), Done: line.Done,
		})
	}
	statement := visit.Statement(reports, func(r visit.Report) string { return names[r.ID] })
	return phone.Attach(ctx, v, action, in.File, in.Signer, statement)
}
