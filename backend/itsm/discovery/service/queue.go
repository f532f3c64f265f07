package service

import (
	"context"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/scheduler"
)

// Unseal decrypts a range's secret.
type Unseal func(scanRange *record.State) (string, error)

// scansKept is how many of one device's scans of a range stay listed.
const scansKept = 5

var interrupted = i18n.T("netscan.interrupted", "The scan was interrupted because Holdfast stopped. Start it again.")

// scanCreation returns the request that a device scan a range.
func scanCreation(r discovery.Range, device record.ID) desk.Creation {
	return desk.Creation{Kind: discovery.KindScan, Site: r.Site, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text(r.Name), discovery.FieldRange: record.Ref(r.ID), discovery.FieldScanner: record.Ref(device),
	}}
}

// scansBy returns a device's scans of a range, oldest first.
func scansBy(records *desk.RecordCache, scanRange, device record.ID) []*record.State {
	return records.Find(discovery.KindScan, map[string][]string{
		discovery.FieldRange: {scanRange.String()}, discovery.FieldScanner: {device.String()},
	})
}

// Findings returns the findings of a range.
func Findings(records *desk.RecordCache, r discovery.Range) []*discovery.Finding {
	return discovery.FindingsOf(r, records.Referring(discovery.KindFinding, discovery.FieldRange, r.ID))
}

// Queue runs the scans of one device, one at a time, so that their rates do not add up. The zero value is ready.
type Queue struct {
	running  sync.Mutex
	expected sync.Map // of scan ids
}

// Expect announces a scan that somebody starts at this device. A laptop runs no others, not even its own after a restart, because only its
// user knows to which network it is connected.
func (q *Queue) Expect(scan record.ID) { q.expected.Store(scan, true) }

// RunDue runs the scans that are requested of this device or that its schedules call for, and returns when they have ended.
func (q *Queue) RunDue(ctx context.Context, env *scheduler.Env, unseal Unseal) error {
	q.running.Lock()
	defer q.running.Unlock()
	if env.Store.ReadOnly() {
		return nil
	}
	records, device := env.Desk.Records(), identity.DeviceRecord(env.Device)
	for _, state := range records.Find(discovery.KindRange, nil) {
		r := discovery.RangeOf(state)
		if err := requestIfDue(ctx, env, r, scansBy(records, r.ID, device)); err != nil {
			return err
		}
		for _, scan := range scansBy(records, r.ID, device) {
			if !discovery.ProgressOf(scan).IsActive() {
				continue
			}
			if err := q.start(ctx, env, unseal, scan.ID); err != nil || ctx.Err() != nil {
				return err
			}
		}
	}
	return records.Err()
}

// requestIfDue creates a scan if this device is the range's node and its last scan is older than the interval.
func requestIfDue(ctx context.Context, env *scheduler.Env, r discovery.Range, earlier []*record.State) error {
	var last time.Time
	for _, scan := range earlier {
		last = scan.Created.At.Time()
	}
	isActive := func(scan *record.State) bool { return discovery.ProgressOf(scan).IsActive() }
	if r.Node != identity.DeviceRecord(env.Device) || !r.IsDue(last, env.Now()) || slices.ContainsFunc(earlier, isActive) ||
		len(env.Store.PendingOf(r.ID)) > 0 || !IsNode(env.Desk.Records().Get(r.Node)) {
		return nil
	}
	draft, _, err := env.Desk.CreationDraft(desk.Actor{}, scanCreation(r, r.Node))
	if err == nil {
		_, err = env.Store.Append(ctx, draft)
		env.CatchUp(ctx)
	}
	return err
}

// start runs a queued scan, or marks one as failed that an earlier run of the program left unfinished.
func (q *Queue) start(ctx context.Context, env *scheduler.Env, unseal Unseal, id record.ID) error {
	scan, err := Authorised(env.Store, env.Device, id)
	if err != nil || scan == nil {
		return err
	}
	r := &run{env: env, scan: scan, device: identity.DeviceRecord(env.Device)}
	isNode := IsNode(env.Desk.Records().Get(r.device))
	if !isNode {
		if scan.Created.Edit.Device != env.Device {
			return nil
		}
		r.author = scan.Created.Author
	}
	_, isExpected := q.expected.LoadAndDelete(id)
	switch progress := discovery.ProgressOf(scan); {
	case !progress.IsActive():
		return nil
	case progress.Status == discovery.Running || !isNode && !isExpected:
		return r.finish(ctx, progress.WithFailure(interrupted))
	}
	return r.execute(ctx, unseal)
}
