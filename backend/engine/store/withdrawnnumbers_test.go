package store

import "testing"

func TestANumberThatIsWithdrawnAgainOutlivesItsEarlierEntry(t *testing.T) {
	s := newStoreOf(t, newSigner("A"))
	_, err := s.Append(t.Context(), draftOf(newID(), true, "Printer"))
	must(t, err)
	survivor := newStoreOf(t, newSigner("B"))
	commitRecords(t, survivor, 1)
	var entries []WithdrawnNumber
	for _, generation := range []uint64{2 << 32, 3 << 32} {
		commitWithNumber(t, s, "INC-LYO-00004")
		raiseGeneration(t, survivor, generation)
		importLaterGeneration(t, survivor, s, 0)
		numbers, err := s.WithdrawnNumbers()
		if err != nil || len(numbers) != 1 {
			t.Fatalf("the withdrawn numbers are %+v (%v), want one", numbers, err)
		}
		entries = append(entries, numbers[0])
	}
	for i, want := range []int{1, 0} {
		must(t, s.ForgetWithdrawn(t.Context(), entries[i]))
		if left, err := s.WithdrawnNumbers(); err != nil || len(left) != want {
			t.Errorf("forgetting the entry of withdrawal %d leaves %+v (%v), want %d", i+1, left, err, want)
		}
	}
}
