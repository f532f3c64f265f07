package service

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/tabular"
	"holdfast/backend/site"
)

// CostTable is a part of the cost overview as a spreadsheet.
type CostTable struct {
	Headings []i18n.Text
	Rows     [][]tabular.Cell
}

var (
	serviceHeading  = i18n.T("finance.service", "Service")
	amountHeading   = i18n.T("finance.amount", "Amount")
	noServiceLabel  = i18n.T("finance.noService", "No service")
	notChargedLabel = i18n.T("finance.uncharged", "Not charged")
)

func ServiceCostTable(view CostOverview, localizer site.Localizer) CostTable {
	table := CostTable{Headings: []i18n.Text{serviceHeading}}
	for _, category := range view.Categories {
		table.Headings = append(table.Headings, CategoryLabels[category.Key])
	}
	table.Headings = append(table.Headings, i18n.T("finance.total", "Total"), i18n.T("finance.adjusted", "Of which adjustments"))
	for _, line := range view.Services {
		row := []tabular.Cell{nameCell(line.Service, localizer.Text(noServiceLabel))}
		for _, cents := range slices.Concat(line.Amounts, []int64{line.Total, line.Adjusted}) {
			row = append(row, site.MoneyCell(cents))
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}

func AdjustmentTable(view CostOverview, localizer site.Localizer) CostTable {
	table := CostTable{Headings: []i18n.Text{
		i18n.T("finance.source", "Source record"), serviceHeading, i18n.T("finance.category", "Category"),
		i18n.T("finance.corrects", "Corrects"), i18n.T("finance.bookedIn", "Booked in"), amountHeading,
	}}
	for _, line := range view.Adjustments {
		category, isCost := CategoryLabels[line.Category]
		if !isCost {
			category = i18n.T("finance.chargeReallocation", "Reallocation of charges")
		}
		source := nameCell(line.Source, localizer.Text(notChargedLabel))
		if line.Source != nil {
			source.Text = strings.TrimSpace(line.Source.Number + " " + source.Text)
		}
		table.Rows = append(table.Rows, []tabular.Cell{
			source, nameCell(line.Service, localizer.Text(noServiceLabel)), {Text: localizer.Text(category)}, {Text: line.Corrects},
			{Text: line.Month}, site.MoneyCell(line.Amount),
		})
	}
	return table
}

func ChargeTable(view CostOverview, localizer site.Localizer) CostTable {
	table := CostTable{Headings: []i18n.Text{i18n.T("finance.customer", "Customer"), amountHeading}}
	for _, line := range view.Charges {
		customer := nameCell(line.Customer, localizer.Text(notChargedLabel))
		table.Rows = append(table.Rows, []tabular.Cell{customer, site.MoneyCell(line.Amount)})
	}
	return table
}

// nameCell holds a record's title, or the text none if there is no record.
func nameCell(ref *site.Ref, none string) tabular.Cell {
	if ref == nil {
		return tabular.Cell{Text: none}
	}
	return tabular.Cell{Text: ref.Title}
}
