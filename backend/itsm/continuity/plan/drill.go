package plan

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// FieldDrill is the list in which an exercise records its drill: the start, the end, and what each laptop did.
const FieldDrill = "drill_log"

// DrillAction is the action of an edit that only adds to FieldDrill.
const DrillAction = "drill"

// MaxDrillMinutes limits how long laptops can be kept from the nodes.
const MaxDrillMinutes = 8 * 60

// What an entry of FieldDrill records.
const (
	DrillStarted = "started"
	DrillEnded   = "ended"
	// The remaining ones are about the laptop of the entry's author.
	DrillJoined    = "joined"    // it ignores the nodes once this is committed
	DrillConnected = "connected" // it takes part, but has duties for which it stays connected
	DrillReached   = "reached"   // it has synced directly with another laptop in the drill
	DrillLeft      = "left"
	DrillHeard     = "heard" // it was told that another laptop has left, whose own entry it cannot get during the drill
)

// Why a drill has ended, or a laptop has left it.
const (
	EndedByTime      = "time"
	EndedByOrganiser = "organiser"
	EndedByExercise  = "finished" // the exercise has ended
	EndedByEmergency = "emergency"
	EndedByPage      = "page"
	EndedByIncident  = "incident" // it has an edit of an incident, which a rule may make page
	EndedByChoice    = "choice"
)

// DrillEntry is one item of FieldDrill.
type DrillEntry struct {
	What, Reason string
	Device       record.ID
	Other        record.ID // for DrillHeard: the laptop that has left
	// Minutes and Responders belong to the start.
	Minutes    int
	Responders []record.ID
}

// Value encodes the entry.
func (e DrillEntry) Value() record.Value {
	named := map[string]record.Value{"what": record.Text(e.What), "reason": record.Text(e.Reason), "people": encodeIDs(e.Responders...)}
	if e.Device != (record.ID{}) {
		named["device"] = encodeIDs(e.Device)
	}
	if e.Other != (record.ID{}) {
		named["other"] = encodeIDs(e.Other)
	}
	if e.Minutes > 0 {
		named[trait.ItemMinutes] = record.Integer(int64(e.Minutes))
	}
	return entryValue(named)
}

// Mutation returns the mutation that appends the entry to an event, as the item with the given id.
func (e DrillEntry) Mutation(event, item record.ID) record.Mutation {
	return record.Mutation{Op: record.OpAppend, Record: event, Field: FieldDrill, Item: item, Value: e.Value()}
}

// DecodeDrillEntry decodes the value of an item of FieldDrill.
func DecodeDrillEntry(value record.Value) DrillEntry {
	named := value.AsNamed()
	return DrillEntry{
		What: named["what"].AsText(), Reason: named["reason"].AsText(), Device: cmp.Or(decodeIDs(named["device"])...),
		Minutes: min(boundedMinutes(named[trait.ItemMinutes]), MaxDrillMinutes), Responders: decodeIDs(named["people"]),
		Other: cmp.Or(decodeIDs(named["other"])...),
	}
}

// Drill is a period of an exercise in which the responders' laptops ignore the sync nodes.
type Drill struct {
	Event        *record.State
	Organiser    record.ID
	Start, Until time.Time
	Ended        time.Time // zero while it runs
	Reason       string    // why it has ended
	Responders   []record.ID
	Laptops      []DrillLaptop // in the order in which they joined
}

// DrillLaptop is what one laptop has reported about its part in a drill.
type DrillLaptop struct {
	Device, Person          record.ID
	Joined, Left            time.Time
	Reason                  string // why it has left
	IsConnected, HasReached bool
	// HeardLeft is when another laptop was told that it has left. It is only shown, so that no laptop decides for another.
	HeardLeft time.Time
}

// IsOffline reports whether the laptop has joined to ignore the nodes, and has not left.
func (l *DrillLaptop) IsOffline() bool { return l != nil && !l.IsConnected && l.Left.IsZero() }

// DrillOf returns the drill of an event record, or nil if it has none or is nil. It reads no clock: the leader records that the time is up.
func DrillOf(records Records, event *record.State) *Drill {
	if event == nil || event.Text(FieldOccasion) != Exercise {
		return nil
	}
	items := event.Fields[FieldDrill].Items
	first := slices.IndexFunc(items, func(item record.Item) bool { return DecodeDrillEntry(item.Value).What == DrillStarted })
	if first < 0 {
		return nil
	}
	start, at := DecodeDrillEntry(items[first].Value), items[first].When().Time()
	d := &Drill{
		Event: event, Organiser: items[first].Author, Start: at, Until: at.Add(time.Duration(start.Minutes) * time.Minute),
		Responders: start.Responders,
	}
	for _, item := range items {
		d.apply(DecodeDrillEntry(item.Value), item.Author, item.When().Time())
	}
	if ended := EndOf(RecordsOf(records, event)); !ended.IsZero() {
		d.end(EndedByExercise, ended)
	} else if event.Archived || !isNotCancelled(event) {
		d.end(EndedByExercise, event.Changed.At.Time())
	}
	return d
}

// apply adds what one entry says to the drill.
func (d *Drill) apply(entry DrillEntry, author record.ID, at time.Time) {
	switch laptop := d.Laptop(entry.Device); {
	case entry.What == DrillEnded:
		d.end(entry.Reason, at)
	case laptop == nil && (entry.What == DrillJoined || entry.What == DrillConnected):
		d.Laptops = append(d.Laptops, DrillLaptop{
			Device: entry.Device, Person: author, Joined: at, IsConnected: entry.What == DrillConnected,
		})
	case laptop == nil:
	case entry.What == DrillReached:
		laptop.HasReached = true
	case entry.What == DrillHeard:
		if other := d.Laptop(entry.Other); other.IsOffline() && other.HeardLeft.IsZero() {
			other.HeardLeft, other.Reason = at, entry.Reason
		}
	case entry.What == DrillLeft && laptop.Left.IsZero():
		laptop.Left, laptop.Reason = at, entry.Reason
	}
}

// end notes an end of the drill. The earliest counts, and none is later than its planned end.
func (d *Drill) end(reason string, at time.Time) {
	if at.After(d.Until) {
		reason, at = EndedByTime, d.Until
	}
	if d.Ended.IsZero() || at.Before(d.Ended) {
		d.Ended, d.Reason = at, reason
	}
}

// Laptop returns the part of the device with this record id, or nil if it has not joined.
func (d *Drill) Laptop(device record.ID) *DrillLaptop {
	if at := slices.IndexFunc(d.Laptops, func(l DrillLaptop) bool { return l.Device == device }); at >= 0 {
		return &d.Laptops[at]
	}
	return nil
}
