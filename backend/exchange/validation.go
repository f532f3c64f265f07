package exchange

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
)

// validatingSource turns items that fail validation into problems.
type validatingSource struct {
	Source
	validate func(*Item) (i18n.Text, error)
	rejected bool // whether the previous item was rejected
}

// WithValidation wraps a source so that an item becomes a problem if reason returns a message for it. Its continuation items are
// dropped.
func WithValidation(source Source, reason func(*Item) (i18n.Text, error)) Source {
	return &validatingSource{Source: source, validate: reason}
}

// Next returns the next item, replaced by a Problem if it fails validation, and drops the continuation items of a rejected one. Skipped
// items and attachment chunks are not validated.
func (s *validatingSource) Next() (Item, error) {
	item, err := s.Source.Next()
	for err == nil && item.Continuation && s.rejected {
		item, err = s.Source.Next()
	}
	if err != nil || item.Continuation || !item.Skip.IsZero() || !item.Problem.IsZero() || item.Chunk != nil {
		return item, err
	}
	reason, err := s.validate(&item)
	s.rejected = !reason.IsZero()
	if err == nil && s.rejected {
		return Item{Line: item.Line, Record: item.Record, Problem: reason}, nil
	}
	return item, err
}

// Draft returns the edit that imports the item, in space unless the item names its own.
func (i *Item) Draft(space record.Space, author record.ID) record.Draft {
	if i.Space != "" {
		space = i.Space
	}
	return record.Draft{Space: space, Author: author, Action: Action, Mutations: i.Mutations, Blobs: attachment.Blobs(i.Mutations)}
}
