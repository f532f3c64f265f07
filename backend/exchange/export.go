package exchange

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"math"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/access"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/itsm/monitoring/check"
	"holdfast/backend/itsm/ticket"
)

// exportLine is one record in the JSON Lines export.
type exportLine struct {
	Format   int                      `json:"format"`
	Kind     string                   `json:"kind"`
	ID       record.ID                `json:"id"`
	Space    record.Space             `json:"space"`
	Archived bool                     `json:"archived,omitempty"`
	Created  origin                   `json:"created"`
	Values   []valueLine              `json:"values"`
	Members  map[string][]any         `json:"members,omitempty"`
	Items    map[string][]itemLine    `json:"items,omitempty"`
	Sums     map[string]int64         `json:"sums,omitempty"`
	Others   map[string][]versionLine `json:"others,omitempty"` // values that lost a conflict, so that the export does not drop them

	Archival *origin `json:"archival,omitempty"` // who archived the record and when; earlier releases omit it
	// History holds the earlier values of a ticket's historyFields, oldest first. Earlier releases omit and ignore it.
	History map[string][]versionLine `json:"history,omitempty"`
	Native  bool                     `json:"native,omitempty"` // see ticket.IsNative
	// Currency is that of the amounts which name none. Earlier releases omit and ignore it.
	Currency string `json:"currency,omitempty"`
}

// origin says who did something, when and on which device.
type origin struct {
	By     record.ID `json:"by"`
	At     string    `json:"at"`
	Device string    `json:"device,omitempty"`
}

type valueLine struct {
	Field string `json:"field"`
	Value any    `json:"value"`
	Rule  string `json:"rule"`
	origin
}

type itemLine struct {
	ID    record.ID `json:"id"`
	Value any       `json:"value"`
	origin
}

// versionLine is a value that a field no longer shows: an earlier one, or one that lost a conflict.
type versionLine struct {
	Value any `json:"value"`
	origin
}

// lineFormat is the version of the export format.
const lineFormat = 1

// lineBytesMax bounds one line when it is read.
const lineBytesMax = 16 << 20

// Walker iterates over all records.
type Walker interface {
	EachView(ctx context.Context, yield func(*record.State) error) error
}

// Exportable gives all records and their histories.
type Exportable interface {
	Walker
	History(ctx context.Context, id record.ID) ([]record.Change, error)
}

// clusterKinds are the kinds that belong to one cluster and are neither exported nor imported.
var clusterKinds = []string{
	"device", "repository", "cluster", "sequence", "holder", identity.Invite, check.KindHistory,
	discovery.KindRange, discovery.KindScan, discovery.KindFinding,
	connection.KindSecret, connection.KindProgress, connection.KindDelivery, access.KindToken,
	connection.KindBrowserAccess, access.KindSignInMethod,
}

// Write exports every record as a line of JSON, except placeholders and those of clusterKinds. People and services come first, so that a
// record precedes those that refer to it, and numbered records are sorted by number. currency is that of amounts without one.
func Write(ctx context.Context, from Exportable, kinds record.Catalogue, currency string, to io.Writer) error {
	var states []*record.State
	err := from.EachView(ctx, func(state *record.State) error {
		if !slices.Contains(clusterKinds, state.Kind) && !state.IsPlaceholder() {
			states = append(states, state)
		}
		return nil
	})
	if err != nil {
		return err
	}
	rank := func(kind string) int {
		return slices.IndexFunc(kinds, func(k record.Kind) bool { return k.Name == kind })
	}
	slices.SortFunc(states, func(a, b *record.State) int {
		return cmp.Or(cmp.Compare(rank(a.Kind), rank(b.Kind)), cmp.Compare(a.Space.Unrestricted(), b.Space.Unrestricted()),
			cmp.Compare(numberRank(a), numberRank(b)), bytes.Compare(a.ID[:], b.ID[:]))
	})
	out := json.NewEncoder(to)
	out.SetEscapeHTML(false)
	for _, state := range states {
		if err := ctx.Err(); err != nil {
			return err
		}
		line := newExportLine(state)
		if kind, known := kinds.Kind(state.Kind); known && kind.IsDenominated(state) {
			line.Currency = currency
		}
		if ticket.IsTicket(state.Kind) {
			rows, err := from.History(ctx, state.ID)
			if err != nil {
				return err
			}
			line.addHistory(state, rows)
		}
		if err := out.Encode(line); err != nil {
			return fault.Wrap(
				err, fault.DiskFull, "exchange.Write",
				i18n.T(
					"exchange.exportFailed",
					"The export could not be written. Check that the destination has enough free space and try again.",
				),
			)
		}
	}
	return nil
}

// numberRank returns a record's position in its series of numbers. Records that have no number yet come last.
func numberRank(state *record.State) int64 {
	if number := state.Text(record.FieldNumber); number != "" {
		return record.SequenceNumber(number)
	}
	return math.MaxInt64
}

