package service

import (
	"cmp"
	"context"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// CloseSampleMonth closes the sample organisation's month before last, and then records a late invoice for it. Last month thus has an
// adjustment and is ready to be closed.
func CloseSampleMonth(ctx context.Context, services *site.Services) ([]record.EditID, error) {
	r := services.NewReadContext()
	b := OpenBooks(r, r.Zone())
	month := finance.MonthOf(b.today()) - 2
	// The sample has no archived records and charges nothing by ticket count, so it need not wait for the metric cache.
	event, drafts, err := b.PrepareClose(month, nil, &metrics.Facts{})
	var largest finance.Entry
	for e := range b.Entries(month.Period()) {
		if e.Category == finance.Contracts && e.Cost > largest.Cost {
			largest = e
		}
	}
	title := r.Desk.Locale().Text(i18n.T("finance.sampleLateInvoice", "Fibre repair (late invoice)"))
	invoice, _, invoiceErr := r.Desk.CreationDraft(r.Actor, desk.Creation{Kind: finance.KindExpense, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(title), trait.FieldService: record.Ref(cmp.Or(largest.Item, &finance.Item{}).Service),
		finance.FieldAmount: record.Integer(46500), finance.FieldPaidOn: record.Instant(clock.At(month.Day(24).Stored(b.zone))),
	}})
	if err := cmp.Or(err, invoiceErr); err != nil {
		return nil, err
	}
	return saveEvent(ctx, r, event, "", append(drafts, invoice))
}
