package imports

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/exchange/reconcile"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetconfig"
	"holdfast/backend/site"
)

// InventoryImporter is the one way in which agents, discovery and device management systems change assets.
type InventoryImporter struct {
	imports *Imports
	// notesConflicts adds a work note where a manual entry is kept, because nobody reviews the import.
	notesConflicts bool
}

// InventoryResult is what one inventory changes or would change.
type InventoryResult struct {
	Asset          record.ID
	Name           string
	New            bool
	Changed        bool // an attribute, program or relation of an existing asset changes
	DetailsChanged bool // ports, levels, counters or components differ
	Archived       bool // the asset is archived and is left alone
	Differences    []ImportDifference
	Err            error // fault.Invalid; nothing of this inventory is stored
}

// Inventories returns the importer that acts as the person of v, and sees the records that v shows.
func Inventories(v *site.Services) *InventoryImporter {
	im := *v.Imports.(*Imports)
	im.config.Actor, im.config.Store = v.Actor, servicesStore{im.config.Store, v.Store}
	return &InventoryImporter{imports: &im}
}

// servicesStore is a Store that shows records as a request's services do.
type servicesStore struct {
	Store
	visible site.Store
}

// View returns a record, or its placeholder if it is hidden.
func (s servicesStore) View(id record.ID) (*record.State, error) { return s.visible.View(id) }

// Preview returns what Apply would do, and changes nothing.
func (i *InventoryImporter) Preview(ctx context.Context, all ...*inventory.Inventory) ([]InventoryResult, error) {
	plan, err := i.imports.planInventories(ctx, i.imports.cmdb(ctx), all)
	if err != nil {
		return nil, err
	}
	return i.results(plan), nil
}

// Apply stores the inventories and returns a result for each. An error may be temporary, and repeating the call is safe.
func (i *InventoryImporter) Apply(ctx context.Context, all ...*inventory.Inventory) ([]InventoryResult, error) {
	im := i.imports
	im.inventoryMu.Lock()
	defer im.inventoryMu.Unlock()
	plan, err := im.planInventories(ctx, im.cmdb(ctx), all)
	if err == nil && i.notesConflicts {
		err = im.addConflictNotes(plan.Items)
	}
	if err != nil {
		return nil, err
	}
	items := exchange.SourceFrom(plan.Items)
	if _, err := exchange.Run(ctx, items, im.config.Store, im.space(), im.config.Actor.Person, func(int) {}); err != nil {
		return nil, err
	}
	return i.results(plan), nil
}

// results describes a plan inventory by inventory. The differences of each include those of its monitors, guests and neighbours.
func (i *InventoryImporter) results(plan *reconcile.Plan) []InventoryResult {
	results := make([]InventoryResult, len(plan.Outcomes))
	for n, outcome := range plan.Outcomes {
		summary := exchange.Summary{NewTitles: plan.Names}
		for at := range plan.Items {
			if item := &plan.Items[at]; item.Line == n+1 || item.Record == outcome.Asset {
				summary.Differences = append(summary.Differences, item.Differences...)
			}
		}
		results[n] = InventoryResult{
			Asset: outcome.Asset, Name: outcome.Name, New: outcome.New, DetailsChanged: outcome.DetailsChanged, Archived: outcome.Archived,
			Changed:     !outcome.New && slices.ContainsFunc(summary.Differences, func(d exchange.Difference) bool { return !d.Kept }),
			Differences: i.imports.formatDifferences(&summary), Err: outcome.Err,
		}
	}
	return results
}

// planInventories reconciles a batch. If the leader would refuse an edit, it plans again without the inventory that caused it, so that no
// other edit refers to an asset that is never created.
func (im *Imports) planInventories(ctx context.Context, cmdb *reconcile.CMDB, all []*inventory.Inventory) (*reconcile.Plan, error) {
	im.config.CatchUp(ctx)
	all, refused := slices.Clone(all), map[int]reconcile.Outcome{}
	for ctx.Err() == nil {
		plan, err := reconcile.Reconcile(cmdb, all)
		if err != nil {
			return nil, err
		}
		before := len(refused)
		for _, item := range plan.Items {
			reason := item.Problem
			if reason.IsZero() && len(item.Mutations) > 0 && !item.Continuation {
				if reason, err = im.config.refusalOf(item.Draft(im.space(), im.config.Actor.Person)); err != nil {
					return nil, err
				}
			}
			if at := item.Line - 1; !reason.IsZero() {
				failure := fault.New(fault.Invalid, "imports.inventory", reason)
				all[at], refused[at] = nil, reconcile.Outcome{Name: plan.Outcomes[at].Name, Err: failure}
			}
		}
		if len(refused) == before {
			for at, outcome := range refused {
				plan.Outcomes[at] = outcome
			}
			return plan, nil
		}
	}
	return nil, ctx.Err()
}

// cmdb returns the records and the configuration for one reconciliation.
func (im *Imports) cmdb(ctx context.Context) *reconcile.CMDB {
	kind, _ := im.config.Kinds().Kind(asset.Asset)
	cmdb := &reconcile.CMDB{
		Kind: kind, Rules: assetconfig.SourceRules(im.config.Configuration()), Site: im.config.Actor.Site,
		InitialStatus: im.config.Initial(asset.Asset), Now: im.config.Wall(), Zone: im.config.Zone(),
		IsRetired: func(status string) bool { return im.config.Phase(asset.Asset, status) == string(workflow.Closed) },
		History:   func(id record.ID) ([]record.Change, error) { return im.config.Store.History(ctx, id) },
		View:      im.config.Store.View, Find: im.config.Tables().For(asset.Asset).LookUp, Person: im.personFinder(ctx),
	}
	if status := im.choice(asset.Asset, asset.FieldStatus, asset.InUse); status != "" {
		cmdb.InitialStatus = status // a device that reports is running
	}
	return cmdb
}