// originOf converts an origin to its export form. A backdated value is exported with the backdated time, not that of its edit.
func originOf(o record.Origin) origin {
	at := o.At
	if o.On != 0 {
		at = o.On
	}
	return origin{By: o.Author, At: at.Time().Format(timeLayout), Device: o.Edit.Device.String()}
}

// timeLayout keeps the milliseconds that stamps have.
const timeLayout = "2006-01-02T15:04:05.000Z07:00"

// newExportLine converts a record and all its fields, sorted by name, to an export line.
func newExportLine(state *record.State) exportLine {
	l := exportLine{
		Format: lineFormat, Kind: state.Kind, ID: state.ID, Space: state.Space, Archived: state.Archived, Created: originOf(state.Created),
		Values: []valueLine{}, Members: map[string][]any{}, Items: map[string][]itemLine{}, Sums: map[string]int64{},
		Others: map[string][]versionLine{},
	}
	if state.Archived {
		l.Archival = new(originOf(state.Origin(record.FieldArchived)))
	}
	names := make([]string, 0, len(state.Fields))
	for name := range state.Fields {
		if name != record.FieldArchived && name != ticket.FieldNative && !record.IsPlacementField(name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	for _, name := range names {
		field := state.Fields[name]
		l.addField(name, &field)
	}
	return l
}

// addField adds a field's current value, conflicting values, set members, list items and counter to the line.
func (l *exportLine) addField(name string, field *record.Field) {
	for i, version := range field.Values {
		if i == 0 {
			l.Values = append(l.Values, valueLine{name, valueToJSON(version.Value), string(field.Rule), originOf(version.Origin)})
			continue
		}
		l.Others[name] = append(l.Others[name], versionLine{valueToJSON(version.Value), originOf(version.Origin)})
	}
	for _, element := range field.Elements {
		l.Members[name] = append(l.Members[name], valueToJSON(element.Value))
	}
	for _, item := range field.Items {
		l.Items[name] = append(l.Items[name], itemLine{item.ID, valueToJSON(item.Value), originOf(item.Origin)})
	}
	if field.Sum != 0 {
		l.Sums[name] = field.Sum
	}
}

// valueToJSON returns readable JSON that valueFromJSON reads back to the same bytes. Anything that JSON cannot express becomes {"cbor":
// base64}.
func valueToJSON(value record.Value) any {
	if len(value) == 0 {
		return nil
	}
	for _, readable := range []any{value.AsText(), value.AsInteger(), value.AsFlag(), refToJSON(value), namedToJSON(value)} {
		if readable == nil {
			continue
		}
		if decoded, err := valueFromJSON(readable); err == nil && decoded.Equal(value) {
			return readable
		}
	}
	return map[string]any{"cbor": base64.StdEncoding.EncodeToString(value)}
}

// refToJSON returns {"ref": id} for a reference, and nil for any other value.
func refToJSON(value record.Value) any {
	if id := value.AsRef(); id != (record.ID{}) {
		return map[string]any{"ref": id.String()}
	}
	return nil
}

// namedToJSON returns {"named": parts} for a value with named parts, and nil for any other value.
func namedToJSON(value record.Value) any {
	named := value.AsNamed()
	if len(named) == 0 {
		return nil
	}
	parts := make(map[string]any, len(named))
	for name, part := range named {
		parts[name] = valueToJSON(part)
	}
	return map[string]any{"named": parts}
}

// valueFromJSON reverses valueToJSON. It returns an error for JSON that valueToJSON never writes, such as an array or a fraction.
func valueFromJSON(decoded any) (record.Value, error) {
	switch decoded := decoded.(type) {
	case nil:
		return nil, nil
	case string:
		return record.Text(decoded), nil
	case bool:
		return record.Flag(decoded), nil
	case int64:
		return record.Integer(decoded), nil
	case json.Number:
		n, err := decoded.Int64()
		return record.Integer(n), err
	case map[string]any:
		return objectFromJSON(decoded)
	}
	return nil, errors.New("unknown value type")
}

// objectFromJSON decodes the object forms that valueToJSON writes: a reference, raw CBOR or named parts.
func objectFromJSON(object map[string]any) (record.Value, error) {
	if text, ok := object["ref"].(string); ok {
		id, err := uuid.Parse(text)
		return record.Ref(id), err
	}
	if text, ok := object["cbor"].(string); ok {
		raw, err := base64.StdEncoding.DecodeString(text)
		return raw, err
	}
	parts, ok := object["named"].(map[string]any)
	if !ok {
		return nil, errors.New("unknown value type")
	}
	named := make(map[string]record.Value, len(parts))
	for name, part := range parts {
		value, err := valueFromJSON(part)
		if err != nil {
			return nil, err
		}
		named[name] = value
	}
	return record.Named(named), nil
}

// author returns the value for Mutation.By, in which the zero id would stand for the importing person.
func (o origin) author() record.ID { return cmp.Or(o.By, record.BySystem) }

// stamp returns the time of the origin, or 0 if it cannot be parsed.
func (o origin) stamp() clock.Stamp {
	at, err := parseTime(o.At)
	if err != nil {
		return 0
	}
	return clock.At(at)
}
