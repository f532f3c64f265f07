package service

import (
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
)

// receiptTable returns a table of the assets on a receipt, sorted by name. Assets that are not on this device are left out.
func receiptTable(v *site.Services, receipt *record.State, localizer site.Localizer) (pdf.Table, error) {
	table := pdf.Table{}
	for _, heading := range []i18n.Text{
		i18n.T("asset.name", "Name"), i18n.T("asset.model", "Model"), i18n.T("asset.tag", "Asset tag"),
		i18n.T("asset.serialNumber", "Serial number"),
	} {
		table.Headings = append(table.Headings, localizer.Text(heading))
	}
	for _, element := range receipt.Fields[supply.FieldDevices].Elements {
		device, err := v.Store.View(element.Value.AsRef())
		if err != nil {
			return table, err
		}
		if device == nil {
			continue
		}
		text := func(field string) string { return device.Shown(field).AsText() }
		model := strings.TrimSpace(text(asset.FieldManufacturer) + " " + text(asset.FieldModel))
		table.Rows = append(table.Rows, []string{text(asset.FieldName), model, text(asset.FieldTag), text(asset.FieldSerial)})
	}
	slices.SortFunc(table.Rows, func(a, b []string) int { return localizer.CompareNames(a[0], b[0]) })
	return table, nil
}

// PrintReceipt prints a receipt's assets and signatures, or a line to sign on if it has no signature. It returns the document's name.
func PrintReceipt(v *site.Services, p *pdf.Document, state *record.State, localizer site.Localizer) (string, error) {
	if state.Kind != supply.Receipt {
		return "", fault.New(
			fault.Invalid, "api.receiptPaper", i18n.T("asset.notAReceipt", "This record is not a receipt."),
		)
	}
	what, confirmed := i18n.T("asset.checkOutReceipt", "Check-out receipt"),
		i18n.T("asset.confirmCheckOut", "I have received these devices.")
	if state.Shown(supply.FieldDirection).AsText() == supply.Returned {
		what, confirmed = i18n.T("asset.checkInReceipt", "Check-in receipt"),
			i18n.T("asset.confirmCheckIn", "I have returned these devices.")
	}
	person := v.Ref(state.Shown(supply.FieldPerson).AsRef()).TitleOrEmpty()
	p.Title(localizer.Text(what), person)
	facts := []pdf.Field{
		{Name: localizer.Text(i18n.T("asset.date", "Date")), Value: localizer.Date(state.Created.When().Time())},
		{Name: localizer.Text(i18n.T("asset.issuedBy", "Issued by")), Value: v.Ref(state.Created.Author).TitleOrEmpty()},
	}
	if until := state.Shown(supply.FieldReturnBy).AsInstant(); until != 0 {
		facts = append(facts, pdf.Field{
			Name: localizer.Text(i18n.T("asset.returnBy", "Return by")), Value: localizer.StoredDate(until.Time()),
		})
	}
	p.Fields(facts)
	table, err := receiptTable(v, state, localizer)
	if err != nil {
		return "", err
	}
	p.Table(table)
	p.Markdown(localizer.Text(confirmed), false)
	signed := slices.DeleteFunc(attachment.Of(state), func(f attachment.File) bool { return f.Signer == "" })
	for _, file := range signed {
		p.Signature(print.For(v).Picture(&file, file.Signer+", "+localizer.DateTime(file.Origin.When().Time()), localizer))
	}
	if len(signed) == 0 {
		p.SignHere(person)
	}
	return localizer.Text(what) + " " + person, nil
}
