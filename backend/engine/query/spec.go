package query

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// Facets that every table has beside those of its kinds' definitions.
const (
	FacetKind  = "kind"
	FacetSite  = "site"
	FacetPhase = "phase" // open, paused, resolved or closed, by the life cycle, or what the desk puts in its place
	FacetMark  = "mark"  // MarkPending, MarkConflict, MarkParked
)

// None is the key of rows that have no value in a facet.
const None = "-"

// Keys of FacetMark.
const (
	MarkPending  = "pending"
	MarkConflict = "conflict"
	MarkParked   = "parked"
)

// Orders that every table has.
const (
	OrderNumber  = "number"
	OrderTitle   = "title"
	OrderCreated = "createdAt"
	OrderChanged = "changedAt"
	OrderStatus  = "status"
	OrderDue     = "due"
)

// Phase tells the phase of a record in its kind's life cycle, or "".
type Phase func(*record.State) string

// SpecFor derives a table's specification from the definitions of its kinds, which share one table.
func SpecFor(kinds []record.Kind, phase Phase) Spec {
	var spec Spec
	state := ""
	for _, kind := range kinds {
		spec.Kinds = append(spec.Kinds, kind.Name)
	}
	spec.Facets = []Facet{
		{Name: FacetKind, Values: func(s *Source) []string { return []string{s.State.Kind} }},
		{Name: FacetSite, Values: siteOf},
		{Name: FacetMark, Values: marks},
	}
	spec.Orders = []Order{
		{Name: OrderNumber, Key: numberKey},
		{Name: OrderDue, Date: func(r *Row) clock.Stamp { return orNever(r.Due) }},
		{Name: OrderCreated, Date: func(r *Row) clock.Stamp { return r.Created }},
		{Name: OrderChanged, Date: func(r *Row) clock.Stamp { return r.Changed }},
	}
	for _, field := range fieldsOf(kinds) {
		if field.Rule == record.RuleState {
			state = field.Name
		}
		if isCounted(field) {
			spec.Facets = append(spec.Facets, Facet{Name: field.Name, Values: valuesOf(field), Set: field.Rule == record.RuleSet})
			spec.Orders = append(spec.Orders, Order{Name: field.Name, Facet: field.Name})
		}
		if field.Type == record.TypeInstant && field.Rule == record.RuleRegister {
			place := len(spec.Moments)
			spec.Moments = append(spec.Moments, Moment{Name: field.Name, Value: func(s *Source) clock.Stamp { return s.State.Shown(field.Name).AsInstant() }})
			spec.Orders = append(spec.Orders, Order{Name: field.Name, Date: func(r *Row) clock.Stamp { return orNever(r.moment(place)) }})
		}
		if isFigure(field) {
			place := len(spec.Moments)
			spec.Moments = append(spec.Moments, Moment{Name: field.Name, Value: func(s *Source) clock.Stamp { return figureOf(s.State.Shown(field.Name)) }})
			spec.Orders = append(spec.Orders, Order{Name: field.Name, Figure: true, Date: func(r *Row) clock.Stamp { return r.moment(place) }})
		}
		if field.Filter {
			spec.Facets = append(spec.Facets, Facet{Name: field.Name, Values: valuesOf(field), Quiet: true, Set: field.Rule == record.RuleSet})
		}
		if field.Filter && !isCounted(field) && field.Type == record.TypeText && field.Rule != record.RuleSet {
			spec.Orders = append(spec.Orders, Order{Name: field.Name, Facet: field.Name})
		}
	}
	for _, kind := range kinds {
		for _, counted := range kind.Counted {
			spec.Orders = append(spec.Orders, Order{Name: counted.Name, Counted: &counted})
		}
	}
	spec.Orders = append(spec.Orders, Order{Name: OrderTitle, Key: titleKey})
	if state != "" {
		spec.Facets = append(spec.Facets, Facet{Name: FacetPhase, Values: func(s *Source) []string {
			return some(phase(s.State))
		}})
	}
	return spec
}

// isCounted says whether lists count what a field can be and filter by it. What people choose from a few words always is, whatever its definition says.
func isCounted(field record.Definition) bool {
	chosen := field.Rule == record.RuleRegister && (field.Type == record.TypeChoice || field.Type == record.TypeFlag)
	return field.Name != FacetSite && (field.Facet || chosen)
}

