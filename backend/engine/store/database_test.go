package store

import (
	"testing"

	"github.com/dgraph-io/badger/v4"
)

// Badger panics on some kinds of damage. Whoever applies what the group agreed on must learn that this disk is at fault, not the entry.
func TestAPanicOfTheDatabaseIsAnError(t *testing.T) {
	if value, err := get(&badger.Txn{}, []byte("key")); err == nil || value != nil {
		t.Errorf("a read that panics gives %q, %v", value, err)
	}
}
