package exchange

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/ticket"
)

// QuestionValues is the question whether the values that name no choice get their suggested ones. Mapping each of them answers it too.
const QuestionValues = "values"

const valuesUnmapped = "unmapped"

// askAboutValues asks about the values that name no choice, or only a similar one. A known tool's values are asked about only if their
// rows would be rejected, because its other values are kept in the details.
func (t *Table) askAboutValues() {
	isTrusted, isOpen := t.isTrusted(t.kind), false
	for i := range t.Words {
		word := &t.Words[i]
		field, _ := t.kind.Field(word.Field)
		if _, isMapped := t.mappedWord(word.Field, word.Word); isMapped || AcceptsUnknownWords(word.Field) ||
			t.snipe != nil && word.Known ||
			isTrusted && (word.Known || field.Rule != record.RuleState && field.Type != record.TypeFlag) {
			continue
		}
		if word.Known && word.Key != "" && t.isOnlySimilar(*word) {
			word.Suggested, word.Key, word.Known = word.Key, "", false
		} else if !word.Known {
			word.Suggested = t.suggestChoice(word.Field, word.Word)
		}
		if isOpen = isOpen || !word.Known; !word.Known && t.Choices[word.Field] == nil {
			t.Choices = withEntry(t.Choices, word.Field, t.choiceKeys(word.Field))
		}
	}
	if !isOpen {
		t.Mapping.Values = ""
		return
	}
	answer := t.Mapping.Values
	t.ask(QuestionValues, answerSuggested, plainChoices(answerSuggested, valuesUnmapped)...)
	t.Mapping.Values = ""
	for i := range t.Words {
		switch word := &t.Words[i]; {
		case word.Known:
		case word.Suggested != "" && answer != valuesUnmapped:
			if t.Mapping.SetWord(word.Field, word.Word, word.Suggested); answer != "" {
				word.Key, word.Known, word.Suggested = word.Suggested, true, ""
			}
		default:
			if t.Mapping.Values = valuesUnmapped; word.Suggested != "" && t.isChoiceOf(t.kind, word.Field)(word.Word) {
				t.Mapping.SetWord(word.Field, word.Word, "") // It would otherwise get the similar choice.
			}
		}
	}
	clear(t.choiceCache)
}

// isOnlySimilar reports whether a word says more than its choice, or is one of several levels that would become the same.
func (t *Table) isOnlySimilar(word FoundWord) bool {
	if t.options.Choice(t.kind.Name, word.Field, vocabulary.WithoutRank(word.Word)) != "" || t.isOnScale(word.Field, word.Word) {
		return false
	}
	sharesLevel := word.Field == trait.FieldPriority && slices.ContainsFunc(t.Words, func(other FoundWord) bool {
		return other.Field == word.Field && other.Key == word.Key && vocabulary.Joined(other.Word) != vocabulary.Joined(word.Word)
	})
	return sharesLevel || vocabulary.IsNearMatch(word.Field, word.Word) ||
		word.Field == identity.FieldActive && vocabulary.QualifiesActive(word.Word)
}

// suggestChoice returns the choice that some of the words of a value name, or else the field's catch-all, or "".
func (t *Table) suggestChoice(field, value string) string {
	const wordsMax = 6
	var phrases []string
	if words := vocabulary.Words(value); len(words) <= wordsMax && !slices.ContainsFunc(words, vocabulary.IsHedge) {
		for length := len(words); length > 0; length-- {
			for start := 0; start+length <= len(words); start++ {
				if phrase := strings.Join(words[start:start+length], " "); len(phrase) > 1 {
					phrases = append(phrases, phrase)
				}
			}
		}
	}
	switch field {
	case asset.FieldClass:
		phrases = append(phrases, "other")
	case vocabulary.TicketKind:
		phrases = append(phrases, t.defaultKind.Name)
	}
	return t.firstChoice(field, phrases)
}

// firstChoice returns the key of the first word that names a choice, or "".
func (t *Table) firstChoice(field string, words []string) string {
	for _, word := range words {
		if key, _ := t.lookUpChoiceKey(field, word); key != "" {
			return key
		}
	}
	return ""
}

// checkWords replaces the labels among the mapping's choices by their keys, and returns an error for a choice that its field lacks.
func (t *Table) checkWords() error {
	given := t.Mapping.Words
	t.Mapping.Words = nil // The choices are looked up without them.
	checked := map[string]Words{}
	for name, words := range given {
		field, _ := t.kind.Field(name)
		checked[name] = maps.Clone(words)
		for word, key := range words {
			if key == "" || AcceptsUnknownWords(name) ||
				!isMappable(field, name) || name == vocabulary.TicketKind && t.kindByLabel(key) == key {
				continue
			}
			checked[name][word] = cmp.Or(t.options.Choice(t.kind.Name, name, key), t.firstChoice(name, []string{key}))
			if checked[name][word] == "" {
				return invalidAnswerError(name+":"+word, key, t.choiceKeys(name)...)
			}
		}
	}
	if len(checked) > 0 {
		t.Mapping.Words = checked
	}
	clear(t.choiceCache)
	return nil
}

// isMappable reports whether each value of a column for a field can be mapped to a choice.
func isMappable(field record.Definition, name string) bool {
	return field.Type == record.TypeChoice || field.Type == record.TypeFlag || name == vocabulary.TicketKind
}

// choiceKeys returns the keys to which the values of a field can be mapped.
func (t *Table) choiceKeys(name string) (keys []string) {
	if field, _ := t.kind.Field(name); field.Type == record.TypeFlag {
		return []string{flagYes, flagNo}
	}
	if name == vocabulary.TicketKind {
		return []string{ticket.Incident, ticket.Request, problem.Problem, change.Change}
	}
	if t.options.Choices != nil {
		for _, choice := range t.options.Choices(t.kind.Name, name) {
			keys = append(keys, choice.Key)
		}
	}
	return keys
}
