package connector

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/app/remote"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/people"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/itsm/ticket"
)

const (
	directorySyncInterval = time.Hour
	leaversDivisor        = 10 // if more than one in this many people leave at once, the filter is probably wrong
)

// OpenDirectory connects to a directory with its service account.
func (c *Connector) OpenDirectory(ctx context.Context, directory *record.State) (*remote.Directory, error) {
	password, err := c.Secret(directory)
	if err != nil {
		return nil, err
	}
	return remote.OpenDirectory(ctx, directory, password)
}

// runDirectorySync syncs the people at once and then every directorySyncInterval, until a sync fails or ctx ends.
func (j *job) runDirectorySync(ctx context.Context) error {
	for ctx.Err() == nil {
		if err := j.syncPeople(ctx); err != nil {
			return err
		}
		sleep(ctx, directorySyncInterval)
	}
	return ctx.Err()
}

// syncPeople compares the directory with the person records, applies the differences, and records the result on the connection. It applies
// nothing in preview mode or if too many people would leave, and it keeps the last active administrator active. The last two cases are
// recorded as the connection's error instead of being returned. The roles and teams of mapped groups follow the people.
func (j *job) syncPeople(ctx context.Context) error {
	directory, err := j.OpenDirectory(ctx, j.connection)
	if err != nil {
		return err
	}
	defer directory.Close()
	entries, err := directory.People(j.Services.Now())
	records := j.desk.Records()
	existing := records.Find(identity.Person, nil)
	if err := cmp.Or(err, records.Err()); err != nil {
		return err
	}
	for _, entry := range entries {
		entry.Texts[identity.FieldSite] = records.SiteNamed(entry.Texts[identity.FieldSite])
	}
	run, updates, activeCount := people.PlanSync(j.connection.ID, entries, existing)
	changes, err := j.planGroups(directory, records, existing, updates, &run)
	if err != nil {
		return err
	}
	if !j.connection.Shown(connection.FieldApplyUpdates).AsFlag() {
		return j.reportSuccess(ctx, run)
	}
	leaversMax := max(activeCount/leaversDivisor, 1, int(j.connection.Integer(connection.FieldMaxLeavers)))
	if run.Leavers.Count > leaversMax {
		return j.reportRun(ctx, run, connection.TooManyLeavers)
	}
	updates, keptAdministrator, err := j.withoutLastAdministrator(updates)
	if err != nil {
		return err
	}
	for batch := range slices.Chunk(updates, limit.BatchEdits) {
		var all []desk.Creation
		for _, update := range batch {
			all = append(all, desk.Creation{ID: update.ID, Kind: identity.Person, Action: desk.ActionDirectory, Fields: update.Fields})
		}
		if err := j.upsert(ctx, all...); err != nil {
			return err
		}
	}
	run.Applied = true
	trouble, err := j.applyGroups(ctx, changes, run.Groups != nil && run.Groups.Losing.Count > leaversMax)
	if err != nil {
		return err
	}
	if keptAdministrator {
		trouble = connection.LastAdministratorLeft
	}
	return j.reportRun(ctx, run, trouble)
}

// reportRun saves the summary of a sync on the connection, together with what kept it from being applied in full, if anything did.
func (j *job) reportRun(ctx context.Context, run people.DirectoryRun, trouble i18n.Text) error {
	if trouble.IsZero() {
		return j.reportSuccess(ctx, run)
	}
	return j.updateProgress(ctx, map[string]record.Value{
		connection.FieldError: record.Text(trouble.String()), connection.FieldLastResponse: nil,
		connection.FieldPosition: connection.EncodePosition(run),
	})
}

// withoutLastAdministrator removes from updates, in place, the deactivation of the last administrator, which the leader would refuse again
// in every run. keptAdministrator reports whether there was one.
func (j *job) withoutLastAdministrator(updates []people.Update) (rest []people.Update, keptAdministrator bool, err error) {
	for i, update := range updates {
		if !update.Fields[identity.FieldActive].Equal(record.Flag(false)) {
			continue
		}
		if last, err := j.desk.Permissions().IsLastAdministrator(update.ID); last || err != nil {
			return slices.Delete(updates, i, i+1), last, err
		}
	}
	return updates, false, nil
}

// leaverTemplate is the key of the request template for the offboarding checklist.
const leaverTemplate = "leaver"

// offboarding creates the checklists for leavers whenever person records have changed.
type offboarding struct {
	*Connector
	seen query.Version
}

// createChecklists commits an offboarding request from the "leaver" template for each leaver who needs one. It does nothing if no
// person has changed since the last run or there is no such template.
func (o *offboarding) createChecklists(ctx context.Context) error {
	now := o.peopleRevision()
	if now == o.seen {
		return nil
	}
	checklist, err := o.Services.CreationFromTemplate(ticket.Request, leaverTemplate)
	if err != nil || len(checklist.Fields) == 0 {
		return err
	}
	checklist.Site = o.SiteFor(o.desk.CommittedRecords(), &record.State{})
	drafts, err := peopleservice.LeaverChecklists(o.desk, checklist, o.Services.Now())
	if err != nil {
		return err
	}
	o.seen = now
	return o.commit(ctx, drafts...)
}
