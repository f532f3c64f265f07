package service

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/site"
)

// The decisions about a finding.
const (
	Accept  = "accept"
	Ignore  = "ignore"
	Restore = "restore"
)

// DiscoveryReviewResult says for how many findings a decision was saved, and why not for the others.
type DiscoveryReviewResult struct {
	Done     int         `json:"done"`
	Failures []i18n.Text `json:"failures"`
}

// Add counts the outcome for one finding.
func (result *DiscoveryReviewResult) Add(p *Proposal, err error) {
	if err == nil {
		result.Done++
	} else {
		result.Failures = append(result.Failures, i18n.Join(": ", i18n.Verbatim(p.Device.Title()), fault.MessageOf(err)))
	}
}

// chosenProposals returns the proposals with the ids. It fails with fault.Conflict if one no longer exists.
func chosenProposals(ctx context.Context, r *site.ReadContext, ids []string) ([]*Proposal, error) {
	wanted := map[string]bool{}
	for _, id := range ids {
		wanted[id] = true
	}
	all, err := proposals(ctx, r)
	if all = slices.DeleteFunc(all, func(p *Proposal) bool { return !wanted[p.id()] }); err == nil && len(all) < len(wanted) {
		err = fault.New(fault.Conflict, "api.reviewFindings", i18n.T(
			"netscan.outdated", "Some of these findings have changed in the meantime, so nothing was saved. Review them again.",
		))
	}
	return all, err
}

// decisionDrafts returns the edits that ignore or restore a finding, or that retire the asset of a missing device.
func decisionDrafts(r *site.ReadContext, p *Proposal, decision string, locale i18n.Locale) ([]record.Draft, error) {
	edit := func(id record.ID, action string, m record.Mutation) ([]record.Draft, error) {
		return r.Desk.EditDrafts(r.Actor, desk.Intent{Record: id, Action: action, Mutations: []record.Mutation{m}})
	}
	mark := p.fingerprint()
	switch decision {
	case Accept:
		reason := locale.Text(i18n.T("netscan.retireReason", "No longer found by network discovery"))
		return edit(p.effect.Asset, "transition", record.Mutation{
			Op: record.OpTransition, Field: asset.FieldStatus, From: r.RecordSummary(p.effect.Asset).Status,
			Value: record.Text(asset.Retired), With: []record.Pair{{Field: asset.FieldReason, Value: record.Text(reason)}},
		})
	case Ignore:
		return edit(p.Records[0].ID, "edit", record.Mutation{Op: record.OpAdd, Field: discovery.FieldIgnored, Value: record.Text(mark)})
	}
	var drafts []record.Draft
	for _, state := range p.Records {
		if slices.Contains(state.Texts(discovery.FieldIgnored), mark) {
			more, err := edit(state.ID, "edit", Removal(state, discovery.FieldIgnored, record.Text(mark)))
			if err != nil {
				return nil, err
			}
			drafts = append(drafts, more...)
		}
	}
	return drafts, nil
}

// DiscoveryReview is one decision about several findings.
type DiscoveryReview struct {
	Decision string   `json:"decision" enum:"accept,ignore,restore" doc:"accepting a missing device retires its asset; restore undoes ignore"`
	Findings []string `json:"findings" minItems:"1"`
}

// ReviewFindings carries out a decision. It changes nothing if a scan has replaced one of the findings.
func ReviewFindings(ctx context.Context, r *site.ReadContext, review DiscoveryReview, language string) (DiscoveryReviewResult, error) {
	result := DiscoveryReviewResult{Failures: []i18n.Text{}}
	chosen, err := chosenProposals(ctx, r, review.Findings)
	if err != nil {
		return result, err
	}
	var accepted []*Proposal
	var drafts []record.Draft
	for _, p := range chosen {
		if review.Decision == Restore && p.State() != StateIgnored ||
			review.Decision == Ignore && p.State() == StateUnchanged {
			continue
		}
		if review.Decision == Accept && !p.Missing {
			accepted = append(accepted, p)
			continue
		}
		more, err := decisionDrafts(r, p, review.Decision, i18n.For(language))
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
	effects, err := imports.Inventories(r.Services).Apply(ctx, inventoriesOf(accepted)...)
	for i, effect := range effects {
		result.Add(accepted[i], effect.Err)
	}
	return result, err
}
