package routing

import (
	"cmp"
	"math"
	"slices"

	"holdfast/backend/engine/record"
)

// Neighbour is a past ticket that shares words with a new one.
type Neighbour struct {
	Ticket record.ID
	// Overlap is the share of the new ticket's words that it contains, from 0 to 1, weighted by how rare they are.
	Overlap float64
	// Length is the size of its searchable text in bytes.
	Length int
	// Values holds its value for each field that has one.
	Values map[string]string
}

// Suggestion is the value of a field that most similar tickets have.
type Suggestion struct {
	Value string
	// Agreeing are the tickets that have the value, most similar first. Compared also counts those that have another one.
	Agreeing []record.ID
	Compared int
	// IsConfident reports whether the tickets agree enough for the value to be shown.
	IsConfident bool
}

// These values were chosen on other tickets than those that the accuracy is reported for; see the performance page of the manual.
const (
	maxVoters    = 10  // the most tickets that are compared
	minOverlap   = 0.1 // below this, a ticket shares only incidental words
	soleOverlap  = 0.5 // from here, one ticket is enough for a suggestion
	lengthSlack  = 100 // bytes added to every length, so that a text of two words is not favoured too much
	missingSlack = 0.1 // added to the share of missing words, so that a complete match has a finite weight
)

// similarity is the ratio of shared to missing words, which rises steeply towards a complete match. It is discounted by the ticket's
// length, because a long conversation contains many words by chance.
func (n Neighbour) similarity() float64 {
	return n.Overlap / (1 - n.Overlap + missingSlack) / math.Sqrt(float64(n.Length+lengthSlack))
}

// Suggest lets the most similar tickets that have a value for a field vote on it, each with the cube of its similarity. The result is
// confident if the winner has more than half of the votes, and at least two tickets or one very similar one. It is zero without voters.
func Suggest(neighbours []Neighbour, field string) Suggestion {
	voters := votersOn(neighbours, field)
	votes, total, winner := map[string]float64{}, 0.0, ""
	for _, voter := range voters {
		similarity := voter.similarity()
		value, weight := voter.Values[field], similarity*similarity*similarity
		votes[value] += weight
		total += weight
		if votes[value] > votes[winner] {
			winner = value
		}
	}
	suggestion, overlap := Suggestion{Value: winner, Compared: len(voters)}, 0.0
	for _, voter := range voters {
		if voter.Values[field] == winner {
			suggestion.Agreeing, overlap = append(suggestion.Agreeing, voter.Ticket), max(overlap, voter.Overlap)
		}
	}
	suggestion.IsConfident = votes[winner] > total/2 && (len(suggestion.Agreeing) > 1 || overlap >= soleOverlap)
	return suggestion
}

// votersOn returns up to maxVoters neighbours with a value for a field, most similar first. Each is at least half as similar as the first.
func votersOn(neighbours []Neighbour, field string) []Neighbour {
	voters := slices.DeleteFunc(slices.Clone(neighbours), func(n Neighbour) bool { return n.Values[field] == "" || n.Overlap < minOverlap })
	slices.SortStableFunc(voters, func(a, b Neighbour) int { return cmp.Compare(b.similarity(), a.similarity()) })
	count := 0
	for count < min(len(voters), maxVoters) && voters[count].similarity() >= voters[0].similarity()/2 {
		count++
	}
	return voters[:count]
}
