package readiness

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// checkReadiness is the name of the health check. Scripts depend on it.
const checkReadiness = "outage_readiness"

// How long a gap must last to fail the health check. A laptop may be switched off for a weekend.
const (
	lastingAfter        = 24 * time.Hour
	silenceLastingAfter = 72 * time.Hour
)

// Extension returns the health checks of the plans that have lasting gaps, as of the last round.
func Extension() site.Extension {
	return site.Extension{Checks: func(r *site.ReadContext) []site.Check {
		m := monitorOf(r.Services).Load()
		if m == nil {
			return nil
		}
		m.mu.Lock()
		defer m.mu.Unlock()
		return m.failed
	}}
}

// dateGaps sets since when each gap has existed, and whether that makes it a lasting one.
func (m *Monitor) dateGaps(gaps []ReadinessGap, now time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for i := range gaps {
		gap, limit := &gaps[i], silenceLastingAfter
		if gap.Since.IsZero() {
			gap.Since, limit = m.gapSince[gap.key], lastingAfter
		}
		gap.IsLasting = !gap.Since.IsZero() && now.Sub(gap.Since) >= limit
	}
}

// trackGaps remembers when each gap of the plans in effect was first noticed, and updates the health checks.
func (m *Monitor) trackGaps(ctx context.Context, r *site.ReadContext, plans []*content) error {
	m.mu.Lock()
	reports, before := maps.Clone(m.reports), m.gapSince
	m.mu.Unlock()
	since := map[string]time.Time{}
	var failed []site.Check
	for _, c := range plans {
		if c.plan.Text(trait.FieldStatus) != plan.InForce {
			continue
		}
		a := m.assess(r, c, reports, check{}) // Asking again must not reset the age of a gap.
		for _, key := range a.undecided {
			if at, exists := before[key]; exists {
				since[key] = at
			}
		}
		for _, gap := range a.Gaps {
			since[gap.key] = cmp.Or(before[gap.key], r.AsOf)
		}
		if lasting := slices.DeleteFunc(a.Gaps, func(gap ReadinessGap) bool { return !gap.IsLasting }); len(lasting) > 0 {
			summary := i18n.N(
				"readiness.check", len(lasting), "The plan “{{.plan}}” has {{.count}} lasting gap in its outage readiness.",
				"The plan “{{.plan}}” has {{.count}} lasting gaps in its outage readiness.", "plan", a.Plan.Title,
			)
			failed = append(failed, site.Check{
				Name: checkReadiness, About: a.Plan.ID, Count: len(lasting), Sentence: i18n.Join(" ", summary, lasting[0].Problem),
			})
		}
	}
	if err := r.Cache.Err(); err != nil {
		return err
	}
	m.mu.Lock()
	m.gapSince, m.failed = since, failed
	m.mu.Unlock()
	if maps.Equal(before, since) {
		return nil
	}
	return m.save(ctx, gapsKey, since)
}
