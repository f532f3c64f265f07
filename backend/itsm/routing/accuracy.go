package routing

// Accuracy counts how the suggestions for one field compare with the values that tickets really have.
type Accuracy struct {
	Evaluated int // tickets that have a value
	Suggested int // of those, the ones for which a suggestion is shown
	Correct   int // of those, the ones that have the suggested value
	// BaselineCorrect counts the evaluated tickets that have the baseline's guess, and BaselineCorrectWhenSuggested the suggested ones.
	BaselineCorrect, BaselineCorrectWhenSuggested int
	// BaselineGuessed counts the evaluated tickets for which the baseline has a guess.
	BaselineGuessed int
}

// Count adds the outcome for a ticket whose real value is actual. A ticket without a value is not evaluated.
func (a *Accuracy) Count(actual, baseline string, suggestion Suggestion) {
	if actual == "" {
		return
	}
	add := func(counter *int, applies bool) {
		if applies {
			*counter++
		}
	}
	a.Evaluated++
	add(&a.Suggested, suggestion.IsConfident)
	add(&a.Correct, suggestion.IsConfident && suggestion.Value == actual)
	add(&a.BaselineGuessed, baseline != "")
	add(&a.BaselineCorrect, baseline == actual)
	add(&a.BaselineCorrectWhenSuggested, suggestion.IsConfident && baseline == actual)
}

// Baseline always guesses the commonest value so far. Of equally common values, it keeps the one that reached that count first.
type Baseline struct {
	Guess  string
	counts map[string]int
}

// Learn counts one ticket's value, unless it is empty.
func (b *Baseline) Learn(value string) {
	if value == "" {
		return
	}
	if b.counts == nil {
		b.counts = map[string]int{}
	}
	if b.counts[value]++; b.counts[value] > b.counts[b.Guess] {
		b.Guess = value
	}
}
