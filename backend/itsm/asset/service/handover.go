package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/site"
)

// Handover is the check-out of assets to a person, or their check-in.
type Handover struct {
	Receipt   record.ID // optional: the id of the new receipt
	Direction string    // supply.Issued or supply.Returned
	Person    record.ID
	Assets    []record.ID
	Until     record.Value // the last day of a loan, or empty
	Location  string       // empty leaves the assets where they are
	Signature record.Value // an entry for the receipt's attachments, or empty
}

// Drafts returns the business action that updates the assets and creates the receipt, and the receipt's id. It fails with the first
// refusal of any of them.
func (h Handover) Drafts(d *desk.Desk, actor desk.Actor) (drafts []record.Draft, id record.ID, err error) {
	const op = "api.handOver"
	receipt := desk.Creation{ID: h.Receipt, Kind: supply.Receipt, Elements: map[string][]record.Value{}, Fields: map[string]record.Value{
		trait.FieldTitle: receiptTitle(d.Records(), h.Assets), supply.FieldDirection: record.Text(h.Direction),
		supply.FieldPerson: record.Ref(h.Person), supply.FieldReturnBy: h.Until,
	}}
	if len(h.Signature) > 0 {
		receipt.Items = map[string][]record.Value{attachment.Field: {h.Signature}}
	}
	for i, handed := range h.Assets {
		if slices.Contains(h.Assets[:i], handed) {
			continue
		}
		receipt.Elements[supply.FieldDevices] = append(receipt.Elements[supply.FieldDevices], record.Ref(handed))
		updates, err := h.assetDrafts(d, actor, handed)
		if err != nil {
			return nil, id, err
		}
		drafts = append(drafts, updates...)
	}
	if len(drafts) > 0 && d.SyncsSite(drafts[0].Space.Site()) {
		receipt.Site = drafts[0].Space.Site() // where the people who look after the asset find it
	}
	creation, id, err := d.CreationDraft(actor, receipt)
	if creation.Blobs = attachment.Blobs(creation.Mutations); err == nil {
		err = d.CheckLocally(op, creation)
	}
	return desk.AsOneAction(append(drafts, creation)), id, err
}

// assetDrafts returns the drafts that record one asset as handed out or returned, or none if it already is.
func (h Handover) assetDrafts(d *desk.Desk, actor desk.Actor, id record.ID) ([]record.Draft, error) {
	state, err := d.Find("api.handOver", id)
	if err != nil {
		return nil, err
	}
	state = lineage.Current(d.Views(), state, lineage.Move|lineage.RecordMerge)
	status := asset.InStock
	var user, until, lender record.Value
	if h.Direction == supply.Issued {
		if status, user, until = asset.InUse, record.Ref(h.Person), h.Until; len(until) > 0 {
			lender = record.Ref(actor.Person)
		}
	}
	mutations := []record.Mutation{
		{Op: record.OpTransition, Field: asset.FieldStatus, Value: record.Text(status)}, state.SetMutation(asset.FieldUser, user),
		state.SetMutation(asset.FieldLentUntil, until), state.SetMutation(asset.FieldLentBy, lender),
	}
	if h.Location != "" {
		mutations = append(mutations, state.SetMutation(asset.FieldLocation, record.Text(h.Location)))
	}
	if mutations, err = desk.EffectiveMutations(d, state, "", mutations); len(mutations) == 0 {
		return nil, err
	}
	// The holder and the end of the loan are stated even if they stay, so that the leader can tell this check-out from another one.
	for _, decided := range []record.Pair{{Field: asset.FieldUser, Value: user}, {Field: asset.FieldLentUntil, Value: until}} {
		if !slices.ContainsFunc(mutations, func(m record.Mutation) bool { return m.Field == decided.Field }) {
			mutations = append(mutations, state.SetMutation(decided.Field, decided.Value))
		}
	}
	return d.EditDrafts(actor, desk.Intent{Record: state.ID, Mutations: mutations})
}

