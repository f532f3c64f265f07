package service

import (
	"cmp"
	"maps"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetconfig"
)

// lateInventory is the edit of an inventory that was planned without knowing another one.
type lateInventory struct {
	desk      *desk.Desk
	state     *record.State
	history   []record.Change
	edit      *record.Edit
	rules     asset.SourceRules
	creates   bool
	on        clock.Stamp // the date that marks a value as imported
	mutations []record.Mutation

	stored, own, merged asset.Reports
}

// rebaseInventory gives an inventory the result that it would have had if its device had known the asset's other inventories. A second
// creation of the asset becomes an update.
func rebaseInventory(d *desk.Desk, state *record.State, e *record.Edit) ([]record.Mutation, bool) {
	at := slices.IndexFunc(e.Mutations, func(m record.Mutation) bool { return m.Op == record.OpAdd && m.Field == asset.FieldReadings })
	configuration := d.Rulebook().Configuration
	if at < 0 || configuration == nil {
		return nil, false
	}
	l := &lateInventory{
		desk: d, state: state, edit: e, rules: assetconfig.SourceRules(configuration), creates: e.Mutations[0].Op == record.OpCreate,
		on: e.Mutations[at].On, mutations: slices.Clone(e.Mutations), stored: asset.ReportsOf(state),
	}
	l.own = asset.ReportsIn(l.written(record.OpAdd, asset.FieldReports), l.written(record.OpAdd, asset.FieldReadings), l.stored)
	l.merged = maps.Clone(l.stored)
	maps.Copy(l.merged, l.own)
	crossed := slices.DeleteFunc(slices.Sorted(maps.Keys(l.own)), func(source string) bool { return len(l.unseenReports(source)) == 0 })
	if !l.creates && len(crossed) == 0 && !slices.ContainsFunc(e.Mutations, l.meetsUnseenValue) {
		return nil, false
	}
	l.history, _ = d.History(state.ID) // without it, the next inventory corrects the software
	l.drop(func(m record.Mutation) bool {
		return m.Op == record.OpCreate || l.creates && (m.Field == asset.FieldStatus || m.Field == trait.FieldSource)
	})
	for _, source := range crossed {
		l.mergeReports(source)
	}
	l.settleAttributes()
	l.settleLinks()
	l.settleSoftware()
	return l.mutations, true
}

// written returns the texts that the original edit adds to a set, or removes from it.
func (l *lateInventory) written(op record.Op, field string) (texts []string) {
	for _, m := range l.edit.Mutations {
		if m.Op == op && m.Field == field {
			texts = append(texts, m.Value.AsText())
		}
	}
	return texts
}

// unseenReports returns the edits that stored those of a source's readings which the inventory does not replace.
func (l *lateInventory) unseenReports(source string) (edits []record.EditID) {
	replaced := l.written(record.OpRemove, asset.FieldReadings)
	for _, element := range l.state.Fields[asset.FieldReadings].Elements {
		text := element.Value.AsText()
		if l.stored[source] != nil && !slices.Contains(replaced, text) && asset.SourceOfHalf(text) == source {
			edits = append(edits, element.Adds...)
		}
	}
	return edits
}

func (l *lateInventory) meetsUnseenValue(m record.Mutation) bool {
	return m.Op == record.OpSet && slices.ContainsFunc(l.state.Fields[m.Field].Values, func(held record.Held) bool {
		return !slices.Contains(m.Seen, held.Edit)
	})
}

func (l *lateInventory) drop(is func(record.Mutation) bool) {
	l.mutations = slices.DeleteFunc(l.mutations, is)
}

func (l *lateInventory) mutate(op record.Op, field string, value record.Value) {
	m := record.Mutation{Op: op, Record: l.state.ID, Field: field, Value: value, On: l.on}
	if op == record.OpSet {
		m.Seen = l.state.SeenIn(field)
	}
	l.state.FillSeen(&m)
	l.mutations = append(l.mutations, m)
}

// mergeReports stores one report of a source in place of the two concurrent ones.
func (l *lateInventory) mergeReports(source string) {
	isOfSource := func(half string) bool { return asset.SourceOfHalf(half) == source }
	if !slices.ContainsFunc(l.written(record.OpAdd, asset.FieldReports), isOfSource) { // it confirms the description that its device had
		since := l.rowsSinceBase()
		at := slices.IndexFunc(since, func(row record.Change) bool {
			return row.Field == asset.FieldReports && isOfSource(row.From.AsText())
		})
		if at >= 0 {
			l.own[source].Description = asset.ReportsIn([]string{since[at].From.AsText()}, nil, nil)[source].Description
		}
	}
	merged := asset.MergeReports(l.stored[source], l.own[source])
	l.merged[source] = merged
	replace := func(field, half string) {
		l.drop(func(m record.Mutation) bool {
			return m.Field == field && isOfSource(m.Value.AsText())
		})
		l.mutate(record.OpAdd, field, record.Text(half))
		for _, text := range l.state.Texts(field) {
			if text != half && isOfSource(text) {
				l.mutate(record.OpRemove, field, record.Text(text))
			}
		}
	}
	replace(asset.FieldReports, asset.WithReportHalf(nil, source, merged.Description, merged.LastObserved())[0])
	replace(asset.FieldReadings, asset.WithReportHalf(nil, source, merged.Readings, merged.LastObserved())[0])
}

