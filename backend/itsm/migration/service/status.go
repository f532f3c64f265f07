package service

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/site"
)

// APIImportStatus is the state of an import, as last reported by the leader.
type APIImportStatus struct {
	Tool           string                          `json:"tool" doc:"the product's name"`
	State          string                          `json:"state" enum:"none,waiting,importing,reconciling,following,unlocking,done,stopped,failed" doc:"waiting means that no leader has started it yet"`
	HasSecret      bool                            `json:"hasSecret"`
	NeedsReaders   bool                            `json:"needsReaders" doc:"run and cut_over need an answer to who may read the tickets"`
	HasCopies      bool                            `json:"hasCopies" doc:"there are read-only copies that can be cut over"`
	Offline        bool                            `json:"offline" doc:"this device has no working leader, so the other fields may be out of date"`
	Progress       migration.ImportProgress        `json:"progress"`
	PhaseStarted   time.Time                       `json:"phaseStarted,omitzero"`
	Error          i18n.Text                       `json:"error,omitzero"`
	ThrottledUntil time.Time                       `json:"throttledUntil,omitzero" doc:"the end of a pause that the tool has asked for"`
	CurrentAsOf    time.Time                       `json:"currentAsOf,omitzero" doc:"the start of the last complete run"`
	NextRun        time.Time                       `json:"nextRun,omitzero" doc:"the next scheduled update, or the next attempt after an error"`
	Preview        APIImportPreview                `json:"preview"`
	Reconciliation *migration.ImportReconciliation `json:"reconciliation,omitempty"`
}

// APIImportPreview is the latest connection test.
type APIImportPreview struct {
	State  string                  `json:"state" enum:"none,waiting,passed,failed"`
	Error  i18n.Text               `json:"error,omitzero"`
	Sample *migration.ImportSample `json:"sample,omitempty"`
}

// statusOf combines an import's last request with the leader's checkpoint.
func statusOf(r *site.ReadContext, state *record.State) APIImportStatus {
	settings := migration.SettingsOf(state)
	request := Progress[migration.Request](r.Cache, state.ID, migration.RequestJob)
	run := Progress[migration.Run](r.Cache, state.ID, migration.RunJob)
	status := APIImportStatus{
		Tool: migration.ToolName(settings.Tool), HasSecret: r.Cache.Get(connection.SecretID(state.ID)) != nil, HasCopies: run.HasCopies,
		Offline: r.Sync.Status().Outage != nil, Progress: run.Progress, CurrentAsOf: run.CurrentAsOf, Preview: previewOf(r, &settings),
		NeedsReaders: lacksReaders(state, request),
	}
	switch {
	case request.ID == "":
		status.State = "none"
	case request.Action == migration.ActionStop || state.Archived:
		status.State = "stopped"
	case request.ID != run.Request:
		status.State = "waiting"
	case run.Error != migration.Message{}:
		status.State, status.Error, status.NextRun = "failed", run.Error.Text(), run.RetryAt
	default:
		status.State, status.PhaseStarted, status.NextRun = run.Phase, run.PhaseStarted, run.NextAt(&settings)
		if run.ThrottledUntil.After(r.AsOf) {
			status.ThrottledUntil = run.ThrottledUntil
		}
	}
	if !run.Reconciliation.At.IsZero() {
		status.Reconciliation = &run.Reconciliation
	}
	return status
}

// previewOf returns the latest connection test, unless it was made for other settings.
func previewOf(r *site.ReadContext, settings *migration.Settings) APIImportPreview {
	request := Progress[migration.Request](r.Cache, settings.ID, migration.PreviewRequestJob)
	preview := Progress[migration.Preview](r.Cache, settings.ID, migration.PreviewJob)
	switch {
	case request.ID != preview.Request:
		return APIImportPreview{State: "waiting"}
	case preview.Scope != settings.Scope():
		return APIImportPreview{State: "none"}
	case preview.Error != migration.Message{}:
		return APIImportPreview{State: "failed", Error: preview.Error.Text()}
	}
	return APIImportPreview{State: "passed", Sample: &preview.Sample}
}

func GetStatus(ctx context.Context, r *site.ReadContext, id string) (APIImportStatus, error) {
	state, err := findImport(ctx, r, id)
	if err != nil {
		return APIImportStatus{}, err
	}
	return statusOf(r, state), nil
}

// APIImportDifference is one difference between the tool and Holdfast.
type APIImportDifference struct {
	Number  string    `json:"number" doc:"in the tool; empty if it concerns no single ticket"`
	Record  *site.Ref `json:"record,omitempty"`
	Message i18n.Text `json:"message"`
}

// APIImportDifferences is one page of the differences that a reconciliation found.
type APIImportDifferences struct {
	Differences []APIImportDifference `json:"differences"`
	Pages       int                   `json:"pages"`
}

func ListDifferences(ctx context.Context, r *site.ReadContext, id string, page int) (APIImportDifferences, error) {
	list := APIImportDifferences{Differences: []APIImportDifference{}}
	state, err := findImport(ctx, r, id)
	if err != nil {
		return list, err
	}
	count := Progress[migration.Run](r.Cache, state.ID, migration.RunJob).Reconciliation.Differences
	if list.Pages = (count + migration.DifferencesPerPage - 1) / migration.DifferencesPerPage; page > list.Pages {
		return list, nil
	}
	for _, found := range Progress[[]migration.Difference](r.Cache, state.ID, migration.DifferencesJob(page-1)) {
		list.Differences = append(list.Differences, APIImportDifference{found.Number, r.Ref(found.Record), found.Message.Text()})
	}
	return list, nil
}
