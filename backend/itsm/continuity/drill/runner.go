// Package drill runs a device's part in a drill. A responder's laptop joins, ignores the nodes and returns. The leader records the end.
package drill

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/scheduler"
)

// clockErrorMax is how far a clock may be before the start of a drill. One that is further behind would keep the drill going too long.
const clockErrorMax = 10 * time.Minute

// Contact is a device's contact with the cluster at one moment.
type Contact struct {
	IsLeader  bool
	IsCurrent bool // it has a leader, and has caught up
	// IsCutOff says that no node with a leader answers, so that nobody can tell the device when the drill ends.
	IsCutOff  bool
	Connected []record.DeviceID
}

// Config holds the dependencies of a Runner.
type Config struct {
	Desk      *desk.Desk
	Device    record.DeviceID
	IsNode    bool
	Now       clock.Wall
	PendingOf func(record.ID) []*record.Edit
	Contact   func() Contact
	// Isolate makes the device sync only with the others in a drill, which are among devices, or with everybody for the zero id. It returns
	// the reason if another device has recalled this one, and why each laptop that is known to have left did so.
	Isolate      func(drill record.ID, devices []record.DeviceID) (recalled string, left map[record.DeviceID]string)
	PollInterval time.Duration
}

// Runner is one device's part in drills. Its methods are safe for concurrent use.
type Runner struct {
	Config

	mu      sync.Mutex
	current record.ID // the drill for which this device ignores the nodes, or whose leaving it has yet to record
	reason  string    // why it has left current
}

// Resume returns the drill for which this device ignored the nodes when the program last ran, or the zero id.
func (r *Runner) Resume() record.ID {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.findJoined(r.Desk.Records())
	return r.current
}

// findJoined sets current to the drill that this device has joined and not left. Its entry must be committed, so that the nodes know of it.
func (r *Runner) findJoined(records *desk.RecordCache) {
	committed, device := r.Desk.CommittedRecords(), identity.DeviceRecord(r.Device)
	for _, drill := range continuityservice.ActiveDrills(records) {
		agreed := plan.DrillOf(committed, committed.Get(drill.Event.ID))
		if agreed != nil && agreed.Laptop(device).IsOffline() && drill.Laptop(device).IsOffline() && !r.IsNode {
			r.current = drill.Event.ID
		}
	}
}

// Job returns the job that joins, leaves and ends drills.
func (r *Runner) Job() scheduler.Job {
	return scheduler.Job{
		Name: "drill", Label: i18n.T("jobs.drill", "Taking part in drills"),
		On: scheduler.OnEveryDevice, AtStart: true, Pause: r.PollInterval, Run: scheduler.WithoutEnv(r.runOnce),
	}
}

func (r *Runner) runOnce(ctx context.Context) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	records := r.Desk.Records()
	if r.current == (record.ID{}) {
		r.findJoined(records)
	}
	if r.current != (record.ID{}) {
		return r.continueOrLeave(ctx, records)
	}
	for _, drill := range continuityservice.RunningDrills(records) {
		if err := r.joinOrEnd(ctx, records, drill); err != nil {
			return err
		}
	}
	return records.Err()
}

// joinOrEnd records the end of a drill if this device leads and it is over. Otherwise a responder's device joins it, once the start is
// committed and no real page concerns the device.
func (r *Runner) joinOrEnd(ctx context.Context, records *desk.RecordCache, drill *plan.Drill) error {
	contact, device := r.Contact(), records.Get(identity.DeviceRecord(r.Device))
	if !contact.IsCurrent || device == nil || r.Desk.CommittedRecords().Get(drill.Event.ID) == nil {
		return nil
	}
	if reason := r.reasonToEnd(records, drill, r.IsNode); reason != "" {
		if !contact.IsLeader {
			return nil
		}
		return r.record(ctx, drill, record.ID{}, plan.DrillEntry{What: plan.DrillEnded, Reason: reason})
	}
	owner := device.Ref(identity.FieldPerson)
	if drill.Laptop(device.ID) != nil || !slices.Contains(respondersOf(records, drill), owner) {
		return nil
	}
	entry := plan.DrillEntry{What: plan.DrillJoined, Device: device.ID}
	if r.IsNode || slices.ContainsFunc(channelsOf(records, device.ID), func(c channel.Config) bool { return c.Type == channel.Modem }) {
		entry.What = plan.DrillConnected
	} else if r.isPaged(records, device) || r.reasonToSync(records) != "" || isInAnother(records, device.ID) {
		return nil
	}
	return r.record(ctx, drill, owner, entry)
}

