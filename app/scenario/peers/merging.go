package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"holdfast/app/api"
)

// merging measures from the moment at which two desktops meet again until both hold the same, and then looks whether both sides' work is there.
func (r *rig) merging(ctx context.Context, first, second *desk) error {
	if err := await(ctx, func() (bool, error) { return alike(ctx, first, second) }); err != nil {
		return err
	}
	if err := second.call(ctx, http.MethodPost, "/sync/pause", nil, nil); err != nil {
		return err
	}
	count := min(apart, r.tickets)
	for n := range count {
		id := r.made(n).ID.String()
		if err := errors.Join(first.set(ctx, id, "location", "Cellar"), second.set(ctx, id, "caller_name", "Eva")); err != nil {
			return err
		}
	}
	begun := time.Now()
	if err := second.call(ctx, http.MethodPost, "/sync/resume", nil, nil); err != nil {
		return err
	}
	if err := await(ctx, func() (bool, error) { return alike(ctx, first, second) }); err != nil {
		return err
	}
	r.note(measurement{holdfast, merging, milliseconds(time.Since(begun)), "ms", fmt.Sprintf("%d tickets, signed and agreed", count)})
	for n := range count {
		var view api.RecordView
		if err := second.call(ctx, http.MethodGet, "/records/"+r.made(n).ID.String(), nil, &view); err != nil {
			return err
		}
		for _, text := range []string{"Cellar", "Eva"} {
			if !slices.ContainsFunc(view.Fields, func(field api.FieldView) bool { return field.Value == text }) {
				return fmt.Errorf("after merging, %q is not in %s", text, view.ID)
			}
		}
	}
	return nil
}

func (d *desk) set(ctx context.Context, id, field, text string) error {
	return d.call(ctx, http.MethodPost, "/records/"+id+"/changes", fields{"changes": []fields{{"op": "set", "field": field, "value": text}}}, nil)
}

// alike reports whether nothing waits on either, and both have agreed on the same.
func alike(ctx context.Context, first, second *desk) (bool, error) {
	var one, other api.SyncStatus
	err := errors.Join(first.call(ctx, http.MethodGet, "/sync", nil, &one), second.call(ctx, http.MethodGet, "/sync", nil, &other))
	return one.Waiting+other.Waiting == 0 && other.Arriving == nil && slices.Equal(one.Spaces, other.Spaces), err
}
