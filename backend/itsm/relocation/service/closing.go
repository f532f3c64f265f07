package service

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/scheduler"
)

// guardClosing lets only administrators close or reopen a site, because that moves everybody's work and gives the site's devices
// another site to read. The successor must be another site that is open.
func guardClosing(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if !m.Writes(identity.FieldSuccessorSite) {
			continue
		}
		if !c.IsAdministrator {
			return desk.Forbidden(i18n.T("relocation.closeForbidden", "Only an administrator can close or reopen a site.")), nil
		}
		if m.Op != record.OpSet || len(m.Value) == 0 || c.Action == desk.ActionImport { // an export may bring the successor later
			continue
		}
		successor := c.Records.Get(m.Value.AsRef())
		if successor == nil || successor.Kind != identity.Site || successor.ID == m.Record || identity.IsClosedSite(successor) ||
			!desk.SiteCodePattern.MatchString(successor.Text(identity.FieldCode)) {
			return desk.Invalid(i18n.T("relocation.invalidSuccessor", "Select another site that is open as the successor.")), nil
		}
	}
	return nil, nil
}

// guardSiteCodes lets only administrators change a site's code or use one twice, because the codes decide whose work a closed site hands
// over, and to whom.
func guardSiteCodes(c *desk.GuardContext) (*record.Reason, error) {
	for i := 0; i < len(c.Mutations) && !c.IsAdministrator; i++ {
		m := &c.Mutations[i]
		if !m.Writes(identity.FieldCode) || c.KindOf(m.Record) != identity.Site {
			continue
		}
		former, code := "", desk.ValuesSetBy(c.Mutations[i : i+1])[m.Record][identity.FieldCode].AsText()
		if site := c.Existing(m.Record); site != nil {
			former = site.Text(identity.FieldCode)
		}
		if code != former && (former != "" || isCodeInUse(c.Records, code)) {
			return desk.Forbidden(i18n.T(
				"relocation.codeForbidden", "Only an administrator can change the code of a site or reuse the code of another site.",
			)), nil
		}
	}
	return nil, nil
}

// isCodeInUse reports whether an open, closed or archived site has a code.
func isCodeInUse(records *desk.RecordCache, code string) bool {
	return records.ClosedSite(code) != nil || slices.ContainsFunc(records.Find(identity.Site, nil), func(site *record.State) bool {
		return strings.EqualFold(site.Text(identity.FieldCode), code)
	})
}

// Jobs returns the area's background work. It keeps no state, so it continues after a restart and finds whatever arrives late.
func Jobs() []scheduler.Job {
	return []scheduler.Job{{
		Name: "closed-sites", Label: i18n.T("relocation.closingJob", "Moving work from closed sites"),
		Interval: time.Minute, Debounce: time.Second, Run: emptyClosedSites, OnChange: emptyClosedSites,
	}}
}

// emptyClosedSites hands the devices, assets and open tickets of closed sites to their successors.
func emptyClosedSites(ctx context.Context, env *scheduler.Env) error {
	env.CatchUp(ctx)
	records, proposals := env.Desk.CommittedRecords(), env.Proposals()
	for _, code := range records.ClosedSiteCodes() {
		if successor := records.OpenSite(code); successor != code {
			if err := proposals.Add(ctx, handOver(records, env.Tables, code, successor)...); err != nil {
				return err
			}
		}
	}
	return cmp.Or(proposals.Send(ctx), records.Err())
}

// handOver returns the edits that give a closed site's work to another. A site that was archived without a successor keeps its devices
// and what it had, and passes on only what was created since.
func handOver(records *desk.RecordCache, tables *query.Tables, code, successor string) (drafts []record.Draft) {
	d, closed := records.Desk(), records.ClosedSite(code)
	since := closed.Origin(record.FieldArchived).When()
	if desk.SuccessorSite(closed) != (record.ID{}) {
		since = 0
		for _, device := range devicesAt(records, code) {
			drafts = append(drafts, desk.SystemDraft(device.Space, desk.ActionUpsert, withHomeSite(device, successor)))
		}
	}
	for _, kind := range d.Kinds() {
		for _, id := range tables.SortByNumber(leaving(d, tables, kind.Name, code)) {
			if row, _ := tables.Row(id); row.Created < since || row.Pending { // its commit runs the job again
				continue
			}
			if state := records.Get(id); state != nil && !state.IsInTransit() && !d.IsWorkedOnElsewhere(records.Reader(), state) {
				drafts = append(drafts, desk.SystemDraft(state.Space, desk.ActionMove, moveMutations(id, successor)))
			}
		}
	}
	return drafts
}

// leaving returns the records of a kind that closing a site has yet to move: all its assets, and its unfinished tickets.
func leaving(d *desk.Desk, tables *query.Tables, kind, code string) []record.ID {
	if !desk.IsMovable(d.Kinds(), kind) {
		return nil
	}
	wanted := map[string][]string{query.FacetKind: {kind}, query.FacetSite: {code}}
	if kind != asset.Asset {
		wanted[query.FacetPhase] = []string{string(workflow.Open), string(workflow.Paused)}
	}
	return tables.For(kind).Matching(wanted)
}

// devicesAt returns the devices whose home is a site, without revoked ones.
func devicesAt(records *desk.RecordCache, code string) []*record.State {
	return slices.DeleteFunc(records.Find(identity.Device, map[string][]string{query.FacetSite: {code}}), func(d *record.State) bool {
		return d.Text(identity.FieldSite) != code || len(d.Shown(identity.FieldRevoked)) > 0
	})
}

// withHomeSite returns the mutations that give a device another home site. It keeps the former one, for the records that stay there,
// unless it would then have too many.
func withHomeSite(device *record.State, code string) []record.Mutation {
	mutations := []record.Mutation{device.SetMutation(identity.FieldSite, record.Text(code))}
	if sites := identity.SitesOf(device); slices.Contains(sites, code) || limit.SitesFit(append(sites, code)) {
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: identity.FieldSites, Value: record.Text(sites[0])})
	}
	return withRecord(device.ID, mutations)
}
