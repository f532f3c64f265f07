package clouddirectory

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"holdfast/backend/remote/graph"
)

// cacheLifetime bounds how long a change that a delta query has failed to report stays unnoticed.
const cacheLifetime = 24 * time.Hour

var errMissingID = errors.New("the response has an object without an id")

// EntraCache holds a tenant's users and groups between runs, so that a run fetches only what has changed, but still compares complete
// lists. The zero value is empty. It is not safe for concurrent use.
type EntraCache struct {
	source [3]string // the Graph address, tenant and client that it was read with
	since  time.Time
	users  collection[entraUser]
	groups collection[entraGroup]
}

// collection is the merged result of all rounds of a delta query.
type collection[T any] struct {
	link    string // where to continue; empty before the first round
	objects map[string]*object[T]
}

// object is a user or a group.
type object[T any] struct {
	properties T
	related    map[string]bool // the ids of a user's manager or of a group's members
	isDeleted  bool            // it keeps its properties and members, because it can be restored
}

// text is a property that null clears. encoding/json would leave a plain string unchanged.
type text string

// UnmarshalJSON implements json.Unmarshaler.
func (t *text) UnmarshalJSON(raw []byte) error {
	*t = ""
	return json.Unmarshal(raw, (*string)(t))
}

// refresh fetches the changes since the last call, or everything if the link has expired. After an error the collection is incomplete,
// and the next call continues with the page that failed, so that a heavily throttled tenant is read to the end.
func (c *collection[T]) refresh(ctx context.Context, client *graph.Client, query string) (err error) {
	isInitial := c.link == ""
	if isInitial {
		c.objects = map[string]*object[T]{}
	}
	var malformed error
	c.link, err = graph.ContinueDelta(ctx, client, cmp.Or(c.link, query), func(item json.RawMessage) {
		malformed = cmp.Or(malformed, c.merge(item))
	})
	switch {
	case malformed != nil:
		c.link = ""
		return malformed
	case errors.Is(err, graph.ErrResync) && !isInitial:
		return c.refresh(ctx, client, query)
	}
	return err
}

// merge applies one item of a delta response. An object may appear many times, each with only some of its properties and members.
func (c *collection[T]) merge(item json.RawMessage) error {
	var change struct {
		graph.Entity
		Manager []graph.Entity `json:"manager@delta"`
		Members []graph.Entity `json:"members@delta"`
	}
	if err := json.Unmarshal(item, &change); err != nil || change.ID == "" {
		return cmp.Or(err, errMissingID)
	}
	o := c.objects[change.ID]
	if o == nil {
		o = &object[T]{related: map[string]bool{}}
		c.objects[change.ID] = o
	}
	o.isDeleted = change.Removed != nil
	if slices.ContainsFunc(change.Manager, func(manager graph.Entity) bool { return manager.Removed == nil }) {
		clear(o.related)
	}
	for _, other := range slices.Concat(change.Manager, change.Members) {
		if other.Removed == nil {
			o.related[other.ID] = true
		} else {
			delete(o.related, other.ID)
		}
	}
	return json.Unmarshal(item, &o.properties)
}
