package storewatch

import (
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"

	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

type signer struct{ key ed25519.PrivateKey }

func (s signer) ID() record.DeviceID          { return record.DeviceOf(s.PublicKey()) }
func (s signer) Sign(message []byte) []byte   { return ed25519.Sign(s.key, message) }
func (s signer) PublicKey() ed25519.PublicKey { return s.key.Public().(ed25519.PublicKey) }

func TestAFailedCallIsRetriedWithoutAChange(t *testing.T) {
	s, err := store.Open(t.Context(), store.Config{Dir: t.TempDir(), Device: signer{ed25519.NewKeyFromSeed(make([]byte, 32))}})
	if err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	t.Cleanup(func() {
		running.Wait()
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	var calls atomic.Int32
	running.Go(func() {
		OnEachChange(t.Context(), s, slog.New(slog.DiscardHandler), "failed", func(context.Context) error {
			if calls.Add(1) < 3 {
				return errors.New("the file is in use")
			}
			return nil
		})
	})
	waittest.Equal(t, "the number of calls", 3, calls.Load)
}
