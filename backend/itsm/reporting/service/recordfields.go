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
func (c fieldCatalogue) recordFields(kinds []string) (fields []*field) {
	var common []*field
	for _, name := range kinds {
		kind, known := c.Kinds.Kind(name)
		if !known {
			continue
		}
		for i := range kind.Fields {
			if definition := &kind.Fields[i]; metrics.IsStored(kind, definition) {
				fields = append(fields, c.storedField(kinds, definition))
			}
		}
		if common == nil {
			common = slices.Concat(c.commonFields(kinds), c.listFields(kind), c.computedFields(kind))
		}
	}
	return withoutRepeatedNames(append(fields, common...))
}

// newField returns a field without a source of values.
func (c fieldCatalogue) newField(name string, label i18n.Text, fieldType string) *field {
	return &field{
		ReportField: ReportField{Name: name, Label: c.localizer.Text(label), Type: fieldType}, aliases: []string{label.String()},
		keyLabel: func(key string) string { return key },
	}
}

// storedField returns the report field for a field that facts store.
func (c fieldCatalogue) storedField(kinds []string, definition *record.Definition) *field {
	f := c.newField(definition.Name, i18n.Term(definition.Label), typeText)
	f.isSet = definition.Rule == record.RuleSet
	switch definition.Type {
	case record.TypeInteger:
		f.Type, f.number = metrics.Number, c.storedNumber(f.Name)
	case record.TypeMoney:
		f.Type, f.number = metrics.Money, c.storedNumber(f.Name)
	case record.TypeInstant:
		if f.Type, f.number = typeDate, c.storedNumber(f.Name); definition.Day {
			f.number = startOfStoredDay(f.number, c.localizer.Location)
		}
	case record.TypeRef:
		f.Type, f.Target, f.keyLabel = typeRef, definition.Target, c.recordLabel
	case record.TypeFlag:
		c.withChoices(f, c.flagChoices)
	case record.TypeChoice:
		c.withChoices(f, func() []site.Choice { return c.choicesOf(kinds, definition.Name) })
	}
	if f.number == nil {
		f.attribute = c.storedKeys(f.Name)
	}
	return f
}

func (c fieldCatalogue) storedNumber(name string) numberFunc {
	column := c.cached.Column(metrics.ColumnName{Field: name, IsNumber: true})
	return func(_ *metrics.Facts, f *metrics.Packed) (int64, bool) { return f.Number(column) }
}

