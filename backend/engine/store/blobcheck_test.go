package store

import (
	"bytes"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

func TestADamagedBlobIsRefusedAndRequestedAgain(t *testing.T) {
	plainAndEncrypted(t, func(t *testing.T, key []byte) {
		s := openStore(t, configWithKey(key).withDir(t.TempDir()))
		b, content := s.Blobs(), bytes.Repeat([]byte("holdfast "), 20_000)
		hash, size, err := b.Put(t.Context(), bytes.NewReader(content))
		must(t, err)
		draft := draftOf(newID(), true, "With a file")
		draft.Blobs = []record.Hash{hash}
		_, err = s.Append(t.Context(), draft)
		must(t, err)
		for name, damage := range map[string]func([]byte) []byte{
			"first byte": func(raw []byte) []byte { raw[0] ^= 1; return raw },
			"middle":     func(raw []byte) []byte { raw[len(raw)/2] ^= 1; return raw },
			"last byte":  func(raw []byte) []byte { raw[len(raw)-1] ^= 0x80; return raw },
			"cut short":  func(raw []byte) []byte { return raw[:len(raw)/2] },
			"emptied":    func([]byte) []byte { return nil },
		} {
			raw, err := os.ReadFile(b.path(hash))
			must(t, err)
			must(t, os.WriteFile(b.path(hash), damage(raw), fileMode))
			for range 2 {
				if _, err := b.Open(hash); !fault.Is(err, fault.NotFound) || !strings.Contains(fault.SentenceOf(err), "damaged") {
					t.Fatalf("%s: opening gives %v", name, err)
				}
			}
			if count, _ := b.Damaged(); b.Has(hash) || count != 1 || !slices.Contains(b.Wanted(1), hash) {
				t.Fatalf("%s: the blob is not requested again", name)
			}
			if listed, err := b.ListDamaged(); err != nil || len(listed) != 1 || listed[0].Hash != hash ||
				listed[0].Path != b.damagedPath(hash) {
				t.Fatalf("%s: the damaged blobs are %v (%v)", name, listed, err)
			}
			_, err = b.WriteChunk(t.Context(), hash, 0, size, content)
			must(t, err)
			f, err := b.Open(hash)
			must(t, err)
			got, err := io.ReadAll(f)
			must(t, f.Close())
			if count, _ := b.Damaged(); err != nil || !bytes.Equal(got, content) || count != 0 {
				t.Fatalf("%s: the new copy reads %d bytes (%v), and %d files count as damaged", name, len(got), err, count)
			}
		}
	})
}
