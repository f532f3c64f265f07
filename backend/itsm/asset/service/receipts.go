package service

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/site"
)

// ReceiptTable returns a table of the assets on a receipt, sorted by name. Assets that are not on this device are left out.
func ReceiptTable(v *site.Services, receipt *record.State, localizer site.Localizer) (pdf.Table, error) {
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
	slices.SortFunc(table.Rows, func(a, b []string) int { return cmp.Compare(a[0], b[0]) })
	return table, nil
}
