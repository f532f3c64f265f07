package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/ticket/visit"
)

// RetentionDryRun reports what a retention rule would erase now.
type RetentionDryRun struct {
	Before    time.Time           `json:"before" doc:"the cut-off: records closed, or people made inactive, before this time"`
	Total     int                 `json:"total"`
	Records   []api.RecordSummary `json:"records" doc:"the oldest 100, which one run processes"`
	Texts     int                 `json:"texts" doc:"the number of texts and files in those records"`
	MayRemove bool                `json:"mayRemove"`
	targets   []ErasureTarget
}

type retentionInput struct {
	api.ByID
	api.LocaleParams
	Body struct {
		Records []string `json:"records" doc:"the records from the dry run; nothing else is erased"`
	}
}

const maxRecordsPerRun = 100

// registerRetention adds the routes that preview and run a retention rule, which erases data permanently.
func (s routes) registerRetention(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/retention-rules/{id}/run", "retention-dry-run", "Preview what a retention rule would erase",
		api.WithReadContext(s.Server, api.Localized(dryRunRetention)),
	)
	api.Handle(
		router, http.MethodPost, "/retention-rules/{id}/run", "retention-run", "Apply a retention rule and erase the data permanently",
		api.WithReadContext(s.Server, api.Localized(runRetention)),
	)
}

// retentionStart returns when a record's retention period begins: when it was closed, when a person was deactivated, or when a visit or
// mail was created. It is zero for a record that is still in use.
func retentionStart(r *api.ReadContext, state *record.State) time.Time {
	switch {
	case r.Desk.PhaseOf(state) == string(workflow.Closed):
		return cmp.Or(state.Time(trait.FieldClosedAt), state.Time(trait.FieldResolvedAt), state.Origin(trait.FieldStatus).When().Time())
	case state.Kind == identity.Person && !identity.IsActive(state):
		return state.Origin(identity.FieldActive).When().Time()
	case state.Kind == visit.Visit || state.Kind == connection.KindMail:
		return state.Created.When().Time()
	}
	return time.Time{}
}

// dryRunRetention finds the records past a retention rule's period, and the content that one run would erase from the first
// maxRecordsPerRun of them. It changes nothing.
func dryRunRetention(
	ctx context.Context, r *api.ReadContext, in *api.LocalizedByID, localizer api.Localizer,
) (run RetentionDryRun, err error) {
	rule, err := r.Find(ctx, governance.KindRetention, in.ID)
	if err != nil {
		return run, err
	}
	months := rule.Integer(governance.FieldRetentionMonths)
	if months < 1 || months > 1200 {
		return run, fault.New(
			fault.Invalid, "api.dryRun", i18n.T("governance.invalidRetentionPeriod", "The retention period must be 1 to 1,200 months."),
		)
	}
	run.Before, run.Records = r.AsOf.In(localizer.Location).AddDate(0, -int(months), 0), []api.RecordSummary{}
	ids, err := queryAllIDs(ctx, r, rule.Text(governance.FieldRetainedKind), localizer)
	if err != nil {
		return run, err
	}
	due, err := findExpired(ctx, r, ids, run.Before)
	if err != nil {
		return run, err
	}
	run.Total = len(due)
	for _, expired := range due[:min(len(due), maxRecordsPerRun)] {
		run.Records = append(run.Records, r.RecordSummary(expired.id))
		run.targets = append(run.targets, expired.targets...)
	}
	run.Texts = len(run.targets)
	run.MayRemove, err = canErase(r)
	return run, err
}

// expiredRecord is a record past its retention period, with the content to erase.
type expiredRecord struct {
	id      record.ID
	targets []ErasureTarget
}

// findExpired returns the records among ids that went out of use before a time and have content to erase, in the order of ids.
func findExpired(ctx context.Context, r *api.ReadContext, ids []record.ID, before time.Time) ([]expiredRecord, error) {
	all, order := make([]expiredRecord, len(ids)), make(map[record.ID]int, len(ids))
	for i, id := range ids {
		order[id] = i
	}
	err := r.Store.EachView(ctx, func(state *record.State) error {
		if at, listed := order[state.ID]; listed && cmp.Or(retentionStart(r, state), before).Before(before) {
			all[at] = expiredRecord{state.ID, erasableContent(r, state)}
		}
		return nil
	})
	return slices.DeleteFunc(all, func(entry expiredRecord) bool { return len(entry.targets) == 0 }), err
}

// erasableContent returns the texts and files that people added to a record.
func erasableContent(r *api.ReadContext, state *record.State) (places []ErasureTarget) {
	kind, _ := r.Kinds.Kind(state.Kind)
	for _, p := range governance.Passages(kind, state) {
		if p.IsFreeText(kind.Name) && isErasable(kind.Name, &p) {
			places = append(places, ErasureTarget{Record: state.ID.String(), Field: p.Field.Name, Item: api.IDOrEmpty(p.Item)})
		}
	}
	return places
}

// runRetention permanently erases the texts and files of those among the first maxRecordsPerRun expired records that the request also
// names. If it erased anything, it logs the run as a note on the rule.
func runRetention(ctx context.Context, r *api.ReadContext, in *retentionInput, localizer api.Localizer) (ErasureResult, error) {
	run, err := dryRunRetention(ctx, r, &api.LocalizedByID{ByID: in.ByID}, localizer)
	if err != nil {
		return ErasureResult{}, err
	}
	confirmed := slices.DeleteFunc(run.targets, func(p ErasureTarget) bool { return !slices.Contains(in.Body.Records, p.Record) })
	reason := localizer.Text(i18n.T(
		"governance.retentionReason", "Retention rule: ended before {{.date}}", "date", localizer.Date(run.Before),
	))
	done, err := eraseAll(ctx, r, confirmed, reason)
	if done.Removed > 0 {
		err = cmp.Or(err, logRetentionRun(ctx, r, in.ID, confirmed[:done.Removed], localizer))
	}
	return done, err
}

// logRetentionRun adds a note to a rule that lists the records of a run, for auditors. It uses numbers or ids, because the titles were
// erased.
func logRetentionRun(ctx context.Context, r *api.ReadContext, rule string, removed []ErasureTarget, localizer api.Localizer) error {
	state, err := r.Find(ctx, governance.KindRetention, rule)
	if err != nil {
		return err
	}
	var numbers []string
	for _, target := range removed {
		entry, err := target.entry()
		if err != nil {
			return err
		}
		numbers = append(numbers, cmp.Or(r.RecordSummary(entry.record).Number, target.Record))
	}
	note := localizer.Text(i18n.T(
		"governance.retentionNote", "Texts and files erased permanently: {{.erased}}, from {{.records}}", "erased", len(removed), "records",
		strings.Join(slices.Compact(numbers), ", "),
	))
	_, err = r.Desk.AppendEntry(
		ctx, r.Actor, state, trait.FieldNotes, record.Named(map[string]record.Value{trait.ItemText: record.Text(note)}),
	)
	return err
}
