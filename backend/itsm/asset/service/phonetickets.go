package service

import (
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// PhoneNewRecords holds the forms of the tickets and assets that a person may create.
type PhoneNewRecords struct {
	Forms []ticketservice.PhoneNewForm `json:"forms"`
}

// BuildPhoneNewRecords builds the dataset "new-records".
func BuildPhoneNewRecords(ctx context.Context, v *site.Services) (PhoneNewRecords, error) {
	data := PhoneNewRecords{Forms: []ticketservice.PhoneNewForm{}}
	for _, name := range []string{ticket.Incident, ticket.Request, asset.Asset} {
		rights, err := v.Desk.RightsIn(v.Actor.Person, name)
		if err != nil {
			return data, err
		}
		switch kind, _ := v.Kinds.Kind(name); {
		case !rights.Create:
		case name == asset.Asset:
			data.Forms = append(data.Forms, ticketservice.BuildPhoneNewForm(v, kind, registrationForm(v, kind)))
		default:
			form, err := ticketservice.BuildPhoneTicketForm(ctx, v, kind)
			if err != nil {
				return data, err
			}
			data.Forms = append(data.Forms, form)
		}
	}
	return data, nil
}

// PhoneTicketInput is the input of the action "log-ticket".
type PhoneTicketInput struct {
	phone.PhoneCreationInput
	Kind  string `json:"kind" enum:"incident,request"`
	Code  string `json:"code,omitempty" doc:"the label of its asset, as scanned or typed"`
	Asset string `json:"asset,omitempty" doc:"the asset that the phone showed for the code"`
}

// LogTicketFromPhone creates a ticket that is linked to the scanned asset. If there is none, the description says so, in the same
// words for an unknown and a restricted asset.
func LogTicketFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneTicketInput) error {
	v, c, err := ticketservice.ParsePhoneTicket(v, action, in.Kind, &in.PhoneCreationInput)
	if err != nil {
		return err
	}
	code := stocktake.CleanCode(in.Code)
	found := findScannedAsset(v, in.Asset, code)
	if found == (record.ID{}) {
		found = findArchivedAsset(v, code)
	}
	if found != (record.ID{}) {
		ticketKind, _ := v.Kinds.Kind(in.Kind)
		assetKind, _ := v.Kinds.Kind(asset.Asset)
		c.Elements[record.FieldLinks] = []record.Value{record.Link{As: link.DefaultType(ticketKind, assetKind), To: found}.Value()}
	} else if code != "" || in.Asset != "" {
		problem := i18n.T("asset.labelInDescription", "The label {{.code}} could not be linked to an asset.", "code", code)
		if code == "" {
			problem = i18n.T("asset.notLinked", "The asset could not be linked.")
		}
		c.Fields[trait.FieldDescription] = record.Text(
			site.JoinNonEmpty("\n\n", c.Fields[trait.FieldDescription].AsText(), markdown.Escape(v.Desk.Locale().Text(problem))),
		)
	}
	return phone.Create(ctx, v, c, in.Photos)
}

// findArchivedAsset returns the newest archived asset that has a code, or the zero id. No list holds them, so it reads each one.
func findArchivedAsset(v *site.Services, code string) record.ID {
	if code == "" {
		return record.ID{}
	}
	spellings := stocktake.CodeCandidates(code)
	for _, id := range slices.Backward(v.Tables.Retired(func(kind string, _ bool) bool { return kind == asset.Asset })) {
		state, err := v.Store.View(id)
		if err != nil || !isMerelyArchived(state) {
			continue
		}
		for _, known := range []string{state.Text(asset.FieldTag), state.Text(asset.FieldSerial), state.Text(record.FieldNumber)} {
			if slices.ContainsFunc(spellings, func(spelling string) bool { return strings.EqualFold(spelling, known) }) {
				return id
			}
		}
	}
	return record.ID{}
}

// PhoneLog holds the records that a phone has created, as they are now.
type PhoneLog struct {
	Records []PhoneLoggedRecord `json:"records" doc:"in the order of the keys"`
}

// PhoneLoggedRecord is a ticket or an asset that was logged on a phone.
type PhoneLoggedRecord struct {
	site.RecordSummary
	At         time.Time `json:"at,omitzero" doc:"when it was created, unless it is a placeholder"`
	Incomplete bool      `json:"incomplete,omitempty"`
}

// BuildPhoneLog builds the dataset "logged". A key is the id of a ticket, or the id or label of an asset. Unknown keys are left out.
func BuildPhoneLog(v *site.Services, keys []string) (PhoneLog, error) {
	data, records := PhoneLog{Records: []PhoneLoggedRecord{}}, v.Desk.Records()
	for _, key := range keys {
		id, _ := site.ParseID(key)
		state := records.Get(id)
		if state == nil {
			state = records.Get(findScannedAsset(v, "", key))
		}
		if state == nil || !ticket.IsTicket(state.Kind) && state.Kind != asset.Asset || state.Archived && !state.IsPlaceholder() ||
			slices.ContainsFunc(data.Records, func(r PhoneLoggedRecord) bool { return r.ID == state.ID.String() }) {
			continue
		}
		logged := PhoneLoggedRecord{RecordSummary: v.RecordSummary(state.ID)}
		if !state.IsPlaceholder() {
			logged.At, logged.Incomplete = state.Created.When().Time(), len(v.Desk.IncompleteFields(state)) > 0
		}
		data.Records = append(data.Records, logged)
	}
	return data, records.Err()
}
