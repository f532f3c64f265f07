package search

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"holdfast/backend/engine/record"
)

// someDraft gives a draft with words of all sorts.
func someDraft(from, count int) *draft {
	t := newDraft()
	for n := from; n < from+count; n++ {
		t.put(&Document{
			ID: record.ID{
				15: byte(n),
			}, Kind: "incident", Title: fmt.Sprintf("Gerät %d im Büro", n), Names: []string{fmt.Sprintf("INC-LYO-%05d", n)}, Text: "It is at 10.4.0.17, it says. 画面 " + fmt.Sprint(n%3), Gone: n%7 == 3,
		})
	}
	return t
}

// whatIsHeld gives all that a shelf's file says.
func whatIsHeld(tb testing.TB, s *shelf) []byte {
	tb.Helper()
	raw, err := s.file.read(nil, 0, int(s.file.size))
	if err != nil {
		tb.Fatal(err)
	}
	return raw
}

// A shelf whose pieces are sealed but whose content is anything at all ends no program and keeps nobody waiting, neither when it is searched nor when it is
// joined with another.
func FuzzShelf(f *testing.F) {
	written := someDraft(0, 20)
	whole, err := written.save(f.TempDir(), 1, nil)
	if err != nil {
		f.Fatal(err)
	}
	whole.documents = written.documents
	raw := whatIsHeld(f, whole)
	f.Add(raw)
	f.Add(raw[len(raw)-footBytes:])
	f.Add([]byte{})
	dir := f.TempDir()
	f.Fuzz(func(t *testing.T, raw []byte) {
		salt := make([]byte, saltBytes)
		sealer, err := newSealer(nil, salt)
		if err != nil {
			t.Fatal(err)
		}
		sealed := salt
		for n := int64(0); ; n++ {
			some := raw[:min(len(raw), pieceBytes)]
			raw = raw[len(some):]
			sealed = sealer.seal(sealed, some, n, len(raw) == 0)
			if len(raw) == 0 {
				break
			}
		}
		if err := os.WriteFile(shelfPath(dir, 2), sealed, 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := openShelf(dir, 2, nil)
		if err != nil {
			return
		}
		defer s.file.close()
		for _, text := range []string{"it", "10.4.0.17", `"im buro"`, "gerat 1", "garät", "画面"} {
			for _, typos := range []bool{false, true} {
				m, demands := new(matcher), parse(text)
				m.match(s, named([]part{s}, demands), nil, typos, &best{limit: 5}) // it may fail, and may find anything
			}
		}
		if joined, err := join(t.Context(), dir, 3, nil, []*shelf{s, whole}, deadIn([]*shelf{s, whole}), true); err == nil {
			joined.file.close()
		}
	})
}

// Joined shelves say what one shelf of the same documents says.
func TestJoinedShelvesAreAsOne(t *testing.T) {
	dir := t.TempDir()
	save := func(d *draft, number uint64) *shelf {
		s, err := d.save(dir, number, nil)
		if err != nil {
			t.Fatal(err)
		}
		s.documents = d.documents
		t.Cleanup(func() { s.file.close() })
		return s
	}
	parts := []*shelf{save(someDraft(0, 25), 1), save(someDraft(20, 20), 2), save(someDraft(40, 20), 3)}
	for n := 20; n < 25; n++ { // these were put twice
		parts[0].forget(record.ID{15: byte(n)})
	}
	joined, err := join(t.Context(), dir, 4, nil, parts, deadIn(parts), true)
	if err != nil {
		t.Fatal(err)
	}
	defer joined.file.close()
	one := []*shelf{save(someDraft(0, 60), 5)}
	again, err := join(t.Context(), dir, 6, nil, one, deadIn(one), true)
	if err != nil {
		t.Fatal(err)
	}
	defer again.file.close()
	if !slices.Equal(whatIsHeld(t, joined), whatIsHeld(t, again)) {
		t.Error("three joined shelves differ from one")
	}
}

func TestShelvesAreJoinedByLikeSize(t *testing.T) {
	for _, c := range []struct {
		sizes    []int
		from, to int
	}{
		{nil, 0, 0},
		{[]int{5, 5, 5}, 0, 0},
		{[]int{5, 5, 5, 5}, 0, 4},
		{[]int{1000, 5, 5, 5, 5}, 1, 5},
		{[]int{1000, 20, 5, 5, 5}, 1, 5},
		{[]int{1000, 900, 100, 1, 1, 1}, 0, 0},
		{[]int{30, 15, 6, 3}, 0, 4},
		{[]int{1000, 20, 20, 20, 20, 1}, 1, 5},
	} {
		if from, to := joinable(c.sizes); from != c.from || to != c.to {
			t.Errorf("of %v those from %d up to %d are joined, want %d and %d", c.sizes, from, to, c.from, c.to)
		}
	}
}
