// Package service keeps the holidays and locations of sites current, and builds a site's page, its sheet for a visit, the overview of
// all sites, and what a phone carries of one.
package service

import (
	"context"
	"errors"
	"sync/atomic"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/supply"
	"holdfast/backend/itsm/branch"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/scheduler"
	"holdfast/backend/site"
	"holdfast/backend/site/projection"
)

// The actions of the area's system edits.
const (
	actionStoreHolidays  = "store_holidays"
	actionCreateLocation = "create_location"
)

// Module returns what the branch area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Fields:  desk.FieldRules{SystemOnly: []string{identity.FieldPastHours, identity.FieldHolidayYears}},
		Effects: []desk.Effect{{Stage: desk.AfterApproval, Derive: recordHours}},
		Actions: map[string]desk.SystemAction{
			actionStoreHolidays: {IsObsolete: func(c *desk.ProposalContext) (bool, error) {
				return c.State == nil || desk.HasAllEntries(c.State, c.Edit.Mutations), nil
			}},
			actionCreateLocation: {IsObsolete: func(c *desk.ProposalContext) (bool, error) { return c.State != nil, nil }},
		},
	}
}

// Extension returns what the branch area tells the generic views and operations.
func Extension() site.Extension {
	return site.Extension{Kinds: map[string]site.Presenter{
		identity.Site:     {PDF: printSheet, Validate: validateSite},
		identity.Location: {Validate: validateLocation},
	}}
}

// validateSite refuses unknown holidays, and a code that is malformed or in use.
func validateSite(_ context.Context, r *site.ReadContext, edit site.EnteredValues) error {
	if code := edit.Added.Text(identity.FieldCode); code != "" {
		if err := membership.CheckSiteCode(code); err != nil {
			return err
		}
		if other := r.Cache.Site(code); other != nil && other.ID != edit.Result.ID {
			return fault.New(fault.Invalid, "branch.validateSite", i18n.T(
				"branch.codeInUse", "The site {{.site}} already has the code {{.code}}. Choose another code.",
				"site", other.Text(identity.FieldTitle), "code", code,
			))
		}
	}
	return branch.CheckRegion(edit.Added.Text(identity.FieldHolidayRegion))
}

// Lists refreshes a site's open tickets when it changes, because a device may get a ticket before the business hours that apply to it.
func Lists() projection.Module {
	return projection.Module{Dependents: func(tables *query.Tables, changed *record.State) []record.ID {
		if changed.Kind != identity.Site {
			return nil
		}
		return tables.For(ticket.Incident).Matching(map[string][]string{
			query.FacetSite: {changed.Text(identity.FieldCode)}, query.FacetPhase: {string(workflow.Open)},
		})
	}}
}

// Jobs returns the leader's job that extends the holidays, and gives new places a location record.
func Jobs() []scheduler.Job {
	return []scheduler.Job{{Name: "sites", Label: i18n.T("jobs.sites", "Public holidays and locations of sites"), Run: maintainSites}}
}

// jobInput is what maintainSites depends on. The job keeps the last one that it has worked through.
type jobInput struct {
	sites, assets, supplies query.Version
	year                    int
}

func maintainSites(ctx context.Context, env *scheduler.Env) error {
	env.CatchUp(ctx)
	version := func(kind string) query.Version { return env.Tables.For(kind).Version() }
	input := jobInput{version(identity.Site), version(asset.Asset), version(supply.Supply), env.Now().UTC().Year()}
	done := scheduler.State[atomic.Pointer[jobInput]](env)
	if last := done.Load(); last != nil && *last == input {
		return nil
	}
	records, due := env.Desk.CommittedRecords(), env.Proposals()
	drafts, err := locationDrafts(records)
	for _, state := range records.Find(identity.Site, nil) {
		if mutations := branch.StoreHolidays(state, input.year); len(mutations) > 0 {
			drafts = append(drafts, desk.SystemDraft(state.Space, actionStoreHolidays, mutations))
		}
	}
	if err = errors.Join(err, records.Err(), due.Add(ctx, drafts...), due.Send(ctx)); err == nil {
		done.Store(&input)
	}
	return err
}

// recordHours logs a site's new business hours, and stores the dates of its holidays.
func recordHours(c *desk.EffectContext) []record.Mutation {
	if c.State.Kind != identity.Site || c.Edit.Action == actionStoreHolidays {
		return nil
	}
	isFirst := func() bool {
		first := c.Desk.RecordsFrom(c.Reader).FirstSite()
		return first == nil || first.ID == c.State.ID
	}
	return append(branch.LogHours(c.State, c.Edit.ID, isFirst), branch.StoreHolidays(c.State, c.Edit.Time.Time().UTC().Year())...)
}
