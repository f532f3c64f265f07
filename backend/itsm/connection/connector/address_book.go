package connector

import (
	"sync"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
)

// People caches the index of all people as committed. It is safe for concurrent use.
type People struct {
	desk *desk.Desk

	mu      sync.Mutex
	book    identity.AddressBook
	version query.Version
}

// NewPeople returns an empty cache.
func NewPeople(d *desk.Desk) *People { return &People{desk: d} }

// AddressBook returns the index, and rebuilds it if people have changed. Callers must not modify it.
func (p *People) AddressBook() (identity.AddressBook, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if now := p.desk.Tables().For(identity.Person).Version(); now != p.version {
		records := p.desk.CommittedRecords()
		all := records.Find(identity.Person, nil)
		if records.Err() != nil {
			return nil, records.Err()
		}
		p.book, p.version = identity.NewAddressBook(all), now
	}
	return p.book, nil
}
