package site

import (
	"context"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// RestrictionOptions is what a form needs to offer the restriction of a record.
type RestrictionOptions struct {
	Default *Ref `json:"default,omitempty" doc:"the team to which a new record is restricted unless it names another"`
}

type RestrictionInput struct {
	Kind     string `query:"kind" doc:"the kind of a new record; without it there is no default"`
	Category string `query:"category" doc:"the new record's category"`
	Form     string `query:"form" doc:"the key of the request form from which it is created"`
}

// TeamReaders says who can read the records that are restricted to a team.
type TeamReaders struct {
	Team     Ref   `json:"team"`
	Members  []Ref `json:"members" doc:"its active members by name; a membership counts once it is committed"`
	IsMember bool  `json:"isMember" doc:"the current user is one of them"`

	Outsiders []Ref `json:"outsiders,omitempty" doc:"for a member on a shared desktop: its other users who are not members"`
}

// GetRestrictionOptions returns the team to which the described record would be restricted.
func GetRestrictionOptions(_ context.Context, r *ReadContext, in *RestrictionInput) (RestrictionOptions, error) {
	team, err := DefaultRestriction(r.Services, in.Kind, in.Category, in.Form)
	return RestrictionOptions{Default: r.Ref(team)}, err
}

// DefaultRestriction returns the team to which the configuration restricts a new record, or zero. A request form's category replaces the
// given one.
func DefaultRestriction(se *Services, kind, category, formKey string) (record.ID, error) {
	for _, form := range se.Config.Published().Forms() {
		if form.Key == formKey {
			category = form.Category
		}
	}
	fields := map[string]record.Value{"category": record.Text(category), trait.FieldForm: record.Text(formKey)}
	return se.Desk.DefaultRestriction(se.Store, kind, fields)
}

// ListTeamReaders returns a team's members, sorted by name. It fails with fault.NotFound if the id is not a team's.
func ListTeamReaders(_ context.Context, r *ReadContext, team *record.State) (TeamReaders, error) {
	people := r.Cache.MembersOf(team.ID)
	people = slices.DeleteFunc(people, func(person record.ID) bool { return !identity.IsMember(r.Store, person, team.ID) })
	members := r.Refs(people)
	slices.SortFunc(members, func(a, b Ref) int { return r.CompareNames(a.Title, b.Title) })
	readers := TeamReaders{Team: *r.Ref(team.ID), Members: members, IsMember: slices.Contains(people, r.Actor.Person)}
	if device := OwnDesktop(r.Services); device != nil && readers.IsMember {
		isMember := func(person record.ID) bool { return slices.Contains(people, person) }
		readers.Outsiders = r.Refs(slices.DeleteFunc(identity.PeopleOf(device), isMember))
	}
	return readers, nil
}

// SpaceLabel names a space for people. A restricted space is named by its site and by team, which is empty if the name is unknown.
func SpaceLabel(space record.Space, team string) i18n.Text {
	if !space.IsRestricted() {
		return i18n.Verbatim(string(space))
	}
	within := string(space.Unrestricted())
	if team == "" {
		return i18n.T("api.restrictedSpaceUnnamed", "{{.site}}, restricted", "site", within)
	}
	return i18n.T("api.restrictedSpace", "{{.site}}, restricted to {{.team}}", "site", within, "team", team)
}
