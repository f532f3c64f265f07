package recovery

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/sync/enrol"
)

// checkHoldsRestricted refuses a desktop that has none of the restricted records of a team, unless the options accept that.
func (r *recovery) checkHoldsRestricted(ctx context.Context, options RecoverOptions) error {
	if options.Incomplete || r.trust.Identity().Role == enrol.Node {
		return nil
	}
	held := r.store.Frontiers()
	var lacking []string
	err := r.store.EachView(ctx, func(team *record.State) error {
		if team.Kind == identity.Team && team.Shown(identity.FieldHoldsRestricted).AsFlag() &&
			!slices.ContainsFunc(held, func(f record.Frontier) bool { return f.Space.Team() == team.ID }) {
			lacking = append(lacking, team.Text(identity.FieldTitle))
		}
		return nil
	})
	if err != nil || len(lacking) == 0 {
		return err
	}
	slices.Sort(lacking)
	return fault.New(DataIncomplete, "program.Recover", i18n.T(
		"recovery.lacksRestricted",
		"This desktop does not hold the restricted records of these teams: {{.teams}}. The recovered cluster may lose them. Recover on a node, from a node's backup or on the desktop of a member instead. Nothing was changed. To use this device regardless, add --incomplete.",
		"teams", strings.Join(lacking, ", "),
	))
}
