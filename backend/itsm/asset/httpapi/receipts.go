package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
)

type handOverInput struct {
	Body struct {
		ID        string     `json:"id,omitempty" doc:"of the receipt, made by the caller, so that a retry makes no second one"`
		Direction string     `json:"direction" enum:"out,back"`
		Person    string     `json:"person" format:"uuid" doc:"who gets the devices or gives them back"`
		Devices   []string   `json:"devices" minItems:"1" maxItems:"200" doc:"ids of assets"`
		Until     *time.Time `json:"until,omitempty" doc:"out: when a loan is over; left out for good"`
		Location  string     `json:"location,omitempty" doc:"where the devices are from now on; as before when it is left out"`
	}
}

func (s routes) registerReceipts(router huma.API) {
	api.Handle(
		router,
		http.MethodPost,
		"/assets/hand-over",
		"hand-over",
		"Hand devices out to a person, for good or as a loan, or take them back. Gives the receipt, which a signature can be attached to",
		s.handOver,
	)
	api.HandleDownload(
		router,
		"/records/{id}/receipt",
		"receipt-paper",
		"A receipt as a document: who got which devices, or gave them back, and the signature",
		api.MediaPDF,
		s.receiptPaper,
	)
}

func (s routes) handOver(ctx context.Context, in *handOverInput) (*api.Body[api.RecordView], error) {
	const op = "api.handOver"
	v, err := s.Services(op)
	if err != nil {
		return nil, err
	}
	receipt := desk.Creation{Kind: supply.Receipt, Fields: map[string]record.Value{supply.FieldDirection: record.Text(in.Body.Direction)}}
	if in.Body.ID != "" {
		if receipt.ID, err = api.ParseID(in.Body.ID); err != nil {
			return nil, err
		}
		if made, err := v.Store.View(receipt.ID); err != nil || made != nil {
			return api.Respond(v.RecordView(made), err)
		}
	}
	_, person, err := s.LoadRecord(ctx, op, in.Body.Person)
	if err != nil {
		return nil, err
	}
	devices, err := api.ParseIDs(in.Body.Devices)
	if err != nil {
		return nil, err
	}
	intents := make([]desk.Intent, 0, len(devices))
	names, handed := make([]string, 0, len(devices)), make([]record.Value, 0, len(devices))
	for _, id := range devices {
		row, here := v.Tables.Row(id)
		if !here || row.Kind != asset.Asset {
			return nil, fault.New(fault.NotFound, op, "One of these devices is not here. It may belong to a site that this one does not share.")
		}
		names = append(names, row.Title)
		intents = append(intents, desk.Intent{Record: id, Mutations: changingHands(v, in, person.ID)})
		handed = append(handed, record.Ref(id))
	}
	if err := v.EditAtomically(ctx, intents); err != nil {
		return nil, err
	}
	receipt.Elements = map[string][]record.Value{supply.FieldDevices: handed}
	receipt.Fields[trait.FieldTitle] = record.Text(strings.Join(names, ", "))
	receipt.Fields[supply.FieldPerson] = record.Ref(person.ID)
	if in.Body.Until != nil {
		receipt.Fields[supply.FieldBackOn] = v.DateValueFrom(*in.Body.Until)
	}
	made, err := v.Desk.Create(ctx, v.Actor, receipt)
	if err != nil {
		return nil, err
	}
	return api.Respond(v.RecordView(made), nil)
}

// changingHands gives what a device says once a person has it or has given it back.
func changingHands(v *api.Services, in *handOverInput, person record.ID) []record.Mutation {
	set := func(field string, value record.Value) record.Mutation {
		return record.Mutation{Op: record.OpSet, Field: field, Value: value}
	}
	status, user := asset.InStock, record.Value(nil)
	var until, by record.Value
	if in.Body.Direction == supply.Out {
		status, user = asset.InUse, record.Ref(person)
		if in.Body.Until != nil {
			until, by = v.DateValueFrom(*in.Body.Until), record.Ref(v.Actor.Person)
		}
	}
	changes := []record.Mutation{
		{Op: record.OpTransition, Field: asset.FieldStatus, Value: record.Text(status)},
		set(asset.FieldUser, user), set(asset.FieldLentUntil, until), set(asset.FieldLentBy, by),
	}
	if in.Body.Location != "" {
		changes = append(changes, set(asset.FieldLocation, record.Text(in.Body.Location)))
	}
	return changes
}

func (s routes) receiptPaper(ctx context.Context, in *api.PDFInput) (*huma.StreamResponse, error) {
	v, state, reader, p, err := s.BeginPDF(ctx, "api.receiptPaper", in)
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	if state.Kind != supply.Receipt {
		return nil, api.ProblemFrom(fault.New(fault.Invalid, "api.receiptPaper", "This record is no receipt."))
	}
	what, confirmed := "Handed out", "I have received these devices."
	if state.Shown(supply.FieldDirection).AsText() == supply.Back {
		what, confirmed = "Given back", "I have given back these devices."
	}
	person := v.Ref(state.Shown(supply.FieldPerson).AsRef()).TitleOrEmpty()
	p.Title(reader.Translate(what), person)
	facts := []pdf.Field{
		{Name: reader.Translate("Date"), Value: reader.Date(api.OriginTime(state.Created))}, {Name: reader.Translate("By"), Value: v.Ref(state.Created.Author).TitleOrEmpty()},
	}
	if until := state.Shown(supply.FieldBackOn).AsInstant(); until != 0 {
		facts = append(facts, pdf.Field{Name: reader.Translate("Back on"), Value: reader.StoredDate(until.Time())})
	}
	p.Fields(facts)
	table, err := handed(v, state, reader)
	if err != nil {
		return nil, api.ProblemFrom(err)
	}
	p.Table(table)
	p.Markdown(reader.Translate(confirmed), false)
	signed := slices.DeleteFunc(attachment.Of(state), func(f attachment.File) bool { return f.Signer == "" })
	for _, file := range signed {
		p.Signature(v.Picture(&file, file.Signer+", "+reader.DateTime(api.OriginTime(file.Origin)), reader))
	}
	if len(signed) == 0 {
		p.SignHere(person)
	}
	return api.DownloadPDF(reader.Translate(what)+" "+person, p)
}

// handed lists the devices of a receipt.
func handed(v *api.Services, receipt *record.State, reader api.Localizer) (pdf.Table, error) {
	table := pdf.Table{}
	for _, heading := range []string{"Name", "Model", "Asset tag", "Serial number"} {
		table.Headings = append(table.Headings, reader.Translate(heading))
	}
	for _, element := range receipt.Fields[supply.FieldDevices].Elements {
		device, err := v.Store.View(element.Value.AsRef())
		if err != nil {
			return table, err
		}
		if device == nil {
			continue
		}
		said := func(field string) string { return device.Shown(field).AsText() }
		model := strings.TrimSpace(said(asset.FieldManufacturer) + " " + said(asset.FieldModel))
		table.Rows = append(table.Rows, []string{said(asset.FieldName), model, said(asset.FieldTag), said(asset.FieldSerial)})
	}
	slices.SortFunc(table.Rows, func(a, b []string) int { return cmp.Compare(a[0], b[0]) })
	return table, nil
}
