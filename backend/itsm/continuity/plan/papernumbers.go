package plan

import (
	"bytes"
	"fmt"
	"slices"

	"holdfast/backend/engine/record"
)

// NumberKeeper elects, among the desktops of a site that reach each other, the one at which numbers on paper are given out. All come to the same without a
// word. There has to be at least one.
func NumberKeeper(desktops []record.ID) record.ID {
	return slices.MinFunc(desktops, func(a, b record.ID) int { return bytes.Compare(a[:], b[:]) })
}

// PaperNumbers gives the numbers of one sheet, such as LYO-KXQFM-07. Its letters are drawn by lot, one of three million, so rooms that are cut off from each
// other need not agree on anything.
func PaperNumbers(site string, lot [5]byte, count int) []string {
	const letters = "BCDFGHJKLMNPQRSTVWXZ"
	for i := range lot {
		lot[i] = letters[int(lot[i])%len(letters)]
	}
	numbers := make([]string, count)
	for i := range numbers {
		numbers[i] = fmt.Sprintf("%s-%s-%02d", site, lot[:], i+1)
	}
	return numbers
}
