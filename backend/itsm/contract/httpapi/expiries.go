package httpapi

import (
	"cmp"
	"context"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/format/tabular"
	contractservice "holdfast/backend/itsm/contract/service"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type expiriesExportInput struct {
	contractservice.ExpiriesInput
	site.TableFile
}

// listExpiries returns the contracts, licences, certificates, domains and warranties that expire soon, with their cost.
func listExpiries(_ context.Context, r *site.ReadContext, in *contractservice.ExpiriesInput) (contractservice.ExpiryList, error) {
	return contractservice.FindExpiries(r.Services, in)
}

// exportExpiries returns the upcoming expiries as a table download.
func exportExpiries(_ context.Context, r *site.ReadContext, in *expiriesExportInput) (*huma.StreamResponse, error) {
	list, err := contractservice.FindExpiries(r.Services, &in.ExpiriesInput)
	if err != nil {
		return nil, err
	}
	overrides := site.ParseOverrides(in.Words)
	rows := make([][]tabular.Cell, len(list.Endings))
	for i := range list.Endings {
		expiry := &list.Endings[i]
		on, _ := sla.ParseDate(expiry.On) // FormatDate produced both dates, so they parse
		notice, _ := sla.ParseDate(expiry.NoticeUntil)
		owner := ""
		if expiry.Owner != nil {
			owner = expiry.Owner.Title
		}
		what := cmp.Or(expiry.Class, expiryLabels[expiry.What])
		rows[i] = []tabular.Cell{
			{
				Text: cmp.Or(overrides[what], what),
			}, {Text: expiry.Record.Number}, {Text: expiry.Record.Title}, site.DateCell(on), site.DateCell(notice), {Text: owner},
			site.MoneyCell(expiry.Cost), {Text: expiry.Currency},
		}
	}
	return web.DownloadTable(
		&in.TableFile, "ends-soon", []string{"Type", "Number", "Name", "End date", "Notice deadline", "Owner", "Cost", "Currency"}, rows,
		r.MissingSites(),
	), nil
}

var expiryLabels = map[string]string{"contract": "Contract", "licence": "Licence", "expiry": "Expiry", "warranty": "Warranty"}