// settleAttributes gives each field that either inventory has set the value of the source that wins it. A manual entry stays.
func (l *lateInventory) settleAttributes() {
	kind, _ := l.desk.Kinds().Kind(asset.Asset)
	for _, field := range kind.Fields {
		sets := func(m record.Mutation) bool { return m.Op == record.OpSet && m.Field == field.Name }
		isSet, current := slices.ContainsFunc(l.mutations, sets), l.state.Shown(field.Name)
		var value record.Value
		if sources := l.rules.Sources(l.merged, field.Name); len(sources) > 0 {
			value = asset.ParseValue(field, l.merged[sources[0]].Values[field.Name])
		}
		switch source := l.rules.SourceOf(l.state, l.stored, field); {
		case field.Name == asset.FieldInventoriedOn || field.Name == asset.FieldReportedAt:
		case source == asset.SourceManual, value == nil && l.creates && len(current) > 0: // the latter is an assumed name or class
			l.drop(sets)
		case value == nil:
		case isSet && l.rules.Agrees(field.Name, current, value):
			l.drop(sets)
			l.mutate(record.OpSet, field.Name, current) // so that the history ends with the value that stays
		case isSet, l.stored[source] != nil && !l.rules.Agrees(field.Name, current, value):
			l.drop(sets)
			l.mutate(record.OpSet, field.Name, value)
		}
	}
}

// settleLinks makes the asset's reported links follow the merged reports.
func (l *lateInventory) settleLinks() {
	reports := func(all asset.Reports, link record.Value) bool {
		return slices.ContainsFunc(slices.Collect(maps.Values(all)), func(report *asset.Report) bool {
			return slices.ContainsFunc(report.Relations, func(r asset.ReportedRelation) bool {
				return !r.Manual && record.Link{As: r.As, To: r.To}.Value().Equal(link)
			})
		})
	}
	l.drop(func(m record.Mutation) bool {
		return m.Field == record.FieldLinks && (m.Op == record.OpRemove) == reports(l.merged, m.Value)
	})
	for _, link := range record.LinksOf(l.state) {
		if reports(l.stored, link.Value()) && !reports(l.merged, link.Value()) {
			l.mutate(record.OpRemove, record.FieldLinks, link.Value())
		}
	}
}

// settleSoftware keeps the list of the inventory that wins it. The edit has only the difference to what its device had, so if it wins,
// the other's difference is taken back.
func (l *lateInventory) settleSoftware() {
	sources := l.rules.Sources(l.merged, asset.FieldSoftware)
	if len(sources) == 0 {
		return
	}
	own, stored := l.own[sources[0]], cmp.Or(l.stored[sources[0]], &asset.Report{})
	if own == nil || asset.CompareReports(own, stored, asset.FieldSoftware) < 0 {
		l.drop(func(m record.Mutation) bool { return m.Field == asset.FieldSoftware })
		return
	}
	isManual := asset.ManualPrograms(l.state, l.history, desk.ActionImport)
	l.drop(func(m record.Mutation) bool { return m.Field == asset.FieldSoftware && isManual[m.Value.AsText()] })
	mentioned := slices.Concat(l.written(record.OpAdd, asset.FieldSoftware), l.written(record.OpRemove, asset.FieldSoftware))
	takeBack := func(op record.Op, program string) {
		if program != "" && !isManual[program] && !slices.Contains(mentioned, program) {
			l.mutate(op, asset.FieldSoftware, record.Text(program))
		}
	}
	if l.creates {
		for _, program := range l.state.Texts(asset.FieldSoftware) {
			takeBack(record.OpRemove, program)
		}
		return
	}
	unseen := l.unseenReports(sources[0])
	for _, row := range l.rowsSinceBase() {
		if row.Field == asset.FieldSoftware && slices.Contains(unseen, row.Edit) && row.Edit.Device != l.edit.ID.Device {
			takeBack(record.OpRemove, row.To.AsText())
			takeBack(record.OpAdd, row.From.AsText())
		}
	}
}

// rowsSinceBase returns the history after the committed report that the inventory replaces, or none if that is not found.
func (l *lateInventory) rowsSinceBase() []record.Change {
	var seen []record.EditID
	for _, m := range l.edit.Mutations {
		if m.Op == record.OpRemove && m.Field == asset.FieldReadings {
			seen = append(seen, m.Seen...)
		}
	}
	for i, row := range slices.Backward(l.history) {
		if slices.Contains(seen, row.Edit) && row.Commit > 0 {
			return l.history[i+1:]
		}
	}
	return nil
}

// keepLatestInventoryDate resolves the sync conflict between two devices that inventoried an asset on different days.
func keepLatestInventoryDate(c *desk.EffectContext) []record.Mutation {
	dates := c.State.Fields[asset.FieldInventoriedOn]
	if c.State.Kind != asset.Asset || len(dates.Conflicts()) == 0 {
		return nil
	}
	latest := dates.Values[0].Value.AsInstant()
	for _, held := range dates.Values {
		latest = max(latest, held.Value.AsInstant())
	}
	return []record.Mutation{c.State.SetMutation(asset.FieldInventoriedOn, record.Instant(latest))}
}
