package service

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/stocktake"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// registrationFields are what a person who stands before an asset can tell about it, in form order.
var registrationFields = []string{
	asset.FieldName, asset.FieldClass, asset.FieldLocation, asset.FieldSerial, asset.FieldManufacturer, asset.FieldModel, asset.FieldUser,
}

// fallbackClass is preselected if the organisation has it, so that a name is enough to register an asset.
const fallbackClass = "other"

// registrationForm returns the inputs for a new asset: registrationFields, custom fields and required ones. The label supplies the tag.
func registrationForm(v *site.Services, kind *record.Kind) (fields []site.FormField) {
	var required []string
	if machine, ok := v.Desk.Workflow(kind.Name); ok {
		required = machine.Required("", machine.Initial())
	}
	names := slices.Clone(registrationFields)
	for _, definition := range kind.Fields {
		isAsked := strings.HasPrefix(definition.Name, record.CustomFieldPrefix) || slices.Contains(required, definition.Name)
		if isAsked && definition.Name != asset.FieldTag && !slices.Contains(names, definition.Name) {
			names = append(names, definition.Name)
		}
	}
	for _, name := range names {
		definition, _ := kind.Field(name)
		field := v.FormField(kind.Name, definition, definition.Required || slices.Contains(required, name))
		if name == asset.FieldClass && slices.ContainsFunc(field.Choices, func(c site.Choice) bool { return c.Key == fallbackClass }) {
			field.Default = fallbackClass
		}
		fields = append(fields, field)
	}
	return fields
}

// PhoneRegistrationInput is the input of the action "register-asset".
type PhoneRegistrationInput struct {
	phone.PhoneCreationInput
	Code string `json:"code" doc:"the label, as scanned or typed; it becomes the asset tag"`
}

// RegisterAssetFromPhone creates an asset with the code as its tag. If an asset has the code by now, the input is added to that one.
func RegisterAssetFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneRegistrationInput) error {
	const op = "api.registerAssetFromPhone"
	code := stocktake.CleanCode(in.Code)
	if code == "" || len([]rune(code)) > stocktake.MaxCodeLength {
		return fault.New(fault.Invalid, op, InvalidScanMessage)
	}
	kind, _ := v.Kinds.Kind(asset.Asset)
	var offered []string // an earlier workflow may have required any field that a person can enter
	for _, field := range kind.Fields {
		if !field.Hidden && field.Rule != record.RuleState && !v.IsReadOnly(kind.Name, field) {
			offered = append(offered, field.Name)
		}
	}
	v, c, err := phone.ParseCreation(v, action, asset.Asset, offered, &in.PhoneCreationInput)
	if err != nil {
		return err
	}
	found := findAssetByCode(v, code)
	if found == (record.ID{}) {
		c.Fields[asset.FieldTag] = record.Text(code)
		return phone.Create(ctx, v, c, in.Photos)
	}
	existing, err := v.Desk.Find(op, found)
	if err != nil {
		return err
	}
	if isSaved, err := phone.Redirect(ctx, v, action, existing); isSaved || err != nil {
		return err
	}
	return addRepeatedRegistration(ctx, v, existing, c, in.Photos)
}

// addRepeatedRegistration attaches the photos to an asset, and lists the values that differ in a note. Its author had not seen the asset's
// own values, so they stay.
func addRepeatedRegistration(
	ctx context.Context, v *site.Services, existing *record.State, c desk.Creation, photos []phone.PhonePhoto,
) error {
	kind, _ := v.Kinds.Kind(asset.Asset)
	lines := []string{v.Desk.Locale().Text(i18n.T(
		"asset.registeredAgain", "The label was registered again on a phone. The asset's values were not changed.",
	))}
	for _, field := range kind.Fields {
		if value := c.Fields[field.Name]; len(value) > 0 && !value.Equal(existing.Shown(field.Name)) {
			lines = append(lines, v.Desk.Locale().Text(site.DescribeValue(v, kind.Name, field, value)))
		}
	}
	if len(lines) == 1 && len(photos) == 0 {
		return nil
	}
	note, err := v.Desk.NewEntry(existing, trait.FieldNotes, markdown.Escape(strings.Join(lines, "\n")))
	if err != nil {
		return err
	}
	intent := desk.Intent{Record: existing.ID, Action: "note", Mutations: []record.Mutation{note}}
	if _, err := v.Desk.EditDrafts(v.Actor, intent); err != nil { // before the photos are asked for
		return err
	}
	files, err := phone.UploadsOf(v).ReceivePhotos(ctx, photos)
	if err != nil {
		return err
	}
	for _, file := range files {
		intent.Mutations = append(intent.Mutations, record.Mutation{Op: record.OpAppend, Field: attachment.Field, Value: file})
	}
	intent.Blobs = attachment.Blobs(intent.Mutations)
	_, err = v.Desk.Edit(ctx, v.Actor, intent)
	return err
}
