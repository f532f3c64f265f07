package visit

import (
	"cmp"
	"math/big"
	"regexp"
	"slices"
	"strings"
)

// Part is something that a visit used up. It is stored as people write it, "2 × Toner 26X", so that lists, histories and exports show it without knowing more.
type Part struct {
	Amount *big.Rat
	Name   string
}

var counted = regexp.MustCompile(`^(\d{1,9}(?:[.,]\d{1,3})?)\s*[×x*]\s+(.+)$`)

// PartIn reads a part as it is stored. Without an amount it is one.
func PartIn(text string) Part {
	text = strings.TrimSpace(text)
	if found := counted.FindStringSubmatch(text); found != nil {
		if amount, ok := new(big.Rat).SetString(strings.Replace(found[1], ",", ".", 1)); ok {
			return Part{amount, strings.TrimSpace(found[2])}
		}
	}
	return Part{big.NewRat(1, 1), text}
}

// String writes a part as it is stored.
func (p Part) String() string { return amountText(p.Amount) + " × " + p.Name }

func amountText(amount *big.Rat) string {
	text := amount.FloatString(3)
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}

// Together adds up the parts of several visits by name, in the order of the names.
func Together(reports []Report) []Part {
	var parts []Part
	for _, report := range reports {
		for _, text := range report.Parts {
			part := PartIn(text)
			at := slices.IndexFunc(parts, func(p Part) bool { return strings.EqualFold(p.Name, part.Name) })
			if at < 0 {
				parts = append(parts, part)
				continue
			}
			parts[at].Amount = new(big.Rat).Add(parts[at].Amount, part.Amount)
		}
	}
	slices.SortFunc(parts, func(a, b Part) int { return cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)) })
	return parts
}

// Using gives the changes of a list of parts when some more of one are used, or fewer where amount is below zero: what leaves it and what comes into it. Each
// part stands there once.
func Using(parts []string, name string, amount int64) (gone []string, now string) {
	sum := new(big.Rat).SetInt64(amount)
	for _, text := range parts {
		if part := PartIn(text); strings.EqualFold(part.Name, name) {
			gone = append(gone, text)
			sum.Add(sum, part.Amount)
		}
	}
	if sum.Sign() <= 0 {
		return gone, ""
	}
	return gone, Part{sum, name}.String()
}