// isInAnother reports whether a device has joined a drill and not left it. Two can begin at the same moment.
func isInAnother(records *desk.RecordCache, device record.ID) bool {
	return slices.ContainsFunc(continuityservice.RunningDrills(records), func(d *plan.Drill) bool { return d.Laptop(device).IsOffline() })
}

// respondersOf returns those whom a drill names and who really are responders of its plan.
func respondersOf(records *desk.RecordCache, drill *plan.Drill) []record.ID {
	recoveryPlan := records.Get(drill.Event.Ref(plan.FieldPlan))
	if recoveryPlan == nil {
		return nil
	}
	people := continuityservice.RespondersOf(records, recoveryPlan, plan.EventOf([]*record.State{drill.Event}).Steps).People
	return slices.DeleteFunc(people, func(id record.ID) bool { return !slices.Contains(drill.Responders, id) })
}

// continueOrLeave keeps this device from the nodes until it has a reason to return. It returns first and records that afterwards, so
// that a failure to read or save keeps no laptop offline.
func (r *Runner) continueOrLeave(ctx context.Context, records *desk.RecordCache) error {
	drill, device := plan.DrillOf(records, records.Get(r.current)), records.Get(identity.DeviceRecord(r.Device))
	if drill == nil || device == nil || !drill.Laptop(device.ID).IsOffline() {
		r.Isolate(record.ID{}, nil)
		r.current, r.reason = record.ID{}, ""
		return records.Err()
	}
	laptop, contact := drill.Laptop(device.ID), r.Contact()
	r.reason = cmp.Or(r.reason, r.reasonToEnd(records, drill, contact.IsCutOff))
	if r.reason == "" && r.isPaged(records, device) {
		r.reason = plan.EndedByPage
	}
	r.reason = cmp.Or(r.reason, r.reasonToSync(records))
	if r.reason == "" && records.Err() != nil {
		r.reason = reasonRecalled
	}
	var left map[record.DeviceID]string
	if r.reason == "" {
		r.reason, left = r.Isolate(r.current, devicesOf(records, drill.Responders))
	}
	if r.reason != "" {
		r.Isolate(record.ID{}, nil)
		return r.record(ctx, drill, laptop.Person, plan.DrillEntry{What: plan.DrillLeft, Reason: r.reason, Device: device.ID})
	}
	isInDrill := func(peer record.DeviceID) bool { return drill.Laptop(identity.DeviceRecord(peer)).IsOffline() }
	if !laptop.HasReached && slices.ContainsFunc(contact.Connected, isInDrill) {
		return r.record(ctx, drill, laptop.Person, plan.DrillEntry{What: plan.DrillReached, Device: device.ID})
	}
	for peer, reason := range left {
		if other := drill.Laptop(identity.DeviceRecord(peer)); other.IsOffline() && other.HeardLeft.IsZero() {
			heard := plan.DrillEntry{What: plan.DrillHeard, Reason: reason, Device: device.ID, Other: other.Device}
			if err := r.record(ctx, drill, laptop.Person, heard); err != nil {
				return err
			}
		}
	}
	return nil
}

// devicesOf returns the devices that belong to the people.
func devicesOf(records *desk.RecordCache, people []record.ID) (devices []record.DeviceID) {
	for _, device := range records.Find(identity.Device, nil) {
		if slices.Contains(people, device.Ref(identity.FieldPerson)) {
			devices = append(devices, record.DeviceID(device.ID))
		}
	}
	return devices
}

// record saves an entry in a drill's log. author is zero for the system.
func (r *Runner) record(ctx context.Context, drill *plan.Drill, author record.ID, entry plan.DrillEntry) error {
	item, err := r.Desk.NewID()
	if err != nil {
		return err
	}
	_, err = r.Desk.Store().Append(ctx, record.Draft{
		Space: drill.Event.Space, Author: author, Action: plan.DrillAction,
		Mutations: []record.Mutation{entry.Mutation(drill.Event.ID, item)},
	})
	return err
}
