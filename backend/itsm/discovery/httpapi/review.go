package httpapi

import (
	"context"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	discoveryservice "holdfast/backend/itsm/discovery/service"
	"holdfast/backend/site"
)

// DiscoveryReview is one decision about several findings.
type DiscoveryReview struct {
	Decision string   `json:"decision" enum:"accept,ignore,restore" doc:"accepting a missing device retires its asset; restore undoes ignore"`
	Findings []string `json:"findings" minItems:"1"`
}

type reviewInput struct {
	Language string `header:"Accept-Language" hidden:"true"`
	Body     DiscoveryReview
}

// reviewFindings carries out a decision. It changes nothing if a scan has replaced one of the findings.
func reviewFindings(ctx context.Context, r *site.ReadContext, in *reviewInput) (discoveryservice.DiscoveryReviewResult, error) {
	result := discoveryservice.DiscoveryReviewResult{Failures: []i18n.Text{}}
	chosen, err := discoveryservice.ChosenProposals(ctx, r, in.Body.Findings)
	if err != nil {
		return result, err
	}
	var accepted []*discoveryservice.Proposal
	var drafts []record.Draft
	for _, p := range chosen {
		if in.Body.Decision == discoveryservice.Restore && p.State() != discoveryservice.StateIgnored ||
			in.Body.Decision == discoveryservice.Ignore && p.State() == discoveryservice.StateUnchanged {
			continue
		}
		if in.Body.Decision == discoveryservice.Accept && !p.Missing {
			accepted = append(accepted, p)
			continue
		}
		more, err := discoveryservice.DecisionDrafts(r, p, in.Body.Decision, i18n.For(in.Language))
		drafts = append(drafts, more...)
		result.Add(p, err)
	}
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		if _, err := r.Desk.Store().Append(ctx, batch...); err != nil {
			return result, err
		}
	}
	if len(accepted) == 0 {
		return result, nil
	}
	effects, err := imports.Inventories(r.Services).Apply(ctx, discoveryservice.InventoriesOf(accepted)...)
	for i, effect := range effects {
		result.Add(accepted[i], effect.Err)
	}
	return result, err
}
