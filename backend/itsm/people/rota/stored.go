package rota

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// People reads a person; nil: there is none.
type People func(record.ID) *record.State

func (p People) active(id record.ID) bool { return p(id) != nil && identity.Works(p(id)) }

// Names in the maps of FieldOrder and of an item of FieldSchedule.
const (
	itemMembers   = "members"
	itemNumber    = "number"
	itemFirst     = "first"
	itemZone      = "zone"
	itemDays      = "days"
	itemHours     = "hours"
	itemFrom      = "from"
	itemDay       = "day"
	itemStart     = "start"
	itemContinues = "continues"
	itemAbsent    = "absent"
	itemMade      = "made"
	itemAffected  = "affected"
)

// Order gives the value of FieldOrder for members in their order.
func Order(members []record.ID) record.Value {
	return record.Named(map[string]record.Value{itemMembers: joined(members)})
}

// OrderIn reads a value of FieldOrder.
func OrderIn(value record.Value) []record.ID { return split(value.AsNamed()[itemMembers]) }

// settingsOf reads what a rota's fields ask for. Members whom its order does not name keep their former order after those whom it does;
// the rest follow alphabetically. An unknown zone is UTC.
func settingsOf(state *record.State, former []record.ID, person People) Settings {
	members := slices.DeleteFunc(state.Refs(identity.FieldMembers), func(id record.ID) bool { return !person.active(id) })
	order := slices.Concat(OrderIn(state.Shown(FieldOrder)), former)
	place := func(id record.ID) int {
		if at := slices.Index(order, id); at >= 0 {
			return at
		}
		return len(order)
	}
	slices.SortStableFunc(members, func(a, b record.ID) int {
		return cmp.Or(place(a)-place(b), cmp.Compare(person(a).Text(identity.FieldTitle), person(b).Text(identity.FieldTitle)))
	})
	return newSettings(members, state.Time(FieldFirst), state.Text(identity.FieldZone), state.Integer(FieldDays), state.Integer(FieldHours))
}

func newSettings(members []record.ID, first time.Time, zoneName string, days, hours int64) Settings {
	zone, _ := time.LoadLocation(zoneName)
	return Settings{Members: members, First: first.In(cmp.Or(zone, time.UTC)), Days: bounded(days, 7, 366), Hours: bounded(hours, 24, 24)}
}

func bounded(number, usual, most int64) int { return int(min(cmp.Or(max(number, 0), usual), most)) }

// Recorded is a version with the entry that holds it.
type Recorded struct {
	Version
	Item record.Item
}

// Versions gives the recorded versions of a rota in the order in which they were made, which an edit made offline does not disturb.
func Versions(state *record.State) (versions []Recorded) {
	items := slices.Clone(state.Fields[FieldSchedule].Items)
	slices.SortStableFunc(items, func(a, b record.Item) int {
		return cmp.Compare(a.Value.AsNamed()[itemNumber].AsInteger(), b.Value.AsNamed()[itemNumber].AsInteger())
	})
	for _, item := range items {
		named := item.Value.AsNamed()
		members, first := split(named[itemMembers]), timeIn(named[itemFirst])
		versions = append(versions, Recorded{Item: item, Version: Version{
			Settings: newSettings(members, first, named[itemZone].AsText(), named[itemDays].AsInteger(), named[itemHours].AsInteger()),
			From:     timeIn(named[itemFrom]), Made: timeIn(named[itemMade]), Continues: named[itemContinues].AsFlag(),
			Day: int(int32(named[itemDay].AsInteger())), Start: int(min(max(named[itemStart].AsInteger(), 0), int64(len(members)))),
			Absent: split(named[itemAbsent]), Affected: split(named[itemAffected]),
		}})
	}
	return versions
}

// ScheduleOf gives the recorded schedule of a rota. One that has none yet rotates from its first hand-over as its fields say.
func ScheduleOf(state *record.State, person People) (schedule Schedule) {
	for _, recorded := range Versions(state) {
		schedule = append(schedule, recorded.Version)
	}
	if len(schedule) == 0 {
		return Schedule{{Settings: settingsOf(state, nil, person)}}
	}
	return schedule
}

// Following brings a schedule up to what a rota and its members say since an instant.
func (s Schedule) Following(state *record.State, person People, since time.Time) Schedule {
	return s.Updated(settingsOf(state, s[len(s)-1].Members, person), person.active, since)
}

// Unrecorded gives the entries that a rota still lacks of a schedule. Their ids follow from their numbers, so each is recorded once.
func (s Schedule) Unrecorded(state *record.State) (entries []record.Mutation) {
	for number := len(state.Fields[FieldSchedule].Items); number < len(s); number++ {
		v := &s[number]
		entries = append(entries, record.Mutation{
			Op: record.OpAppend, Record: state.ID, Field: FieldSchedule, Item: uuid.NewSHA1(state.ID, []byte("schedule "+strconv.Itoa(number))),
			Value: record.Named(withoutEmpty(map[string]record.Value{
				itemNumber: record.Integer(int64(number)), itemMembers: joined(v.Members), itemFirst: instant(v.First),
				itemZone: record.Text(v.First.Location().String()), itemDays: record.Integer(int64(v.Days)), itemHours: record.Integer(int64(v.Hours)),
				itemFrom: instant(v.From), itemDay: record.Integer(int64(v.Day)), itemStart: record.Integer(int64(v.Start)),
				itemContinues: record.Flag(v.Continues), itemAbsent: joined(v.Absent), itemMade: instant(v.Made), itemAffected: joined(v.Affected),
			})),
		})
	}
	return entries
}

func withoutEmpty(named map[string]record.Value) map[string]record.Value {
	for name, value := range named {
		if len(value) == 0 {
			delete(named, name)
		}
	}
	return named
}

func instant(at time.Time) record.Value {
	if at.IsZero() {
		return nil
	}
	return record.Instant(clock.At(at))
}

func timeIn(value record.Value) time.Time {
	if value.AsInstant() == 0 {
		return time.Time{}
	}
	return value.AsInstant().Time()
}

func joined(ids []record.ID) record.Value {
	return record.Text(strings.Join(uuid.UUIDs(ids).Strings(), " "))
}

func split(value record.Value) (ids []record.ID) {
	for word := range strings.FieldsSeq(value.AsText()) {
		if id, err := uuid.Parse(word); err == nil {
			ids = append(ids, id)
		}
	}
	return ids
}
