package imports

import (
	"context"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
)

// TakeInventories brings in inventories that nobody watches, and gives for each why it was not taken, or nil. fault.Invalid is the inventory's own fault; all
// else may work later. Where one differs from what a person wrote, a note on the device says so.
func (x *Imports) TakeInventories(ctx context.Context, all ...*inventory.Inventory) []error {
	x.unattended.Lock()
	defer x.unattended.Unlock()
	failures := make([]error, len(all))
	var here *exchange.Directory
	taken := map[string]bool{}
	for i, told := range all {
		identifiers := told.Identifiers()
		// The directory knows nothing of what came in since it was read.
		if here == nil || slices.ContainsFunc(identifiers, func(value string) bool { return taken[strings.ToLower(value)] }) {
			clear(taken)
			if here, failures[i] = x.aroundDevices(ctx, all[i:]...); failures[i] != nil {
				here = nil
				continue
			}
		}
		for _, value := range identifiers {
			taken[strings.ToLower(value)] = true
		}
		failures[i] = x.takeInventory(ctx, here, told)
	}
	return failures
}

func (x *Imports) takeInventory(ctx context.Context, here *exchange.Directory, told *inventory.Inventory) error {
	unwatched := func(int) {}
	s := &source{here: here, looked: unwatched}
	if err := x.device(ctx, s, told, &api.ImportCorrections{}); err != nil {
		return err
	}
	judged := x.foreseen(&job{}, &noting{Source: s, imports: x, rows: told.Rows})
	summary, err := exchange.Run(ctx, judged, x.config.Store, x.space(), x.config.Actor.Person, unwatched)
	if err == nil && len(summary.Problems) > 0 {
		return fault.New(fault.Invalid, "imports.TakeInventories", summary.Problems[0].Reason)
	}
	return err
}

// noting writes on a device, once, what an inventory says in place of that which a person wrote.
type noting struct {
	exchange.Source
	imports *Imports
	rows    []inventory.Row // those that are still to come
}

// Next gives the source's next item.
func (n *noting) Next() (exchange.Item, error) {
	item, err := n.Source.Next()
	if err != nil || item.Along || len(n.rows) == 0 {
		return item, err
	}
	row := n.rows[0]
	n.rows = n.rows[1:]
	if len(item.Kept) == 0 {
		return item, nil
	}
	kind, _ := n.imports.config.Kinds().Kind(asset.Asset)
	words := "The inventory says otherwise; what was written here stays.\n"
	for _, field := range kind.Fields {
		if slices.Contains(item.Kept, strings.ToLower(field.Label)) {
			words += strings.TrimSuffix("\n- "+field.Label+": "+row[field.Name], ": ")
		}
	}
	note := uuid.NewSHA1(item.Record, []byte(words))
	here, err := n.imports.config.Store.View(item.Record)
	if err != nil || here == nil || slices.ContainsFunc(here.Fields[trait.FieldNotes].Items, func(said record.Item) bool { return said.ID == note }) {
		return item, err
	}
	item.Skip, item.Space = "", here.Space
	item.Mutations = append(item.Mutations, record.Mutation{
		Op: record.OpAppend, Record: item.Record, Field: trait.FieldNotes, Item: note,
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(words)}),
	})
	return item, nil
}
