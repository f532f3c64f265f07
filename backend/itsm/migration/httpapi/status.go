package httpapi

import (
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/migration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

func getStatus(ctx context.Context, r *site.ReadContext, in *web.ByID) (service.APIImportStatus, error) {
	state, err := service.FindImport(ctx, r, in.ID)
	if err != nil {
		return service.APIImportStatus{}, err
	}
	return service.StatusOf(r, state), nil
}

// APIImportDifferences is one page of the differences that a reconciliation found.
type APIImportDifferences struct {
	Differences []APIImportDifference `json:"differences"`
	Pages       int                   `json:"pages"`
}

// APIImportDifference is one difference between the tool and Holdfast.
type APIImportDifference struct {
	Number  string    `json:"number" doc:"in the tool; empty if it concerns no single ticket"`
	Record  *site.Ref `json:"record,omitempty"`
	Message i18n.Text `json:"message"`
}

type differencesInput struct {
	web.ByID
	Page int `query:"page" minimum:"1" default:"1"`
}

func listDifferences(ctx context.Context, r *site.ReadContext, in *differencesInput) (APIImportDifferences, error) {
	list := APIImportDifferences{Differences: []APIImportDifference{}}
	state, err := service.FindImport(ctx, r, in.ID)
	if err != nil {
		return list, err
	}
	count := service.Progress[migration.Run](r.Cache, state.ID, migration.RunJob).Reconciliation.Differences
	if list.Pages = (count + migration.DifferencesPerPage - 1) / migration.DifferencesPerPage; in.Page > list.Pages {
		return list, nil
	}
	for _, found := range service.Progress[[]migration.Difference](r.Cache, state.ID, migration.DifferencesJob(in.Page-1)) {
		list.Differences = append(list.Differences, APIImportDifference{found.Number, r.Ref(found.Record), found.Message.Text()})
	}
	return list, nil
}