// repeatHandover returns the drafts for the handover of a parked edit. The values of its first asset count, because people correct those.
func repeatHandover(d *desk.Desk, actor desk.Actor, id record.ID, mutations []record.Mutation) ([]record.Draft, error) {
	records, corrected := d.Records(), uuid.NewSHA1(id, []byte("corrected"))
	if records.Get(id) != nil || records.Get(corrected) != nil || records.Err() != nil {
		return nil, records.Err()
	}
	receipt := record.Fold(id, nil, []*record.Edit{{Payload: record.Payload{Mutations: mutations}}})
	first := desk.ValuesSetBy(mutations)[mutations[0].Record]
	h := Handover{
		Receipt: id, Direction: receipt.Text(supply.FieldDirection),
		Person: cmp.Or(first[asset.FieldUser].AsRef(), receipt.Ref(supply.FieldPerson)), Assets: receipt.Refs(supply.FieldDevices),
		Until: first[asset.FieldLentUntil], Location: first[asset.FieldLocation].AsText(),
	}
	if h.Person != receipt.Ref(supply.FieldPerson) || h.Direction == supply.Issued && !h.Until.Equal(receipt.Shown(supply.FieldReturnBy)) {
		h.Receipt = corrected // a signature that waits for the original receipt covers only what that said
	}
	drafts, _, err := h.Drafts(d, actor)
	if err != nil || h.Receipt == id {
		return drafts, err
	}
	for _, draft := range drafts {
		dismissals, err := offline.AbandonDrafts(d, actor, draft.Space, id)
		if err != nil || len(dismissals) > 0 {
			return append(drafts, dismissals...), err
		}
	}
	return drafts, nil
}

// keepSignedReceipt restores the archived receipt of a repeated handover once it gets a signature, which is evidence of its own.
func keepSignedReceipt(c *desk.EffectContext) []record.Mutation {
	isRepetition := func(archiving record.Held) bool {
		return archiving.Edit == c.State.Created.Edit && c.State.Created.On == 0
	}
	if c.State.Kind != supply.Receipt || c.Edit.Creates(c.State.ID) || len(attachment.Of(c.State)) == 0 ||
		!slices.ContainsFunc(c.State.Fields[record.FieldArchived].Values, isRepetition) {
		return nil
	}
	return []record.Mutation{{Op: record.OpRestore, Record: c.State.ID, Seen: c.State.SeenAll()}}
}

type HandOverInput struct {
	Body struct {
		ID        string     `json:"id,omitempty" doc:"the receipt's id, generated by the client so that a retry does not create a duplicate"`
		Direction string     `json:"direction" enum:"out,back"`
		Person    string     `json:"person" format:"uuid" doc:"the person who receives or returns the assets"`
		Devices   []string   `json:"devices" minItems:"1" maxItems:"200" doc:"ids of assets"`
		Until     *time.Time `json:"until,omitempty" doc:"for out: the end of a loan; omit it for a permanent assignment"`
		Location  string     `json:"location,omitempty" doc:"the new location of the assets; unchanged if omitted"`
	}
}

// HandOver marks assets as issued to a person or as returned, and returns the receipt that it creates with them. If a receipt with
// the given id exists, it returns that and changes nothing. It fails with fault.NotFound, before any change, if one of the assets is not
// available on this device.
func HandOver(ctx context.Context, r *site.ReadContext, in *HandOverInput) (none site.RecordView, err error) {
	const op = "api.handOver"
	handover := Handover{Direction: in.Body.Direction, Location: in.Body.Location}
	if in.Body.ID != "" {
		if handover.Receipt, err = site.ParseID(in.Body.ID); err != nil {
			return none, err
		}
		if created, err := r.Store.View(handover.Receipt); err != nil || created != nil {
			return r.RecordResponse(created, err)
		}
	}
	person, err := r.FindAny(ctx, in.Body.Person)
	if err != nil {
		return none, err
	}
	devices, err := site.ParseIDs(in.Body.Devices)
	if err != nil {
		return none, err
	}
	for _, id := range devices {
		row, here := r.Tables.Row(id)
		if !here || row.Kind != asset.Asset {
			return none, fault.New(
				fault.NotFound, op,
				i18n.T("asset.someNotFound", "One of these assets was not found. It may belong to a site that this device does not sync."),
			)
		}
	}
	handover.Person, handover.Assets = person.ID, devices
	if in.Body.Until != nil {
		handover.Until = r.DateValueFrom(*in.Body.Until)
	}
	drafts, id, err := handover.Drafts(r.Desk, r.Actor)
	if err != nil {
		return none, err
	}
	if _, err := r.Desk.Store().Append(ctx, drafts...); err != nil {
		return none, err
	}
	return r.RecordResponse(r.Desk.Find(op, id))
}