func (c fieldCatalogue) storedKeys(name string) func() *metrics.Attribute {
	return func() *metrics.Attribute {
		column := c.cached.Column(metrics.ColumnName{Field: name})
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
func (c fieldCatalogue) withChoices(f *field, choices func() []site.Choice) *field {
	f.Type, f.choices = typeChoice, sync.OnceValue(choices)
	f.keyLabel = func(key string) string {
		if at := indexOfChoice(f.choices(), key); at >= 0 {
			return c.localizer.Term(f.choices()[at].Label)
		}
		return key
	}
	return f
}

func indexOfChoice(choices []site.Choice, key string) int {
	return slices.IndexFunc(choices, func(choice site.Choice) bool { return choice.Key == key })
}

// choicesOf returns the choices that a field has in any of the kinds.
func (c fieldCatalogue) choicesOf(kinds []string, name string) (choices []site.Choice) {
	for _, kind := range kinds {
		for _, choice := range c.Choices(kind, name) {
			if indexOfChoice(choices, choice.Key) < 0 {
				choices = append(choices, choice)
			}
		}
	}
	if name == trait.FieldStatus && slices.ContainsFunc(kinds, c.isMovable) {
		for _, phase := range []string{query.PhaseMerged, query.PhaseMoved} {
			choices = append(choices, site.Choice{Key: phase, Label: site.SupersededLabels[phase]})
		}
	}
	return choices
}

func (c fieldCatalogue) isMovable(kind string) bool { return c.Kinds.Has(kind, trait.Movable) }

func (c fieldCatalogue) choice(key string, label i18n.Text) site.Choice {
	return site.Choice{Key: key, Label: c.localizer.Text(label)}
}

func (c fieldCatalogue) flagChoices() []site.Choice {
	return []site.Choice{c.choice(metrics.Yes, i18n.T("api.yes", "Yes")), c.choice(metrics.No, i18n.T("api.no", "No"))}
}

// siteChoices returns the code and the name of each site.
func (c fieldCatalogue) siteChoices() (choices []site.Choice) {
	for _, state := range c.Cache.Find(identity.Site, nil) {
		choices = append(choices, site.Choice{Key: state.Text(identity.FieldCode), Label: state.Text(identity.FieldTitle)})
	}
	return choices
}

func (c fieldCatalogue) phaseChoices() []site.Choice {
	return []site.Choice{
		c.choice(string(workflow.Open), i18n.T("reporting.phaseOpen", "Open")),
		c.choice(string(workflow.Paused), i18n.T("reporting.phasePaused", "On hold")),
		c.choice(string(workflow.Resolved), i18n.T("reporting.phaseResolved", "Resolved")),
		c.choice(string(workflow.Closed), i18n.T("reporting.phaseClosed", "Closed")),
		c.choice(desk.PhaseMerged, i18n.T("reporting.phaseMerged", "Merged")),
		c.choice(desk.PhaseMoved, i18n.T("reporting.phaseMoved", "Moved to another site")),
	}
}

// recordLabel returns the title of the record whose id is key.
func (c fieldCatalogue) recordLabel(key string) string {
	id, _ := uuid.Parse(key) // the zero id has no title either
	if title := c.Ref(id).TitleOrEmpty(); title != "" {
		return title
	}
	return c.localizer.Text(i18n.T("reporting.unknownRecord", "Not on this device"))
}

// commonFields returns the fields that facts store for every record, although no kind defines them.
func (c fieldCatalogue) commonFields(kinds []string) []*field {
	created := c.newField(metrics.FieldCreated, i18n.T("api.columnCreated", "Created"), typeDate)
	changed := c.newField(metrics.FieldChanged, i18n.T("api.columnUpdated", "Updated"), typeDate)
	created.number, changed.number = c.storedNumber(created.Name), c.storedNumber(changed.Name)
	site := c.dimensionField(metrics.Site)
	site.attribute = c.storedKeys(metrics.FieldSite)
	fields := []*field{created, changed, site}
	if _, hasWorkflow := c.Desk.Workflow(kinds[0]); hasWorkflow {
		phase := c.newField(metrics.FieldPhase, i18n.T("reporting.phase", "Status category"), typeChoice)
		phase.attribute = c.storedKeys(phase.Name)
		fields = append(fields, c.withChoices(phase, c.phaseChoices))
	}
	return fields
}

// listFields returns the fields that are read from a kind's list, because facts do not hold them: the title, the next SLA deadline and
// the numbers of linked records.
func (c fieldCatalogue) listFields(kind *record.Kind) (fields []*field) {
	table := c.Tables.For(kind.Name)
	if definition, exists := kind.Field(kind.Title); exists {
		title := c.newField(kind.Title, i18n.Term(definition.Label), typeText)
		title.attribute = func() *metrics.Attribute {
			return metrics.SingleKey(func(_ *metrics.Facts, f *metrics.Packed) string {
				row, _ := table.Row(f.ID)
				return row.Title
			})
		}
		fields = append(fields, title)
	}
	if kind.Has(trait.HasSLA) {
		due := c.newField(query.OrderDue, i18n.T("api.columnDue", "Due"), typeDate)
		due.number = func(_ *metrics.Facts, f *metrics.Packed) (int64, bool) {
			row, _ := table.Row(f.ID)
			return row.Due.Time().UnixMilli(), row.Due != 0
		}
		fields = append(fields, due)
	}
	for _, counted := range kind.Counted {
		count := c.newField(counted.Name, i18n.Term(counted.Label), metrics.Number)
		count.number = func(_ *metrics.Facts, f *metrics.Packed) (int64, bool) {
			return int64(table.CountLinked(f.ID, &counted)), true
		}
		fields = append(fields, count)
	}
	return fields
}
