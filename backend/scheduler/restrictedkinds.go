package scheduler

import (
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/record"
)

// restrictedKindsInterval is how soon the leader notices that a kind has become restricted. A run without such a change reads no records.
const restrictedKindsInterval = 5 * time.Second

// RestrictedKinds returns the job that restricts the existing records of each kind that the configuration restricts as a whole.
func RestrictedKinds() Job {
	return Job{
		Name: "restricted-kinds", Label: i18n.T("jobs.restrictedKinds", "Applying default restrictions"),
		Interval: restrictedKindsInterval,
		Run: func(ctx context.Context, env *Env) error {
			return errors.Join(markDefaultTeams(ctx, env), State[kindRestrictions](env).apply(ctx, env))
		},
	}
}

// markDefaultTeams proposes the edits that mark the teams of the default restrictions as confidential.
func markDefaultTeams(ctx context.Context, env *Env) error {
	drafts, err := restriction.DefaultTeamEdits(env.Desk)
	proposals := env.Proposals()
	return errors.Join(err, proposals.Add(ctx, drafts...), proposals.Send(ctx))
}

// kindRestrictions remembers the teams, by kind, for which the existing records have been examined.
type kindRestrictions struct {
	mu      sync.Mutex
	applied map[string]record.ID
}

// apply proposes the edits that restrict the unrestricted records of restricted kinds, unless it has done so for this configuration.
// It scans the store, because the lists lack archived records.
func (k *kindRestrictions) apply(ctx context.Context, env *Env) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	teams := restriction.RestrictedKinds(env.Desk)
	if len(teams) == 0 || maps.Equal(teams, k.applied) {
		k.applied = teams
		return nil
	}
	var drafts []record.Draft
	err := env.Store.EachView(ctx, func(state *record.State) error {
		if team, isRestricted := teams[state.Kind]; isRestricted && !state.IsPlaceholder() && state.RestrictedTo() == (record.ID{}) {
			drafts = append(drafts, restriction.KindRestrictionEdit(state, team))
		}
		return nil
	})
	proposals := env.Proposals()
	if err == nil {
		err = proposals.Add(ctx, drafts...)
	}
	if err == nil {
		err = proposals.Send(ctx)
	}
	if err == nil {
		k.applied = teams
	}
	return err
}
