package service

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/service/sla"
)

// arrivalNote describes what a moved record's fields cannot show at the new site: conflicting values, and references to records that
// only the old site has. It returns "" if there are none.
func arrivalNote(d *desk.Desk, r record.Reader, old *record.State) (string, error) {
	kind, known := d.Kinds().Kind(old.Kind)
	if !known {
		return "", nil
	}
	var lines []i18n.Text
	for _, definition := range kind.Fields {
		field := old.Fields[definition.Name]
		for _, other := range field.Conflicts() {
			shown, _, err := describeValue(d, r, old, definition, other.Value)
			if err != nil {
				return "", err
			}
			if definition.Type != record.TypeMarkdown {
				shown = markdown.Escape(shown)
			}
			lines = append(
				lines,
				i18n.T(
					"relocation.moveConflictingValue", "{{.field}}: {{.value}} ({{.at}} UTC)", "field", i18n.Term(definition.Label),
					"value", shown, "at", other.When().Time().UTC(),
				),
			)
		}
		named := make([]record.Value, 0, 1+len(field.Elements))
		if len(field.Values) > 0 {
			named = append(named, field.Values[0].Value)
		}
		for _, element := range field.Elements {
			named = append(named, element.Value)
		}
		for _, value := range named {
			title, local, err := describeValue(d, r, old, definition, value)
			if err != nil {
				return "", err
			}
			if local && !namesCompanion(old.Kind, definition.Name) && definition.Name != asset.FieldSeenIn {
				lines = append(
					lines,
					i18n.T(
						"relocation.moveLocalValue", "{{.field}}: {{.value}}, available only at {{.site}}", "field",
						i18n.Term(definition.Label), "value", markdown.Escape(title), "site", old.Space.Site(),
					),
				)
			}
		}
	}
	if len(lines) == 0 {
		return "", nil
	}
	heading := i18n.T("relocation.moveAdditionalValues", "Additional values that this record had at {{.site}}:", "site", old.Space.Site())
	return d.Locale().Text(i18n.Join("\n\n- ", heading, i18n.Join("\n- ", lines...))), nil
}

// describeValue returns a field value of the record old as text. A reference yields the record's title, or its number if the title would
// escape its restriction, and any other empty value yields "(empty)". local is true if the value refers to a record that belongs to one
// site, not to the whole organisation.
func describeValue(
	d *desk.Desk, r record.Reader, old *record.State, definition record.Definition, value record.Value,
) (text string, local bool, err error) {
	if definition.Type != record.TypeRef {
		return cmp.Or(formatValue(d, old, definition, value), d.Locale().Text(i18n.T("relocation.moveEmptyValue", "(empty)"))), false, nil
	}
	state, err := r.Committed(value.AsRef())
	if err != nil || state == nil {
		return value.AsRef().String(), false, err
	}
	kind, known := d.Kinds().Kind(state.Kind)
	if !known {
		return value.AsRef().String(), false, nil
	}
	if !desk.KeepsRestriction(state, old) {
		return cmp.Or(state.Text(trait.FieldNumber), state.ID.String()), state.Space.Site() != "", nil
	}
	return cmp.Or(state.Shown(kind.Title).AsText(), state.ID.String()), state.Space.Site() != "", nil
}

// formatValue returns a value other than a reference as text in the organisation's language, or "" if it is empty.
func formatValue(d *desk.Desk, old *record.State, definition record.Definition, value record.Value) string {
	if len(value) == 0 {
		return ""
	}
	locale := d.Locale()
	switch definition.Type {
	case record.TypeInteger:
		return strconv.FormatInt(value.AsInteger(), 10)
	case record.TypeMoney:
		return d.Rulebook().Currencies.Amount(value.AsInteger(), old.Text(record.FieldCurrency)).Format(locale)
	case record.TypeFlag:
		if value.AsFlag() {
			return locale.Text(i18n.T("relocation.moveFlagSet", "Yes"))
		}
		return locale.Text(i18n.T("relocation.moveFlagUnset", "No"))
	case record.TypeInstant:
		at := value.AsInstant().Time().UTC()
		if definition.Day {
			return locale.Date(sla.DateFromStored(at, d.ZoneOf(old.Space)).Midnight(time.UTC))
		}
		return locale.DateTime(at) + " UTC"
	case record.TypeChoice:
		choices := definition.Choices
		if configured := d.Rulebook().Choices; configured != nil {
			choices = slices.Concat(configured(old.Kind, definition.Name), choices)
		}
		if at := slices.IndexFunc(choices, func(c record.Choice) bool { return c.Key == value.AsText() }); at >= 0 {
			return locale.Term(cmp.Or(choices[at].Label, choices[at].Key))
		}
	}
	return value.AsText()
}

// arrivalEntry returns the note with that text. It names the fields whose conflicting values it holds, so that it is erased with them.
func arrivalEntry(old *record.State, text string) record.Value {
	entry := map[string]record.Value{trait.ItemText: record.Text(text)}
	for name, field := range old.Fields {
		if len(field.Conflicts()) > 0 {
			entry[record.KeptFieldPrefix+name] = record.Flag(true)
		}
	}
	return record.Named(entry)
}
