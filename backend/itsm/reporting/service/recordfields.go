package service

import (
	"slices"
	"sync"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/metrics"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// recordFields returns the fields of the records of some kinds: the stored ones, those that every list has, and the computed ones.
func (b *reportBuilder) recordFields(kinds []string) (fields []*field) {
	var common []*field
	for _, name := range kinds {
		kind, known := b.Kinds.Kind(name)
		if !known {
			continue
		}
		for i := range kind.Fields {
			if definition := &kind.Fields[i]; metrics.IsStored(kind, definition) {
				fields = append(fields, b.storedField(kinds, definition))
			}
		}
		if common == nil {
			common = slices.Concat(b.commonFields(kinds), b.listFields(kind), b.computedFields(kind))
		}
	}
	return withoutRepeatedNames(append(fields, common...))
}

// newField returns a field without a source of values.
func (b *reportBuilder) newField(name string, label i18n.Text, fieldType string) *field {
	return &field{
		ReportField: ReportField{Name: name, Label: b.localizer.Text(label), Type: fieldType}, aliases: []string{label.String()},
		keyLabel: func(key string) string { return key },
	}
}

// storedField returns the report field for a field that facts store.
func (b *reportBuilder) storedField(kinds []string, definition *record.Definition) *field {
	f := b.newField(definition.Name, i18n.Term(definition.Label), typeText)
	f.isSet = definition.Rule == record.RuleSet
	switch definition.Type {
	case record.TypeInteger:
		f.Type, f.number = metrics.Number, b.storedNumber(f.Name)
	case record.TypeMoney:
		f.Type, f.number = metrics.Money, b.storedAmount(f.Name)
	case record.TypeInstant:
		if f.Type, f.number = typeDate, b.storedNumber(f.Name); definition.Day {
			f.number = startOfStoredDay(f.number, b.localizer.Location)
		}
	case record.TypeRef:
		f.Type, f.Target, f.keyLabel = typeRef, definition.Target, b.recordLabel
	case record.TypeFlag:
		b.withChoices(f, b.flagChoices)
	case record.TypeChoice:
		b.withChoices(f, func() []site.Choice { return b.choicesOf(kinds, definition.Name) })
	}
	if f.Name == trait.FieldForm {
		f.choices = sync.OnceValue(b.formChoices)
	}
	if f.number == nil {
		f.attribute = b.storedKeys(f.Name)
	}
	if definition.Denominates && f.Name == record.FieldCurrency {
		f.attribute = func() *metrics.Attribute { return metrics.SingleKey(b.storedCurrency()) }
	}
	return f
}

func (b *reportBuilder) storedNumber(name string) numberFunc {
	column := b.cached.Column(metrics.ColumnName{Field: name, IsNumber: true})
	return func(_ *metrics.Facts, f *metrics.Packed) (int64, bool) { return f.Number(column) }
}

func (b *reportBuilder) storedKeys(name string) func() *metrics.Attribute {
	return b.columnKeys(metrics.ColumnName{Field: name})
}

func (b *reportBuilder) columnKeys(name metrics.ColumnName) func() *metrics.Attribute {
	return func() *metrics.Attribute {
		column := b.cached.Column(name)
		return &metrics.Attribute{Keys: func(into []string, facts *metrics.Facts, f *metrics.Packed, _ *metrics.Point) []string {
			return facts.AppendTexts(into, f, column)
		}}
	}
}

// startOfStoredDay converts a date without a time to the start of that day in zone, so that it is grouped and filtered like an instant.
func startOfStoredDay(stored numberFunc, zone *time.Location) numberFunc {
	starts := map[int64]int64{}
	return func(facts *metrics.Facts, f *metrics.Packed) (int64, bool) {
		at, found := stored(facts, f)
		start, known := starts[at]
		if found && !known {
			start = sla.DateFromStored(time.UnixMilli(at), zone).Midnight(zone).UnixMilli()
			starts[at] = start
		}
		return start, found
	}
}

// withChoices makes f a choice field, whose keys are labelled by its choices.
func (b *reportBuilder) withChoices(f *field, choices func() []site.Choice) *field {
	f.Type, f.choices = typeChoice, sync.OnceValue(choices)
	f.keyLabel = func(key string) string {
		if at := indexOfChoice(f.choices(), key); at >= 0 {
			return b.localizer.Term(f.choices()[at].Label)
		}
		return key
	}
	return f
}

func indexOfChoice(choices []site.Choice, key string) int {
	return slices.IndexFunc(choices, func(choice site.Choice) bool { return choice.Key == key })
}

// choicesOf returns the choices that a field has in any of the kinds.
func (b *reportBuilder) choicesOf(kinds []string, name string) (choices []site.Choice) {
	for _, kind := range kinds {
		for _, choice := range site.ChoicesWithRemoved(b.Services, kind, name) {
			if indexOfChoice(choices, choice.Key) < 0 {
				choices = append(choices, choice)
			}
		}
	}
	if name == trait.FieldStatus && slices.ContainsFunc(kinds, b.isMovable) {
		for _, phase := range []string{query.PhaseMerged, query.PhaseMoved} {
			choices = append(choices, site.Choice{Key: phase, Label: site.SupersededLabels[phase]})
		}
	}
	return choices
}

func (b *reportBuilder) isMovable(kind string) bool { return b.Kinds.Has(kind, trait.Movable) }

func (b *reportBuilder) choice(key string, label i18n.Text) site.Choice {
	return site.Choice{Key: key, Label: b.localizer.Text(label)}
}

func (b *reportBuilder) flagChoices() []site.Choice {
	return []site.Choice{b.choice(metrics.Yes, i18n.T("api.yes", "Yes")), b.choice(metrics.No, i18n.T("api.no", "No"))}
}

// siteChoices returns the code and the name of each site.
func (b *reportBuilder) siteChoices() (choices []site.Choice) {
	for _, state := range b.Cache.Find(identity.Site, nil) {
		choices = append(choices, site.Choice{Key: state.Text(identity.FieldCode), Label: state.Text(identity.FieldTitle)})
	}
	return choices
}

func (b *reportBuilder) phaseChoices() []site.Choice {
	return []site.Choice{
		b.choice(string(workflow.Open), i18n.T("reporting.phaseOpen", "Open")),
		b.choice(string(workflow.Paused), i18n.T("reporting.phasePaused", "On hold")),
		b.choice(string(workflow.Resolved), i18n.T("reporting.phaseResolved", "Resolved")),
		b.choice(string(workflow.Closed), i18n.T("reporting.phaseClosed", "Closed")),
		b.choice(desk.PhaseMerged, i18n.T("reporting.phaseMerged", "Merged")),
		b.choice(desk.PhaseMoved, i18n.T("reporting.phaseMoved", "Moved to another site")),
	}
}

// recordLabel returns the title of the record whose id is key.
func (b *reportBuilder) recordLabel(key string) string {
	id, _ := uuid.Parse(key) // the zero id has no title either
	if title := b.Ref(id).TitleOrEmpty(); title != "" {
		return title
	}
	return b.localizer.Text(i18n.T("reporting.unknownRecord", "Not on this device"))
}

// commonFields returns the fields that facts store for every record, although no kind defines them.
func (b *reportBuilder) commonFields(kinds []string) []*field {
	created := b.newField(metrics.FieldCreated, i18n.T("api.columnCreated", "Created"), typeDate)
	changed := b.newField(metrics.FieldChanged, i18n.T("api.columnUpdated", "Updated"), typeDate)
	created.number, changed.number = b.storedNumber(created.Name), b.storedNumber(changed.Name)
	site := b.dimensionField(metrics.Site)
	site.attribute = b.storedKeys(metrics.FieldSite)
	fields := []*field{created, changed, site}
	if _, hasWorkflow := b.Desk.Workflow(kinds[0]); hasWorkflow {
		phase := b.newField(metrics.FieldPhase, i18n.T("reporting.phase", "Status category"), typeChoice)
		phase.attribute = b.storedKeys(phase.Name)
		fields = append(fields, b.withChoices(phase, b.phaseChoices))
	}
	return fields
}

// listFields returns the fields that are read from a kind's list, because facts do not hold them: the title, the next SLA deadline and
// the numbers of linked records.
func (b *reportBuilder) listFields(kind *record.Kind) (fields []*field) {
	table := b.Tables.For(kind.Name)
	if definition, exists := kind.Field(kind.Title); exists {
		title := b.newField(kind.Title, i18n.Term(definition.Label), typeText)
		title.attribute = func() *metrics.Attribute {
			return metrics.SingleKey(func(_ *metrics.Facts, f *metrics.Packed) string {
				row, _ := table.Row(f.ID)
				return row.Title
			})
		}
		fields = append(fields, title)
	}
	if kind.Has(trait.HasSLA) {
		due := b.newField(query.OrderDue, i18n.T("api.columnDue", "Next due"), typeDate)
		due.number = func(_ *metrics.Facts, f *metrics.Packed) (int64, bool) {
			row, _ := table.Row(f.ID)
			return row.Due.Time().UnixMilli(), row.Due != 0
		}
		fields = append(fields, due)
	}
	for _, counted := range kind.Counted {
		count := b.newField(counted.Name, i18n.Term(counted.Label), metrics.Number)
		count.number = func(_ *metrics.Facts, f *metrics.Packed) (int64, bool) {
			return int64(table.CountLinked(f.ID, &counted)), true
		}
		fields = append(fields, count)
	}
	return fields
}
