// Package approval holds the rules by which several people decide on a record: who is asked, how many have to agree, and what their votes come to. It is pure.
package approval

import (
	"strconv"
	"strings"

	"holdfast/backend/core/fault"
)

// Quorum says how many of those who are asked have to agree. It is written as people write it: "any", "all", "2" or "50 %".
type Quorum string

// The quorums that need no number.
const (
	Any Quorum = "any"
	All Quorum = "all"
)

// ParseQuorum reads a quorum. Empty: any one.
func ParseQuorum(text string) (Quorum, error) {
	text = strings.ToLower(strings.TrimSpace(text))
	switch Quorum(text) {
	case "", Any:
		return Any, nil
	case All:
		return All, nil
	}
	figure, share := strings.CutSuffix(text, "%")
	number, err := strconv.Atoi(strings.TrimSpace(figure))
	if err != nil || number < 1 || share && number > 100 {
		return "", fault.Newf(
			fault.Invalid, "approval.ParseQuorum", "%q does not say how many have to agree. Write any, all, a number such as 2, or a share such as 50 %%.", text,
		)
	}
	if share {
		return Quorum(strconv.Itoa(number) + " %"), nil
	}
	return Quorum(strconv.Itoa(number)), nil
}

// Needed gives how many of n have to agree, in whole numbers. Where fewer are there than a quorum names, it takes all of them.
func (q Quorum) Needed(n int) int {
	switch q {
	case Any, "":
		return min(1, n)
	case All:
		return n
	}
	figure, share := strings.CutSuffix(string(q), " %")
	number, err := strconv.Atoi(figure)
	if err != nil {
		return n
	}
	if share {
		return (n*number + 99) / 100
	}
	return min(number, n)
}
