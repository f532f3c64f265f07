package connector

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/app/remote"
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
	directoryTime = time.Hour
	leaversShare  = 10 // more than one in so many people leaving at once is more likely a wrong filter
)

// OpenDirectory signs in to one with its own account.
func (c *Connector) OpenDirectory(ctx context.Context, directory *record.State) (*remote.Directory, error) {
	password, err := c.Secret(directory)
	if err != nil {
		return nil, err
	}
	return remote.OpenDirectory(ctx, directory, password)
}

func (j *job) readDirectory(ctx context.Context) error {
	for ctx.Err() == nil {
		if err := j.takePeople(ctx); err != nil {
			return err
		}
		pause(ctx, directoryTime)
	}
	return ctx.Err()
}

func (j *job) takePeople(ctx context.Context) error {
	directory, err := j.OpenDirectory(ctx, j.of)
	if err != nil {
		return err
	}
	defer directory.Close()
	entries, err := directory.People(j.Services.Now())
	shelf := j.desk.Shelf()
	here := shelf.All(identity.Person, nil)
	if err := cmp.Or(err, shelf.Err()); err != nil {
		return err
	}
	for _, entry := range entries {
		entry.Texts[identity.FieldSite] = shelf.SiteCalled(entry.Texts[identity.FieldSite])
	}
	run, updates, working := people.Compare(j.of.ID, entries, here)
	if !j.of.Shown(connection.FieldApplies).AsFlag() {
		return j.works(ctx, run)
	}
	if run.Leavers.Count > max(working/leaversShare, 1, int(j.of.Integer(connection.FieldLeavers))) {
		const tooMany = "More than a tenth would leave at once, so nothing was taken over. If that is right, raise the leavers allowed."
		return j.note(ctx, map[string]record.Value{
			connection.FieldTrouble: record.Text(tooMany), connection.FieldAnswer: nil, connection.FieldPosition: connection.Position(run),
		})
	}
	updates, spared, err := j.sparingLastAdministrator(updates)
	if err != nil {
		return err
	}
	for batch := range slices.Chunk(updates, limit.BatchEdits) {
		var all []desk.Creation
		for _, one := range batch {
			all = append(all, desk.Creation{ID: one.ID, Kind: identity.Person, Action: desk.ActionDirectory, Fields: one.Fields})
		}
		if err := j.keep(ctx, all...); err != nil {
			return err
		}
	}
	run.Applied = true
	if spared {
		const stays = "The last active administrator has left the directory but stays active. Make another person an administrator."
		return j.note(ctx, map[string]record.Value{
			connection.FieldTrouble: record.Text(stays), connection.FieldAnswer: nil, connection.FieldPosition: connection.Position(run),
		})
	}
	return j.works(ctx, run)
}

// sparingLastAdministrator leaves out the one deactivation that the leader would refuse again in every run.
func (j *job) sparingLastAdministrator(updates []people.Update) (rest []people.Update, spared bool, err error) {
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

// leaverTemplate is the key of the template for requests that is the checklist.
const leaverTemplate = "leaver"

// leavers begins checklists whenever people have changed.
type leavers struct {
	*Connector
	seen query.Edition
}

func (l *leavers) look(ctx context.Context) error {
	now := l.peopleRevision()
	if now == l.seen {
		return nil
	}
	checklist, err := l.Services.Templated(ticket.Request, leaverTemplate)
	if err != nil || len(checklist.Fields) == 0 {
		return err
	}
	checklist.Site = l.SiteFor(l.desk.AgreedShelf(), &record.State{})
	drafts, err := peopleservice.LeaverChecklists(l.desk, checklist, l.Services.Now())
	if err != nil {
		return err
	}
	l.seen = now
	return l.agree(ctx, drafts...)
}
