package httpapi

import (
	"context"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/itsm/governance"
)

// RemovedPlace names what is to go.
type RemovedPlace struct {
	Record string `json:"record"`
	Field  string `json:"field"`
	Item   string `json:"item,omitempty"`
	Former bool   `json:"former,omitempty" doc:"only what the field held before goes; what it holds now stays"`
}

type removalsInput struct {
	Body struct {
		Places []RemovedPlace `json:"places" maxItems:"2000"`
		Why    string         `json:"why" doc:"stays in the history"`
	}
}

// Removals says how far a removal came.
type Removals struct {
	Removed int `json:"removed"`
}

// offered reports whether people are offered to remove a passage. The code of a site says nothing of a person, and much is found by it.
func offered(kind string, p *governance.Passage) bool {
	return desk.Removable(kind, p.Field) && p.Field.Name != identity.FieldSite && p.Text() != ""
}

func mayRemove(r *api.Reading) (bool, error) {
	may, err := r.Desk.May(r.Actor.Person, []string{policy.RecordRedact})
	return may[policy.RecordRedact], err
}

func removePlaces(ctx context.Context, r *api.Reading, in *removalsInput) (Removals, error) {
	return removeAll(ctx, r, in.Body.Places, in.Body.Why)
}

// removeAll removes places in their order. A file goes from the disk with the last record that has it.
func removeAll(ctx context.Context, r *api.Reading, places []RemovedPlace, why string) (done Removals, err error) {
	places = slices.Compact(places)
	shared, err := sharedFiles(ctx, r, places)
	if err != nil {
		return done, err
	}
	for _, place := range places {
		entry, err := place.entry()
		if err != nil {
			return done, err
		}
		removal := desk.Removal{Field: place.Field, Item: entry.item, Why: why, Sparing: place.Former && place.Item == "" || shared[entry]}
		if _, err := r.Desk.Redact(ctx, r.Actor, entry.record, removal); err != nil {
			return done, err
		}
		done.Removed++
	}
	return done, nil
}

// listEntry is an entry of a record's list.
type listEntry struct{ record, item record.ID }

func (p RemovedPlace) entry() (entry listEntry, err error) {
	if entry.record, err = api.ParseID(p.Record); err == nil && p.Item != "" {
		entry.item, err = api.ParseID(p.Item)
	}
	return entry, err
}

// sharedFiles tells which of some places have a file that stays attached somewhere else.
func sharedFiles(ctx context.Context, r *api.Reading, places []RemovedPlace) (map[listEntry]bool, error) {
	if !slices.ContainsFunc(places, func(place RemovedPlace) bool { return place.Field == attachment.Field }) {
		return nil, nil
	}
	leaving := beingRemoved(r)
	for _, place := range places {
		entry, err := place.entry()
		if err != nil {
			return nil, err
		}
		leaving[entry] = true
	}
	content, staying := map[listEntry]record.Hash{}, map[record.Hash]bool{}
	err := r.Store.EachView(ctx, func(state *record.State) error {
		for _, file := range attachment.Of(state) {
			if entry := (listEntry{state.ID, file.ID}); leaving[entry] {
				content[entry] = file.Blob
			} else {
				staying[file.Blob] = true
			}
		}
		return nil
	})
	shared := map[listEntry]bool{}
	for entry, blob := range content {
		shared[entry] = staying[blob]
	}
	return shared, err
}

// beingRemoved gives the entries whose removal is not agreed yet. Were they counted as staying, two records could each leave a file to the other.
func beingRemoved(r *api.Reading) map[listEntry]bool {
	entries := map[listEntry]bool{}
	for _, space := range r.Store.Spaces() {
		for _, edit := range r.Store.PendingAfter(space, store.PendingCursor{}, r.Store.PendingIn(space)) {
			if m := edit.Mutations; len(m) == 1 && m[0].Op.Redacts() {
				entries[listEntry{m[0].Record, m[0].Item}] = true
			}
		}
	}
	return entries
}
