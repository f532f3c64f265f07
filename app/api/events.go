package api

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"time"

	"holdfast/backend/site"
)

// keepAliveInterval is how often an idle event stream sends a comment, so that proxies and browsers keep it open.
const keepAliveInterval = 20 * time.Second

// streamEvents sends change events as server-sent events, with keep-alive comments, until the client disconnects or the program closes.
func (s *routes) streamEvents(w http.ResponseWriter, r *http.Request) {
	stream := http.NewResponseController(w)
	changes := s.program.Changes(r.Context()) // Subscribe before the browser sees the stream open and fetches the current data.
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(http.StatusOK)
	if stream.Flush() != nil {
		return
	}
	alive := time.NewTicker(keepAliveInterval)
	defer alive.Stop()
	for {
		line := []byte(": alive\n\n")
		select {
		case <-r.Context().Done():
			return
		case <-alive.C:
		case change, open := <-changes:
			if !open {
				return
			}
			if change, open = s.visibleEvent(r.Context(), change); !open {
				return
			}
			data, err := json.Marshal(change)
			if err != nil {
				s.log.Error("an update event could not be written", "error", err)
				return
			}
			line = append(append([]byte("data: "), data...), "\n\n"...)
		}
		if _, err := w.Write(line); err != nil || stream.Flush() != nil {
			return
		}
	}
}

// visibleEvent returns a change event as the request's principal may see it. An event that names a hidden record becomes one that tells
// the client to reload everything, since the record may have been visible until now. It returns false if the stream must end, because
// the principal is no longer admitted.
func (s *routes) visibleEvent(ctx context.Context, change site.ChangeEvent) (site.ChangeEvent, bool) {
	v, err := s.Services(ctx, "api.events")
	if err != nil {
		principal, _ := site.PrincipalFrom(ctx)
		change.IDs, change.Present = []string{}, nil
		return change, principal.Channel == site.Local // the device's own window waits for setup or unlocking
	}
	isHidden := func(text string) bool {
		id, err := site.ParseID(text)
		return err == nil && v.Tables.Hides(id)
	}
	if slices.ContainsFunc(change.IDs, isHidden) {
		change.IDs, change.Kinds = []string{}, []string{site.AllKinds}
	}
	change.Present = slices.DeleteFunc(slices.Clone(change.Present), isHidden)
	return change, true
}
