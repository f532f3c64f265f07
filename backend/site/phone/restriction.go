package phone

import (
	"context"
	"errors"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/site"
)

// RefuseRestricted returns the refusal of a phone's action that has failed with desk.Restricted. Only a member may learn the team's
// name, so an outsider cannot pass their work on. The team is told of it instead, if the record was not restricted from the start.
func RefuseRestricted(ctx context.Context, v *site.Services, op string, id record.ID, cause error) error {
	if withheld := (*site.WithheldRecord)(nil); errors.As(cause, &withheld) {
		id, _ = site.ParseID(withheld.View.ID)
	}
	records := v.Unfiltered().Desk.Records()
	state := records.Get(id)
	message := i18n.T(
		"api.phoneRestricted",
		"This record is restricted and is not available on this phone. If you are in its team, enter your text on a desktop. Otherwise, pass it on to that team.",
	)
	switch {
	case state == nil || state.IsPlaceholder() || state.IsInTransit() || !state.Space.IsRestricted():
	case identity.IsMember(v.Unfiltered().Desk.Views(), v.Actor.Person, state.Space.Team()):
		message = i18n.T(
			"api.phoneRestrictedToOwnTeam",
			"This record is restricted and is not available on this phone. Enter your work on a desktop, or pass it on to your team {{.team}}.",
			"team", v.Ref(state.Space.Team()).Title,
		)
	case state.Origin(record.FieldRestrictedTo).Edit != state.Created.Edit && takesNotes(v, state):
		if err := tellOfRefusedWork(ctx, v.Unfiltered(), records, state, v.Actor.Person); err != nil {
			return err
		}
		message = i18n.T(
			"api.phoneRestrictedTeamTold",
			"This record is restricted and is not available on this phone. Its team has been asked to contact you. Keep this entry until then.",
		)
	}
	return fault.New(desk.Restricted, op, message)
}

func takesNotes(v *site.Services, state *record.State) bool {
	kind, known := v.Kinds.Kind(state.Kind)
	if known {
		_, known = kind.Field(trait.FieldNotes)
	}
	return known
}

// tellOfRefusedWork adds one note for each person, which mentions the team's members and holds nothing that the phone has sent.
func tellOfRefusedWork(ctx context.Context, all *site.Services, records *desk.RecordCache, state *record.State, person record.ID) error {
	text := all.Desk.Locale().Text(i18n.T(
		"api.phoneWorkRefused",
		"{{.name}} worked on this record on a phone. That work was not applied, because the record has been restricted. Ask them what they found.",
		"name", all.Desk.NameOf(person),
	))
	item := uuid.NewSHA1(state.ID, []byte("refused work of "+person.String()))
	note := desk.SystemNote(state.ID, item, markdown.Escape(text), records.MembersOf(state.Space.Team())...)
	if desk.HasAllEntries(state, note[:1]) {
		return nil
	}
	_, err := all.Desk.Store().Append(ctx, desk.SystemDraft(state.Space, desk.ActionUpsert, note))
	return err
}
