package finance

import (
	"math/big"
	"slices"
	"strconv"

	"github.com/fxamacker/cbor/v2"
	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// Event closes or reopens a month. The events form a chain in which each has a fixed record id, so of two concurrent ones only the first
// can be committed. The field names are stored.
type Event struct {
	Sequence int       // counted from 1
	Batch    record.ID // random; tells apart two events with the same sequence number, and names the statements
	Previous record.ID // the batch of the event before
	Month    Month
	Reopens  bool
	Zone     string // the time zone in which the books count days
	// Teams lists the teams whose restricted costs have statements. The leader writes those of the Delegated ones, which the author could
	// not read.
	Teams, Delegated []record.ID
	// Rates fixes the value of each earlier base currency as a fraction, for the adjustments of the months that were closed in it.
	Rates map[string][2]*big.Int `cbor:",omitempty"`
	// Currency is that of the month, as the record stores it in FieldCurrency.
	Currency string `cbor:"-"`
}

// itemData is the key of the encoded content in the value of FieldEvent.
const itemData = "data"

// EventID returns the id of the record that holds the event with a sequence number.
func EventID(sequence int) record.ID {
	return uuid.NewSHA1(uuid.NameSpaceOID, []byte("holdfast month close "+strconv.Itoa(sequence)))
}

// Value returns the event as a value of FieldEvent.
func (e Event) Value() (record.Value, error) {
	data, err := cbor.Marshal(e)
	return record.Named(map[string]record.Value{itemData: record.Bytes(data)}), err
}

// EventIn decodes a value of FieldEvent. A malformed value yields the zero event, which no journal accepts.
func EventIn(value record.Value) (e Event) {
	if cbor.Unmarshal(value.AsNamed()[itemData].AsBytes(), &e) != nil {
		return Event{}
	}
	return e
}

// Journal is the history of closing and reopening months.
type Journal struct {
	Events []Event
	Closes []Event // those in force, which close consecutive months
}

// ReadJournal reads the events up to the first that is missing or does not continue the chain. get returns a record, or nil.
func ReadJournal(get func(record.ID) *record.State) (j Journal) {
	for {
		state := get(EventID(len(j.Events) + 1))
		if state == nil {
			return j
		}
		event := EventIn(state.Shown(FieldEvent))
		event.Currency = state.Text(FieldCurrency)
		if !j.Accepts(event) {
			return j
		}
		if j.Events = append(j.Events, event); event.Reopens {
			j.Closes = j.Closes[:len(j.Closes)-1]
		} else {
			j.Closes = append(j.Closes, event)
		}
	}
}

// Head returns the newest event, or the zero event.
func (j Journal) Head() Event { return lastOf(j.Events) }

// LastClose returns the close of the last closed month, or the zero event.
func (j Journal) LastClose() Event { return lastOf(j.Closes) }

func lastOf(events []Event) Event {
	if len(events) == 0 {
		return Event{}
	}
	return events[len(events)-1]
}

// IsClosed reports whether a month is closed.
func (j Journal) IsClosed(month Month) bool {
	return slices.ContainsFunc(j.Closes, func(e Event) bool { return e.Month == month })
}

// Accepts reports whether an event continues the chain. Months are closed in order, starting with any, and reopened in reverse order.
func (j Journal) Accepts(e Event) bool {
	switch last := j.LastClose().Month; {
	case e.Sequence != len(j.Events)+1 || e.Previous != j.Head().Batch || e.Month < earliestMonth:
		return false
	case e.Reopens:
		return e.Month == last
	default:
		return last == 0 || e.Month == last+1
	}
}
