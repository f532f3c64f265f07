package desk

import (
	"context"
	"strconv"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// Repository is the kind of the one record that holds the branch table of the configuration repository.
const Repository = "repository"

// Names of the repository record's fields.
const (
	FieldMain  = "main"  // the published commit, in hexadecimal
	FieldPacks = "packs" // each publication's git objects
	// FieldConfirmations lists the keys of the automated writers that administrators have confirmed.
	FieldConfirmations = "confirmations"
)

// Names in the map of an item of FieldPacks.
const (
	ItemCommit = "commit"
	ItemPack   = "pack"
)

// RepositoryID is the id of that record, the same in every cluster.
var RepositoryID = uuid.NewSHA1(uuid.NameSpaceURL, []byte("holdfast:repository:configuration"))

// repositoryKinds defines the kind of record that holds the published commit of the configuration and the git objects of each
// publication.
func repositoryKinds() []record.Kind {
	return []record.Kind{{
		Name: Repository, Label: "Configuration", Shared: true, Title: "title",
		Fields: []record.Definition{
			{Name: "title", Label: "Name", Rule: record.RuleRegister, Type: record.TypeText},
			{Name: FieldMain, Label: "Published version", Rule: record.RuleRegister, Type: record.TypeText, Claimable: true},
			{Name: FieldPacks, Label: "Publications", Rule: record.RuleList, Type: record.TypeEntry},
			{Name: FieldConfirmations, Label: "Confirmed automation", Rule: record.RuleList, Type: record.TypeEntry, Hidden: true},
		},
	}}
}

// VolumePublications is how many publications one record, a volume, holds. Splitting them keeps a new publication from rewriting all
// earlier ones.
const VolumePublications = 64

// volumeID returns the id of the n-th volume, a record that holds up to VolumePublications publications of the configuration. The id is
// the same in every cluster. Volume 0 is the repository record, which also names the published commit.
func volumeID(number int) record.ID {
	if number == 0 {
		return RepositoryID
	}
	return uuid.NewSHA1(RepositoryID, []byte(strconv.Itoa(number)))
}

// EachVolume calls do with each committed record that holds publications of the configuration, oldest first, and stops at the first
// error.
func EachVolume(r record.Reader, do func(*record.State) error) error {
	for number := 0; ; number++ {
		state, err := r.Committed(volumeID(number))
		if err != nil || state == nil {
			return err
		}
		if err := do(state); err != nil {
			return err
		}
	}
}

// nextVolume returns the id of the record that takes the next publication of the configuration, as this device sees it, and whether
// that record must be created because the earlier ones are full.
func (d *Desk) nextVolume() (id record.ID, isNew bool, err error) {
	for number := 0; ; number++ {
		id = volumeID(number)
		state, err := d.store.View(id)
		if err != nil || state == nil {
			return id, number > 0, err
		}
		if len(state.Fields[FieldPacks].Items) < VolumePublications {
			return id, false, nil
		}
	}
}

// Publish saves the edit that moves the published branch from one commit ("" before the first publication) to another. It takes effect
// only if the leader accepts it. pack holds the git objects that other replicas lack.
func (d *Desk) Publish(ctx context.Context, actor Actor, from, to string, pack []byte) (record.EditID, error) {
	return d.publish(ctx, actor.Person, ActionPublish, from, to, pack)
}

// ActionMigrate is the action of the system's own publications, which move files of the configuration.
const ActionMigrate = "migrate"

// PublishMigration is Publish for the system. If another publication comes first, the edit has no effect and is not parked.
func (d *Desk) PublishMigration(ctx context.Context, from, to string, pack []byte) error {
	_, err := d.publish(ctx, record.ID{}, ActionMigrate, from, to, pack)
	return err
}

func (d *Desk) publish(ctx context.Context, author record.ID, action, from, to string, pack []byte) (record.EditID, error) {
	const op = "desk.Publish"
	if len(pack) > limit.EditBytesMax/2 {
		return record.EditID{}, fault.New(
			fault.Invalid,
			op,
			i18n.T(
				"desk.publicationTooLarge", "The publication is larger than {{.size}} KiB. Publish large runbooks one by one.", "size",
				limit.EditBytesMax>>11,
			),
		)
	}
	item, err := d.NewID()
	if err != nil {
		return record.EditID{}, err
	}
	volume, isNew, err := d.nextVolume()
	if err != nil {
		return record.EditID{}, err
	}
	// The claim comes first, so that the loser of a race is told about it, and not that the volume already exists.
	draft := record.Draft{Space: record.Organisation, Author: author, Action: action, Mutations: []record.Mutation{
		{Op: record.OpClaim, Record: RepositoryID, Field: FieldMain, Value: record.Text(to), Base: record.Text(from)},
	}}
	if isNew {
		draft.Mutations = append(draft.Mutations, record.Mutation{Op: record.OpCreate, Record: volume, Kind: Repository})
	}
	draft.Mutations = append(
		draft.Mutations,
		record.Mutation{Op: record.OpAppend, Record: volume, Field: FieldPacks, Item: item, Value: record.Named(map[string]record.Value{
			ItemCommit: record.Text(to), ItemPack: record.Bytes(pack),
		})},
	)
	if err := d.CheckLocally(op, draft); err != nil {
		return record.EditID{}, err
	}
	ids, err := d.store.Append(ctx, draft)
	if err != nil {
		return record.EditID{}, err
	}
	return ids[0], nil
}
