package drafts

import (
	"bytes"
	"crypto/rand"
	"log/slog"
	"testing"

	"github.com/google/uuid"
)

func TestErasureReachesEverybodysDrafts(t *testing.T) {
	config := Config{Dir: t.TempDir(), Key: bytes.Repeat([]byte{7}, 32), Random: rand.Reader, Log: slog.New(slog.DiscardHandler)}
	ben := uuid.UUID{2}
	for _, key := range []string{"erased", "kept"} {
		if err := New(config).For(ben).Save(Draft{Key: key, Value: []byte(`"text"`)}, Sequence{}); err != nil {
			t.Fatal(err)
		}
	}
	if err := New(config).DeleteFunc(func(draft *Draft) (bool, error) { return draft.Key == "erased", nil }); err != nil {
		t.Fatal(err)
	}
	if left, err := New(config).For(ben).All(); err != nil || len(left) != 1 || left[0].Key != "kept" {
		t.Errorf("Ben has %v, error %v", left, err)
	}
}
