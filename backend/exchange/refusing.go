package exchange

import (
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
)

// refusing turns what would not be taken into lines with a problem.
type refusing struct {
	Source
	reason  func(*Item) (string, error)
	refused bool // the item before
}

// Refusing has the items of a source that reason tells something of be refused with it.
func Refusing(source Source, reason func(*Item) (string, error)) Source {
	return &refusing{Source: source, reason: reason}
}

// Next gives the source's next item.
func (r *refusing) Next() (Item, error) {
	item, err := r.Source.Next()
	for err == nil && item.Rest && r.refused {
		item, err = r.Source.Next()
	}
	if err != nil || item.Rest || item.Skip != "" || item.Problem != "" || item.Piece != nil {
		return item, err
	}
	reason, err := r.reason(&item)
	r.refused = reason != ""
	if err == nil && r.refused {
		return Item{Line: item.Line, Record: item.Record, Problem: reason}, nil
	}
	return item, err
}

// Draft gives the edit that brings an item in, into space unless it belongs elsewhere.
func (i *Item) Draft(space record.Space, author record.ID) record.Draft {
	if i.Space != "" {
		space = i.Space
	}
	return record.Draft{Space: space, Author: author, Action: Action, Mutations: i.Mutations, Blobs: attachment.Blobs(i.Mutations)}
}
