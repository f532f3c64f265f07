package finance

import (
	"cmp"
	"math"
	"math/big"
	"slices"
	"strconv"

	"holdfast/backend/core/money"
)

// MaxMonths limits the number of months that a payment or budget covers.
const MaxMonths = 1200

// Allocate divides an amount in proportion to the weights with the largest remainder method; ties go to the first. It returns nil if
// all weights are zero.
func Allocate(cents int64, weights []int64) []int64 {
	var total int64
	for _, weight := range weights {
		total += weight
	}
	if total == 0 {
		return nil
	}
	parts, remainders, order := make([]int64, len(weights)), make([]int64, len(weights)), make([]int, len(weights))
	left, sign := cents, int64(cmp.Compare(cents, 0))
	for i, weight := range weights {
		parts[i] = cents/total*weight + cents%total*weight/total
		remainders[i], order[i] = cents%total*weight%total*sign, i
		left -= parts[i]
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(remainders[b], remainders[a]) })
	for _, i := range order[:left*sign] {
		parts[i] += sign
	}
	return parts
}

// unit is the smallest amount of a currency, to which its shares and products are rounded; see money.Unit.
type unit int64

func unitOf(currency string) unit { return unit(money.Unit(currency)) }

// allocate is Allocate in whole units. What earlier releases stored of a fraction goes to the first part.
func (u unit) allocate(cents int64, weights []int64) []int64 {
	parts := Allocate(cents/int64(u), weights)
	for i := range parts {
		parts[i] *= int64(u)
	}
	if len(parts) > 0 {
		parts[0] += cents % int64(u)
	}
	return parts
}

// allocateEvenly divides an amount into parts that differ by at most a unit. Their number is clamped to between 1 and MaxMonths.
func (u unit) allocateEvenly(cents int64, parts int) []int64 {
	return u.allocate(cents, slices.Repeat([]int64{1}, min(max(parts, 1), MaxMonths)))
}

// evenShare returns the part at an index when an amount is divided evenly. The first parts get the remaining units.
func (u unit) evenShare(cents int64, parts, index int) int64 {
	units := cents / int64(u)
	share, left := units/int64(parts), units%int64(parts)
	if int64(index) < max(left, -left) {
		share += int64(cmp.Compare(cents, 0))
	}
	if index == 0 {
		return share*int64(u) + cents%int64(u)
	}
	return share * int64(u)
}

// nextShare is like evenShare for one of a series of amounts, of which earlier cents have been divided already. The remaining units go to
// the parts in turn, so their running totals never differ by more than one.
func (u unit) nextShare(earlier, cents int64, parts, index int) int64 {
	return u.evenShare(earlier+cents, parts, index) - u.evenShare(earlier, parts, index)
}

// multiply multiplies an amount by a factor and rounds it, halves away from zero.
func (u unit) multiply(cents int64, factor *big.Rat) int64 {
	product, _ := strconv.ParseInt(new(big.Rat).Mul(big.NewRat(cents, int64(u)), factor).FloatString(0), 10, 64) // saturates on overflow
	return max(min(product, math.MaxInt64/int64(u)), math.MinInt64/int64(u)) * int64(u)
}
