package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"holdfast/backend/site"
)

// measureMerge disconnects two desktops, edits a different field of the same tickets on each, and records the time from reconnecting
// until they converge. It then checks that the edits of both are there.
func (b *benchmark) measureMerge(ctx context.Context, first, second *desktop) error {
	if err := await(ctx, func() (bool, error) { return haveConverged(ctx, first, second) }); err != nil {
		return err
	}
	if err := second.call(ctx, http.MethodPost, "/sync/pause", nil, nil); err != nil {
		return err
	}
	count := min(mergedTickets, b.tickets)
	for n := range count {
		id := b.ticket(n).ID.String()
		if err := errors.Join(first.set(ctx, id, "location", "Cellar"), second.set(ctx, id, "caller_name", "Eva")); err != nil {
			return err
		}
	}
	begun := time.Now()
	if err := second.call(ctx, http.MethodPost, "/sync/resume", nil, nil); err != nil {
		return err
	}
	if err := await(ctx, func() (bool, error) { return haveConverged(ctx, first, second) }); err != nil {
		return err
	}
	b.record(measurement{
		holdfast, mergeOffline, milliseconds(time.Since(begun)), "ms", fmt.Sprintf("%d tickets, signed and agreed", count),
	})
	for n := range count {
		var view site.RecordView
		if err := second.call(ctx, http.MethodGet, "/records/"+b.ticket(n).ID.String(), nil, &view); err != nil {
			return err
		}
		for _, text := range []string{"Cellar", "Eva"} {
			if !slices.ContainsFunc(view.Fields, func(field site.FieldView) bool { return field.Value == text }) {
				return fmt.Errorf("after merging, %q is not in %s", text, view.ID)
			}
		}
	}
	return nil
}

// set saves an edit that sets one text field of a record.
func (d *desktop) set(ctx context.Context, id, field, text string) error {
	return d.call(
		ctx, http.MethodPost, "/records/"+id+"/changes", fields{"changes": []fields{{"op": "set", "field": field, "value": text}}}, nil,
	)
}

// haveConverged reports whether neither desktop has pending edits, the second has finished its first sync, and both have the same commits.
func haveConverged(ctx context.Context, first, second *desktop) (bool, error) {
	var firstStatus, secondStatus site.SyncStatus
	err := errors.Join(
		first.call(ctx, http.MethodGet, "/sync", nil, &firstStatus), second.call(ctx, http.MethodGet, "/sync", nil, &secondStatus),
	)
	isSame := func(a, b site.SpaceStatus) bool {
		return a.Space == b.Space && a.Generation == b.Generation && a.Commit == b.Commit && a.Digest == b.Digest && a.Pending == b.Pending
	}
	return firstStatus.Waiting+secondStatus.Waiting == 0 && secondStatus.InitialSync == nil &&
		slices.EqualFunc(firstStatus.Spaces, secondStatus.Spaces, isSame), err
}
