package directorysync

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/core/wakeup"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/itsm/people"
	"holdfast/backend/remote"
)

const (
	directorySyncInterval = time.Hour
	deviceRetryInterval   = 15 * time.Minute
	leaversDivisor        = 10 // if more than one in this many people leave at once, the filter is probably wrong
)

// runDirectorySync syncs the directory at once and then every directorySyncInterval, until a sync fails or ctx ends.
func (j *job) runDirectorySync(ctx context.Context) error {
	for ctx.Err() == nil {
		retryAfter, err := j.syncDirectory(ctx)
		if err != nil {
			return err
		}
		wakeup.Sleep(ctx, cmp.Or(retryAfter, directorySyncInterval))
	}
	return ctx.Err()
}

// syncDirectory syncs the people and then the managed devices, and records the result on the connection. A failure with the devices is
// recorded beside the people's result instead of being returned; retryAfter then says when to try again.
func (j *job) syncDirectory(ctx context.Context) (retryAfter time.Duration, err error) {
	source, err := j.openSource(ctx)
	if err != nil {
		return 0, err
	}
	defer source.Close()
	listing, err := source.Read(ctx, people.DecodeGroupMappings(j.Connection.Shown(directory.FieldGroupMappings)).Groups())
	if err != nil {
		return 0, err
	}
	run, trouble, err := j.syncPeople(ctx, listing)
	if err != nil {
		return 0, err
	}
	if devices, managesDevices := source.(deviceSource); managesDevices && directory.ImportsDevices(j.Connection) {
		run.Devices, err = j.syncDevices(ctx, devices, run.Applied)
	}
	switch {
	case ctx.Err() != nil:
		return 0, ctx.Err()
	case !trouble.IsZero():
		return 0, j.reportIncompleteRun(ctx, run, trouble.String(), nil)
	case err != nil:
		return cmp.Or(remote.Backoff(err), deviceRetryInterval), j.reportIncompleteRun(ctx, run, fault.SentenceOf(err), errors.Unwrap(err))
	case run.Held != nil:
		return 0, j.reportIncompleteRun(ctx, run, connection.ChangesHeld.String(), nil)
	}
	return 0, j.ReportSuccess(ctx, run)
}

// syncPeople compares a directory's accounts with the person records, and applies the differences. It applies nothing in a dry run or if
// too many people would leave, and it keeps the last active administrator active; trouble reports the last two cases. The roles and teams
// of mapped groups follow the people.
func (j *job) syncPeople(ctx context.Context, listing people.Listing) (run people.DirectoryRun, trouble i18n.Text, err error) {
	j.syncingPeople.Lock()
	defer j.syncingPeople.Unlock()
	records := j.Desk.Records()
	existing := j.existingPeople(records)
	for _, entry := range listing.Entries {
		entry.Texts[identity.FieldSite] = cmp.Or(records.SiteNamed(entry.Texts[identity.FieldSite]), records.SiteNamed(entry.Office))
	}
	limits := directoryLimits{accessservice.AuthorityOf(records, j.Connection), records}
	j.responsible = limits.Responsible()
	grants := people.DecodeGroupMappings(j.Connection.Shown(directory.FieldGroupMappings)).GrantsByEntry(listing.Members)
	run, updates, activeCount := people.PlanSync(j.Connection.ID, listing.Entries, existing, people.Limits{
		HeldFields: limits.heldFields,
		MayLink: func(account people.Entry, person *record.State) bool {
			return accessservice.MayLinkAccount(records, account, grants[account.ID], person)
		},
	})
	run.Excluded = listing.Excluded
	changes, err := j.planGroups(listing, limits, existing, updates, &run)
	if err != nil || !j.Connection.Shown(directory.FieldApplyUpdates).AsFlag() {
		return run, trouble, err
	}
	leaversMax := max(activeCount/leaversDivisor, 1, int(j.Connection.Integer(directory.FieldMaxLeavers)))
	if run.Leavers.Count > leaversMax {
		return run, connection.TooManyLeavers, nil
	}
	updates, keptAdministrator, err := j.withoutLastAdministrator(updates)
	if err != nil {
		return run, trouble, err
	}
	if err := j.commitPeople(ctx, updates); err != nil {
		return run, trouble, err
	}
	run.Applied = true
	trouble, err = j.applyGroups(ctx, changes, run.Groups != nil && run.Groups.Losing.Count > leaversMax)
	if keptAdministrator {
		trouble = connection.LastAdministratorLeft
	}
	return run, trouble, err
}

// commitPeople commits updates on behalf of the responsible person. That person's own comes last, because it may deactivate them.
func (j *job) commitPeople(ctx context.Context, updates []people.Update) error {
	if at := slices.IndexFunc(updates, func(update people.Update) bool { return update.ID == j.responsible }); at >= 0 {
		updates = slices.Concat(updates[:at], updates[at+1:], updates[at:at+1])
	}
	for batch := range slices.Chunk(updates, limit.BatchEdits) {
		var all []record.Draft
		for _, update := range batch {
			drafts, err := j.Desk.UpsertDrafts(desk.Creation{
				ID: update.ID, Kind: identity.Person, Action: desk.ActionDirectory, Fields: update.Fields,
			})
			if err != nil {
				return err
			}
			for _, draft := range drafts {
				draft.OnBehalfOf = j.responsible
				all = append(all, draft)
			}
		}
		if err := j.Commit(ctx, all...); err != nil {
			return err
		}
	}
	return nil
}

// existingPeople returns all people. If the directory takes over from archived ones, their active people are returned without a link.
func (j *job) existingPeople(records *desk.RecordCache) []*record.State {
	existing := records.Find(identity.Person, nil)
	if !j.Connection.Shown(directory.FieldTakeOver).AsFlag() {
		return existing
	}
	for i, person := range existing {
		if former := records.Get(people.DirectoryOf(person)); former != nil && former.Archived && identity.IsActive(person) {
			existing[i] = people.Unlinked(person)
		}
	}
	return existing
}

// reportIncompleteRun saves the summary of a sync on the connection, together with what kept it from being applied in full, and the
// server's response if there is one.
func (j *job) reportIncompleteRun(ctx context.Context, run people.DirectoryRun, trouble string, response error) error {
	return j.UpdateProgress(ctx, map[string]record.Value{
		connection.FieldError: record.Text(trouble), connection.FieldLastResponse: j.SanitiseResponse(response),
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
		if last, err := j.Desk.IsLastAdministrator(update.ID); last || err != nil {
			return slices.Delete(updates, i, i+1), last, err
		}
	}
	return updates, false, nil
}
