package service

import (
	"cmp"
	"context"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/itsm/discovery/scanner"
	"holdfast/backend/scheduler"
)

const (
	watchInterval = 500 * time.Millisecond
	// progressSteps limits the edits that report the progress of one scan, because they stay in its history.
	progressSteps = 25
)

// run is one scan on this device.
type run struct {
	env      *scheduler.Env
	scan     *record.State
	device   record.ID
	author   record.ID // zero on a node, which writes as the system
	settings discovery.Range
	started  time.Time
}

// execute scans the range and stores the findings. A scan that is cancelled or interrupted keeps what it has found.
func (r *run) execute(ctx context.Context, unseal Unseal) error {
	r.started = r.env.Now()
	s, err := r.prepare(unseal)
	if err != nil {
		return r.finish(ctx, discovery.Progress{}.WithFailure(fault.MessageOf(err)))
	}
	if err := r.report(ctx, s.Progress()); err != nil {
		return err
	}
	scanning, stop := context.WithCancel(ctx)
	result := make(chan []discovery.Device)
	go func() {
		found := s.Run(scanning)
		stop()
		result <- found
	}()
	err = r.watch(scanning, s)
	stop()
	found := <-result
	progress := s.Progress()
	switch progress.Updated = r.env.Now(); {
	case progress.Done == progress.Total:
		progress.Status = discovery.Completed
	case err != nil:
		progress = progress.WithFailure(fault.MessageOf(err))
	case ctx.Err() != nil:
		progress = progress.WithFailure(interrupted)
	default:
		progress.Status = discovery.Cancelled
	}
	records := r.env.Desk.Records()
	known := Findings(records, r.settings)
	if err = records.Err(); err == nil {
		updates := discovery.Updates(known, found, progress)
		progress, err = progress.WithLosses(known, updates), r.storeFindings(ctx, updates)
	}
	if err != nil {
		progress = progress.WithFailure(fault.MessageOf(err))
	}
	return r.finish(ctx, progress)
}

// prepare checks that this device may scan the range, and returns a scanner with its credentials.
func (r *run) prepare(unseal Unseal) (*scanner.Scanner, error) {
	const op = "discovery.Scan"
	state, err := Authorised(r.env.Store, r.env.Device, r.scan.Ref(discovery.FieldRange))
	if err != nil {
		return nil, err
	}
	if state != nil {
		r.settings = discovery.RangeOf(state)
		if err := checkScan(r.env.Desk.Records(), r.settings, r.device); err != nil {
			return nil, err
		}
	}
	if state == nil || r.isWithdrawn() {
		return nil, fault.New(fault.Unavailable, op, i18n.T(
			"netscan.rangePending", "The range was edited on another computer. Scan again when a node has confirmed that edit.",
		))
	}
	if r.settings.Credentials == "" {
		return scanner.New(r.settings, nil)
	}
	plain, err := unseal(state)
	if err != nil {
		return nil, fault.Wrap(err, fault.Forbidden, op, i18n.T(
			"netscan.noSecret",
			"The scanning computer has not received the SNMP credentials. Let it sync with a node, or enter them again.",
		))
	}
	credentials, err := discovery.CredentialsFor(plain, r.settings.Scope)
	if err != nil {
		return nil, err
	}
	return scanner.New(r.settings, credentials)
}

// watch reports the scanner's progress until ctx ends or the scan is no longer wanted.
func (r *run) watch(ctx context.Context, s *scanner.Scanner) error {
	for ticks, reported := time.Tick(watchInterval), 0; ; {
		select {
		case <-ctx.Done():
			return nil
		case <-ticks:
		}
		if scan := r.env.Desk.Records().Get(r.scan.ID); scan == nil || scan.Shown(discovery.FieldCancelled).AsFlag() || r.isWithdrawn() {
			return nil
		}
		if progress := s.Progress(); (progress.Done-reported)*progressSteps >= progress.Total {
			if err := r.report(ctx, progress); err != nil {
				return err
			}
			reported = progress.Done
		}
	}
}

// isWithdrawn reports whether the range was turned off, narrowed or taken from this device. Tentative edits count, since stopping is safe.
func (r *run) isWithdrawn() bool {
	state := r.env.Desk.Records().Get(r.settings.ID)
	if state == nil {
		return true
	}
	now := discovery.RangeOf(state)
	return !now.Enabled || !now.HasScanner(r.device) || now.Scope != r.settings.Scope && !now.Covers(r.settings.Scope)
}

// storeFindings saves what differs from the known findings, and waits until the lists show it.
func (r *run) storeFindings(ctx context.Context, updates []discovery.Sighting) error {
	defer r.env.CatchUp(ctx)
	var batch []record.Draft
	size := 0
	for _, sighting := range updates {
		result := discovery.EncodeResult(sighting)
		drafts, err := r.env.Desk.UpsertDrafts(desk.Creation{
			ID: discovery.FindingID(r.settings, r.device, &sighting.Device), Kind: discovery.KindFinding, Site: r.settings.Site,
			Fields: map[string]record.Value{
				trait.FieldTitle: record.Text(sighting.Device.Title()), discovery.FieldRange: record.Ref(r.settings.ID),
				discovery.FieldResult: result,
			},
		})
		batch, size = append(batch, drafts...), size+len(result)
		if err == nil && (size > limit.EntryBytes || len(batch) == limit.BatchEdits) {
			err, batch, size = r.save(ctx, batch), nil, 0
		}
		if err != nil {
			return err
		}
	}
	return r.save(ctx, batch)
}

// report stores the scan's progress.
func (r *run) report(ctx context.Context, progress discovery.Progress) error {
	progress.Started, progress.Updated = cmp.Or(progress.Started, r.started), r.env.Now()
	drafts, err := r.env.Desk.UpsertDrafts(desk.Creation{
		ID: r.scan.ID, Kind: discovery.KindScan, Site: r.scan.Space.Site(),
		Fields: map[string]record.Value{discovery.FieldResult: discovery.EncodeResult(progress)},
	})
	if err != nil {
		return err
	}
	return r.save(ctx, drafts)
}

// finish stores how the scan ended, and archives this device's oldest scans of the range.
func (r *run) finish(ctx context.Context, progress discovery.Progress) error {
	if err := r.report(ctx, progress); err != nil {
		return err
	}
	scans := scansBy(r.env.Desk.Records(), r.scan.Ref(discovery.FieldRange), r.device)
	var drafts []record.Draft
	for _, old := range scans[:max(0, len(scans)-scansKept)] {
		archive := record.Mutation{Op: record.OpArchive, Record: old.ID, Seen: old.SeenAll()}
		drafts = append(drafts, desk.SystemDraft(old.Space, desk.ActionUpsert, []record.Mutation{archive}))
	}
	return r.save(ctx, drafts)
}

// save stores edits in the name of the scan's author, even while the program shuts down.
func (r *run) save(ctx context.Context, drafts []record.Draft) error {
	if len(drafts) == 0 {
		return nil
	}
	for i := range drafts {
		drafts[i].Author = r.author
	}
	_, err := r.env.Store.Append(context.WithoutCancel(ctx), drafts...)
	return err
}
