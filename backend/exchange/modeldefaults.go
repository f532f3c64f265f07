package exchange

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetmodel"
)

// modelValues holds the inherited fields of the models of one name, by record and field.
type modelValues map[record.ID]map[string]record.Value

// agreedOn returns the value that all the models have in a field, or nil if they differ.
func (v modelValues) agreedOn(field string) (agreed record.Value) {
	for _, values := range v {
		if len(values[field]) == 0 || agreed != nil && !agreed.Equal(values[field]) {
			return nil
		}
		agreed = values[field]
	}
	return agreed
}

// modelNamed returns the values of the models with a name, which it reads on first use.
func (t *Table) modelNamed(name string) (modelValues, error) {
	key := normaliseName(name)
	if values, read := t.models[key]; read {
		return values, nil
	}
	kind, _ := t.kinds.Kind(assetmodel.Model)
	if err := t.options.Directory.IndexKind(kind); err != nil {
		return nil, err
	}
	values := modelValues{}
	for _, entry := range t.options.Directory.byName[nameKey{assetmodel.Model, key}] {
		state, err := t.views.View(entry.ID)
		if err != nil {
			return nil, err
		}
		if state != nil && !state.Space.IsRestricted() {
			values[entry.ID] = inheritedValues(state)
		}
	}
	t.models[key] = values
	return values, nil
}

// inheritedValues returns the values that assets take from a model, which may be nil.
func inheritedValues(model *record.State) map[string]record.Value {
	values := map[string]record.Value{}
	for _, field := range assetmodel.InheritedFields() {
		if model != nil {
			values[field] = model.Shown(field)
		}
	}
	return values
}

// noteImportedModel remembers the values that a model has after item, for queueAssetUpdates.
func (t *Table) noteImportedModel(item *Item, existing *record.State) error {
	models, err := t.modelNamed(item.Title)
	if err != nil || item.Space.IsRestricted() {
		return err
	}
	models[item.Record] = inheritedValues(existing)
	for _, mutation := range item.Mutations {
		models[item.Record][mutation.Field] = mutation.Value
	}
	return nil
}

// queueAssetUpdates fills the empty fields of the site's assets whose models were in the table.
func (t *Table) queueAssetUpdates() error {
	kind, _ := t.kinds.Kind(asset.Asset)
	return t.options.Directory.each(func(state *record.State) error {
		if state.Kind != asset.Asset || state.Archived || state.Space.Site() != t.space.Site() {
			return nil
		}
		item := Item{Kind: asset.Asset, Space: state.Space, Record: state.ID, Title: state.Text(kind.Title), Referenced: true}
		b := &rowBuilder{table: t, item: &item, rowTimes: rowTimes{created: t.options.Now}}
		models := t.models[normaliseName(state.Text(asset.FieldModel))]
		for _, field := range assetmodel.InheritedFields() {
			b.setDefault(field, models.agreedOn(field), state)
		}
		if len(item.Mutations) > 0 {
			item.describeUpdates(kind, state)
			t.queue = append(t.queue, item)
		}
		return nil
	})
}

// addModelDefaults gives a row's asset the values of its model that neither the row nor the asset has.
func (b *rowBuilder) addModelDefaults() (problem i18n.Text, err error) {
	t := b.table
	if t.kind.Name != asset.Asset || t.cellOf(b.cells, asset.FieldModel) == "" {
		return i18n.Text{}, nil
	}
	models, err := t.modelNamed(t.cellOf(b.cells, asset.FieldModel))
	for _, field := range assetmodel.InheritedFields() {
		value := models.agreedOn(field)
		var existing *record.State
		if b.update != nil && !b.update.existing.Shown(field).Equal(value) {
			existing = b.update.existing
		}
		if column := slices.Index(t.targets, field); b.setDefault(field, value, existing) && column >= 0 {
			b.cells[column] = valueText(value) // an empty cell would clear the field
		}
	}
	return i18n.Text{}, err
}
