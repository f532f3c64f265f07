package site

import (
	"context"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// Uses answers "Where is this used?" for one record, as far as the reader may know.
type Uses struct {
	Groups []UseGroup `json:"groups"`
	Files  []UseFile  `json:"files"`

	Retired      bool          `json:"retired" doc:"the record is archived, is out of use or is an inactive person"`
	Reassignment *Reassignment `json:"reassignment,omitempty" doc:"present once a retired record has a successor"`
	FilesFollow  bool          `json:"filesFollow" doc:"a successor whom the user chooses also takes over in the configuration"`
}

// UseGroup counts the records of one kind that refer to a record in one field.
type UseGroup struct {
	Kind       string    `json:"kind"`
	Field      string    `json:"field"`
	KindLabel  i18n.Text `json:"kindLabel"`
	FieldLabel i18n.Text `json:"fieldLabel"`
	Open       int       `json:"open"`
	Finished   int       `json:"finished"`
	Records    []Ref     `json:"records" doc:"up to 20 of the open ones"`
	Passes     bool      `json:"passes" doc:"the open ones pass to a successor"`
	Returns    bool      `json:"returns" doc:"without a successor, the field is emptied in the open ones"`

	Effect     i18n.Text        `json:"effect,omitzero" doc:"what happens to the open ones instead, with or without a successor"`
	Restricted []RestrictedWork `json:"restricted,omitempty" doc:"the open ones that only members of a team can take over"`
}

// RestrictedWork counts a person's open records that are restricted to one team.
type RestrictedWork struct {
	Open    int      `json:"open"`
	Members []string `json:"members"`
}

// UseFile is a configuration file that names a record.
type UseFile struct {
	Path   string `json:"path"`
	Label  string `json:"label"`
	Passes bool   `json:"passes" doc:"the name passes to a successor whom an administrator chooses"`
	Vacant bool   `json:"vacant" doc:"the name needs a successor and has none"`
}

// Reassignment is the progress with which a successor takes over.
type Reassignment struct {
	Successor Ref  `json:"successor"`
	Merged    bool `json:"merged" doc:"the record was merged into its successor"`
	Total     int  `json:"total"`
	Remaining int  `json:"remaining"`
	Running   bool `json:"running" doc:"false once the remaining records, if any, have to be changed by hand"`
}

const recordsPerUse = 20

// BuildUses returns the records and configuration files that refer to a record.
func BuildUses(_ context.Context, r *ReadContext, state *record.State) (Uses, error) {
	uses := Uses{
		Groups: []UseGroup{}, Files: filesNaming(r, state), Reassignment: reassignmentOf(r, state),
		Retired:     succession.IsRetired(state) || desk.IsOutOfUse(r.Desk, state),
		FilesFollow: r.Desk.IsAdministrator(r.Desk.Views(), r.Actor.Person),
	}
	for _, use := range append(shownUses(r, state), filterUses(r, state)...) {
		uses.Groups = append(uses.Groups, UseGroup{
			Kind: use.Kind.Name, Field: use.Field.Name, KindLabel: i18n.Term(use.Kind.Label), FieldLabel: i18n.Term(use.Field.Label),
			Open: len(use.Records), Finished: use.Finished, Records: r.Refs(use.Records[max(0, len(use.Records)-recordsPerUse):]),
			Passes: use.PassesOn(succession.OpenWork), Returns: succession.ReturnsToQueue(use.Kind, use.Field.Name),
			Effect: r.Presenter(use.Kind.Name).WhenRetired[use.Field.Name], Restricted: restrictedWork(r, state, &use),
		})
	}
	return uses, nil
}

// restrictedWork counts the restricted records that are or were assigned to target, by team.
func restrictedWork(r *ReadContext, target *record.State, use *desk.Use) (work []RestrictedWork) {
	if target.Kind != identity.Person || use.Field.Name != trait.FieldAssignee && use.Field.Name != succession.FieldReturnedFrom {
		return nil
	}
	var teams []record.ID
	for _, id := range use.Records {
		if row, _ := r.Tables.Row(id); !row.Space.IsRestricted() || r.Cache.Get(id) == nil {
			continue
		}
		team := r.Cache.Get(id).RestrictedTo()
		if !slices.Contains(teams, team) {
			teams, work = append(teams, team), append(work, RestrictedWork{Members: uuid.UUIDs(r.Cache.MembersOf(team)).Strings()})
		}
		work[slices.Index(teams, team)].Open++
	}
	return work
}

// shownUses returns the references to a record, without the program's own bookkeeping.
func shownUses(r *ReadContext, state *record.State) []desk.Use {
	return slices.DeleteFunc(r.Desk.UsesOf(state, succession.OpenWork), func(use desk.Use) bool {
		return use.Kind.Has(trait.Internal) || use.Field.Hidden && !desk.IsReliedOn(use.Field)
	})
}

func filesNaming(r *ReadContext, state *record.State) []UseFile {
	files := []UseFile{}
	for _, named := range r.Desk.FilesNaming(state) {
		passes := named.Meaning == record.Duty
		isVacant := passes && succession.IsRetired(state) && r.Desk.IsVacant(named.Kind, named.File, named.Name)
		files = append(files, UseFile{named.File, named.Label, passes, isVacant})
	}
	return files
}

// reassignmentOf returns how far a record's successor has taken over, or nil if it has none.
func reassignmentOf(r *ReadContext, state *record.State) *Reassignment {
	choice, chosen := succession.Of(state)
	if !chosen {
		return nil
	}
	remaining := r.Desk.AwaitingSuccessor(state, choice.Scope)
	isRunning := slices.ContainsFunc(remaining, func(id record.ID) bool {
		_, isDue := r.Cache.Reassignment(r.Cache.Get(id), state, r.AsOf)
		return isDue
	})
	if !isRunning {
		remaining = slices.DeleteFunc(remaining, func(id record.ID) bool { return !r.Cache.StillRefers(id, state) })
	}
	return &Reassignment{
		Successor: *r.Ref(choice.To), Merged: choice.Scope == succession.Everything,
		Total: max(choice.Total, len(remaining)), Remaining: len(remaining), Running: isRunning,
	}
}
