package service

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
)

const Op = "api.apiImport"

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{Kinds: map[string]site.Presenter{
		migration.Kind: {Validate: validateSettings},
	}}
}

// findImport returns an import's record to somebody who may administer it.
func findImport(ctx context.Context, r *site.ReadContext, id string) (*record.State, error) {
	may, err := r.Desk.Has(r.Actor.Person, policy.ConfigPublish)
	if err != nil {
		return nil, err
	}
	if !may {
		return nil, fault.New(fault.Forbidden, Op, i18n.T(
			"migration.forbidden", "Your roles do not allow you to manage API imports. Ask an administrator of your site.",
		))
	}
	return r.Find(ctx, migration.Kind, id)
}

// validateSettings refuses settings with which an import cannot run.
func validateSettings(_ context.Context, r *site.ReadContext, edit site.EnteredValues) error {
	settings := migration.SettingsOf(edit.Result)
	if problem := settings.Problem(); !problem.IsZero() {
		return fault.New(fault.Invalid, Op, problem)
	}
	for from, to := range migration.SettingsOf(edit.Added).Statuses {
		isStatusOf := func(kind string) bool { return ChoiceKey(r.Services, kind, trait.FieldStatus, to) != "" }
		if from == "" || !isStatusOf(ticket.Incident) && !isStatusOf(ticket.Request) {
			return fault.New(fault.Invalid, Op, i18n.T(
				"migration.invalidMapping", "Write a status mapping as “With supplier = On hold”, with a status of Holdfast on the right.",
			))
		}
	}
	return nil
}

// ChoiceKey returns the key of the status or other choice that a word names, or "".
func ChoiceKey(v *site.Services, kind, field, word string) string {
	var choices []config.Choice
	for _, choice := range v.Choices(kind, field) {
		choices = append(choices, config.Choice{Key: choice.Key, Label: choice.Label})
	}
	return exchange.MatchChoice(choices, field, word)
}