func isFigure(field record.Definition) bool {
	return (field.Type == record.TypeInteger || field.Type == record.TypeMoney) && (field.Rule == record.RuleRegister || field.Rule == record.RuleUnique)
}

// figureOf keeps a number where dates are kept, so that tables sort and cut by it alike; zero: there is none.
func figureOf(value record.Value) clock.Stamp {
	if len(value) == 0 {
		return 0
	}
	return Figure(value.AsInteger())
}

// LeastFigure is the place of the smallest number. What has none stands before it, so that the largest come first without gaps.
const LeastFigure clock.Stamp = 1

// Figureless is the range of what has no number.
var Figureless = Range{To: LeastFigure}

// Figure is the place of a number among the others of its order. Numbers beyond half of what fits share the outermost places.
func Figure(number int64) clock.Stamp {
	const most = math.MaxInt64 / 2
	return clock.Stamp(max(-most+1, min(number, most-1)) + most)
}

// fieldsOf gives the fields of kinds that share a table, each once.
func fieldsOf(kinds []record.Kind) []record.Definition {
	var fields []record.Definition
	for _, kind := range kinds {
		for _, field := range kind.Fields {
			if !slices.ContainsFunc(fields, func(f record.Definition) bool { return f.Name == field.Name }) {
				fields = append(fields, field)
			}
		}
	}
	return fields
}

// never is the date of what has none: it comes last.
const never clock.Stamp = math.MaxInt64

func orNever(date clock.Stamp) clock.Stamp { return cmp.Or(date, never) }

// siteOf names the site that a record lives in; one that all sites share says itself where it belongs, if anywhere.
func siteOf(s *Source) []string {
	if site := s.State.Space.Site(); site != "" {
		return some(site)
	}
	return some(s.State.Shown(FacetSite).AsText())
}

func some(key string) []string {
	if key == "" {
		return nil
	}
	return []string{key}
}

func orNone(keys []string) []string {
	if len(keys) == 0 {
		return []string{None}
	}
	return keys
}

func marks(s *Source) []string {
	var keys []string
	if s.State.Pending > 0 {
		keys = append(keys, MarkPending)
	}
	if s.Conflicts > 0 {
		keys = append(keys, MarkConflict)
	}
	if s.Parked > 0 {
		keys = append(keys, MarkParked)
	}
	return keys
}

// numberKey sorts "INC-LYO-00042" by its digits, and what has no number yet after all that has.
func numberKey(row *Row) Key {
	number := row.Number
	digits := len(number)
	for digits > 0 && number[digits-1] >= '0' && number[digits-1] <= '9' {
		digits--
	}
	n, err := strconv.ParseInt(number[digits:], 10, 64)
	if err != nil {
		return Key{Number: 1 << 62, Text: row.Provisional}
	}
	return Key{Number: n, Text: number[:digits]}
}

func titleKey(row *Row) Key { return Key{Text: strings.ToLower(row.Title)} }

func valuesOf(field record.Definition) func(*Source) []string {
	if field.Rule == record.RuleSet {
		return func(s *Source) []string {
			members := s.State.Fields[field.Name].Elements
			keys := make([]string, 0, len(members))
			for _, member := range members {
				keys = append(keys, textOf(member.Value))
				if link, ok := record.LinkIn(member.Value); ok {
					keys = append(keys, linkKey(link.As, link.To))
				}
			}
			return keys
		}
	}
	if field.Type == record.TypeFlag {
		return func(s *Source) []string { return orNone(some(flagOf(s.State.Shown(field.Name)))) }
	}
	return func(s *Source) []string { return orNone(some(textOf(s.State.Shown(field.Name)))) }
}

// linkKey is the key of a link with what it means; without that, a link has the id of the other record as its key.
func linkKey(as string, to record.ID) string { return as + ":" + to.String() }

// Keys of flags. Who never said has None.
const (
	Yes = "yes"
	No  = "no"
)

func flagOf(value record.Value) string {
	switch {
	case len(value) == 0:
		return ""
	case value.AsFlag():
		return Yes
	}
	return No
}

// textOf gives a value's key: a text as it is, a reference or a link as the id of the other record.
func textOf(value record.Value) string {
	if text := value.AsText(); text != "" {
		return text
	}
	if id := value.AsRef(); id != (record.ID{}) {
		return id.String()
	}
	if link, ok := record.LinkIn(value); ok {
		return link.To.String()
	}
	return ""
}
