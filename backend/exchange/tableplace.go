package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/contract/supplier"
)

// placeSeparator stands between the parts of a location.
const placeSeparator = " > "

// place is a location or a postal address that several columns describe.
type place struct {
	field    string
	columns  []int // in the order in which their cells are joined
	isPostal bool
	// labelled holds the columns whose numbers mean nothing without their heading, as in "Floor 2".
	labelled []int
	// attached holds the columns that follow the one before with only a space, as a street and its house number do.
	attached []int
}

// findPlaces notes the fields whose columns are joined. A supplier has no field for its address, which becomes one of its details.
func (t *Table) findPlaces() {
	t.places = nil
	if t.snipe != nil {
		return
	}
	for _, field := range t.kind.Fields {
		if isPlace(t.kind, field) {
			t.addPlace(place{field: field.Name, isPostal: field.Name == identity.FieldAddress})
		}
	}
	if t.kind.Name == supplier.Supplier {
		t.addPlace(place{field: trait.FieldOtherDetails, isPostal: true})
	}
}

// isPlace reports whether several columns for a field are joined as the parts of a location or of an address.
func isPlace(kind *record.Kind, field record.Definition) bool {
	return field.Name == identity.FieldAddress || field.Target == identity.Location && field.Name != identity.FieldParentLocation ||
		kind.Name == identity.Location && field.Name == kind.Title
}

// areOnePart reports whether two headings name the same part of a place, and so cannot both be joined.
func areOnePart(field, a, b string) bool {
	isPostal := field == identity.FieldAddress
	name := vocabulary.PartOfPlace(a, isPostal).Name
	return name != "" && name == vocabulary.PartOfPlace(b, isPostal).Name
}

// addPlace finds and orders the columns of a place, and keeps it if there are several. Two columns for the same part, such as an old and a
// new room, compete as those of any field do.
func (t *Table) addPlace(p place) {
	parts := map[int]vocabulary.PlacePart{}
	for _, i := range t.order {
		if t.targets[i] != p.field || vocabulary.IsFallback(t.kind.Name, t.Headings[i]) {
			continue
		}
		if vocabulary.IsPreferred(t.Headings[i]) {
			return
		}
		part := vocabulary.PartOfPlace(t.Headings[i], p.isPostal)
		competes := slices.ContainsFunc(p.columns, func(other int) bool {
			return part.Name != "" && parts[other].Name == part.Name && len(t.sample.columns[other]) > 0
		})
		isOtherDetail := p.field == trait.FieldOtherDetails &&
			(!part.IsKnown || part.NeedsLabel || strings.HasSuffix(vocabulary.Normalise(t.Headings[i]), " id") ||
				t.sample.columns[i].Most(vocabulary.IsAssetState)) // "State" may be a status.
		isCountryID := part.Name == "country" && t.sample.columns[i].All(isDigits)
		if competes || isOtherDetail || isCountryID {
			continue
		}
		if parts[i], p.columns = part, append(p.columns, i); part.NeedsLabel {
			p.labelled = append(p.labelled, i)
		}
	}
	slices.SortStableFunc(p.columns, func(a, b int) int { return parts[a].Rank - parts[b].Rank })
	for n := 1; n < len(p.columns); n++ {
		if a, b := parts[p.columns[n-1]], parts[p.columns[n]]; a.Rank == b.Rank && a.IsNumber != b.IsNumber {
			p.attached = append(p.attached, p.columns[n])
		}
	}
	if len(p.columns) > 1 && (p.field != trait.FieldOtherDetails || parts[p.columns[0]].IsStreet || parts[p.columns[0]].IsNumber) {
		t.places = append(t.places, p)
	}
}

// placeOf returns the place to which a column contributes, or nil.
func (t *Table) placeOf(column int) *place {
	for i := range t.places {
		if slices.Contains(t.places[i].columns, column) {
			return &t.places[i]
		}
	}
	return nil
}

// joinPlace returns the row's parts of a place as one text.
func (t *Table) joinPlace(p *place, cells []string) string {
	if p.isPostal {
		return strings.Join(t.placeParts(p, cells), ", ")
	}
	return strings.Join(t.placeParts(p, cells), placeSeparator)
}

// placeParts returns the row's parts of a place in order. It leaves out only placeholders and parts that equal an earlier one. A cell that
// holds a path counts as its levels.
func (t *Table) placeParts(p *place, cells []string) (parts []string) {
	field, _ := t.kind.Field(p.field)
	last := -1
	for n, i := range p.columns {
		cell := withoutZeroDecimal(joinLines(cells[i]))
		isEmpty := isBlank(cell) || vocabulary.IsNoValue(cell) || strings.EqualFold(cell, "unknown") || t.isEmptyName(field, i, cell)
		if isEmpty && !t.namesRecord(field.Target, cell) {
			continue
		}
		if slices.Contains(p.labelled, i) && shape.IsShortCode(cell) {
			cell = vocabulary.PlaceLabel(strings.TrimPrefix(t.Headings[i], "u_")) + " " + cell
		}
		follows := last == n-1
		if last = n; follows && len(parts) > 0 && slices.Contains(p.attached, i) {
			if at := len(parts) - 1; !slices.Contains(strings.Fields(parts[at]), cell) {
				parts[at] += " " + cell
			}
			continue
		}
		earlier := parts
		for part := range strings.SplitSeq(cell, placeSeparator) {
			if !slices.ContainsFunc(earlier, func(other string) bool { return strings.EqualFold(other, part) }) {
				parts = append(parts, part)
			}
		}
	}
	return parts
}
