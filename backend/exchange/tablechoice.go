package exchange

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/problem"
	"holdfast/backend/itsm/ticket"
)

// choiceResult is the cached result of choiceKey.
type choiceResult struct {
	key     string
	known   bool
	isLoose bool // the word says more than the choice, so the details keep it
}

// choiceWord is a word in a choice field of a kind.
type choiceWord struct {
	kind        *record.Kind
	field, word string
}

// choiceCacheMax bounds the cached words. Most tables repeat a few.
const choiceCacheMax = 10_000

// choiceKey returns the key that a word stands for in a choice field, and caches the result. It tries the user's mapping, the configuration
// and then the vocabulary of other tools; known is false if none has the word.
func (t *Table) choiceKey(field, word string) (key string, known bool) {
	of := choiceWord{t.kind, field, word}
	found, cached := t.choiceCache[of]
	if !cached {
		found.key, found.known = t.lookUpChoiceKey(field, word)
		if field == asset.FieldClass || field == asset.FieldStatus {
			found.isLoose = t.isApproximated(field, word, found.key)
		}
		if len(t.choiceCache) < choiceCacheMax {
			t.choiceCache[of] = found
		}
	}
	return found.key, found.known
}

// isApproximated reports whether a word says more than its choice: it has been mapped, or is no exact synonym.
func (t *Table) isApproximated(field, word, key string) bool {
	_, isMapped := t.Mapping.Words[field][word]
	isBroad := field == asset.FieldClass && (key == "network_device" || key == "other")
	isNear := t.snipe == nil && vocabulary.IsNearMatch(field, word) || field == trait.FieldStatus && t.categories[word] != ""
	keepsMappedWords := ticket.IsTicket(t.kind.Name) ||
		slices.Contains([]string{problem.Problem, change.Change, governance.KindRisk}, t.kind.Name)
	return key != "" && (isNear || isMapped && keepsMappedWords || (isMapped || isBroad) && t.keepsRest()) &&
		t.options.Choice(t.kind.Name, field, word) == ""
}

// hasPriorityAboveMajor reports whether the table has the words of a scale such as Jira's, on which "Major" is not the highest.
func (t *Table) hasPriorityAboveMajor() bool {
	return slices.ContainsFunc(t.valuesOf(t.Mapping.Fields, trait.FieldPriority), func(word string) bool {
		return aboveMajor.MatchString(word)
	})
}

var (
	majorWord  = regexp.MustCompile(`(?i)^(major|majeure?)$`)
	aboveMajor = regexp.MustCompile(`(?i)^(critical|blocker|critique|bloquante?)$`)
)

// choiceKeyForKind returns the key of the choice that a cell's word names, in a field of another kind than the table's.
func (t *Table) choiceKeyForKind(kind *record.Kind, field, word string) (key string, known bool) {
	defer func(of *record.Kind) { t.kind = of }(t.kind)
	t.kind = kind
	return t.choiceKey(field, word)
}

// lookUpChoiceKey returns the key of the choice that a cell's word names, without the cache. The mapping's own words take precedence over
// the configured choices, and those over built-in synonyms. A category path falls back to its first part, and a blank word is known and has
// the empty key.
func (t *Table) lookUpChoiceKey(field, word string) (key string, known bool) {
	if key, isMapped := t.mappedWord(field, word); isMapped {
		return t.equivalentState(field, key, word), true
	}
	if definition, _ := t.kind.Field(field); definition.Type == record.TypeFlag {
		key = flagKey(field, t.headingOf(field), word)
		return key, key != "" || isBlank(word) || vocabulary.IsNoValue(word)
	}
	word = withoutZeroDecimal(word)
	if step, isRating := t.ratingStep(field, word); isRating {
		key := t.options.Choice(t.kind.Name, field, step)
		return key, key != ""
	}
	if field == vocabulary.TicketKind {
		key := vocabulary.KindOfTicket(t.Tool, cmp.Or(t.numbering.Kinds[word], word))
		return key, key != "" || isBlank(word)
	}
	if field == t.stateField() {
		word = cmp.Or(t.categories[word], word)
		if t.hasField(trait.FieldCaller) {
			word = cmp.Or(t.numbering.States[word], word)
		}
	}
	if field == trait.FieldPriority && t.Tool != vocabulary.GLPI && majorWord.MatchString(word) && t.hasPriorityAboveMajor() {
		word = "high"
	}
	if field == "channel" {
		word = cmp.Or(t.numbering.Channels[word], word)
	}
	if level, rises := vocabulary.LevelOfNumber(t.knownScale(), word); rises && t.isOnScale(field, word) {
		if word = level; level == "" {
			return "", false
		}
	}
	if state := vocabulary.StateOfCode(t.Tool, t.kind.Name, word, t.Headings); state != "" && field == t.stateField() {
		word = state
	}
	if t.kind.Name == change.Change && field == t.stateField() {
		// "In review" is also what earlier releases called the review after the implementation.
		state, own := vocabulary.StateOfChange(word), t.options.Choice(t.kind.Name, field, word)
		if state != "" && (own == "" || own == change.Review && t.isFreeForm(t.kind)) {
			word = state
		}
	}
	for _, spelled := range []string{word, vocabulary.WithoutRank(word)} {
		if key := t.options.Choice(t.kind.Name, field, spelled); key != "" {
			return key, true
		}
	}
	if step := vocabulary.Rating(field, word); step != "" {
		return t.choiceKey(field, step)
	}
	if whole, _, below := strings.Cut(word, categorySeparator); below && field == ticket.FieldCategory {
		return t.choiceKey(field, whole)
	}
	for _, key := range vocabulary.CandidateKeys(field, vocabulary.WithoutRank(word)) {
		if found := t.options.Choice(t.kind.Name, field, key); found != "" {
			return found, true
		}
	}
	if field == ticket.FieldCategory && t.namesRecord(ticket.Category, word) {
		return "", false
	}
	return "", isBlank(word) || field != t.stateField() && vocabulary.IsNoValue(word) ||
		field == ticket.FieldCategory && vocabulary.IsEmptyName(word)
}

// mappedWord returns the choice that the mapping gives a word in any letter case, and reports whether it has the word.
func (t *Table) mappedWord(field, word string) (key string, isMapped bool) {
	if key, isMapped = t.Mapping.Words[field][word]; isMapped { // Words such as "!" and "!!" are equal once normalised.
		return key, true
	}
	for mapped, key := range t.Mapping.Words[field] {
		if plain := vocabulary.Normalise(mapped); plain != "" && plain == vocabulary.Normalise(word) {
			return key, true
		}
	}
	return "", false
}

// withoutZeroDecimal returns a code such as 3 that a data frame wrote as 3.0, and any other word unchanged.
func withoutZeroDecimal(word string) string {
	if code, isCut := strings.CutSuffix(word, ".0"); isCut && isDigits(code) {
		return code
	}
	return word
}

// categorySeparator separates a category from its subcategory in GLPI's exports.
const categorySeparator = " > "

// isBlank reports whether a cell is empty or holds a marker for no value, such as "n/a".
func isBlank(cell string) bool {
	switch strings.ToLower(strings.TrimSpace(cell)) {
	case "", "-", "–", "—", "?", "n/a", "null", "(empty)", "(leer)", "0000-00-00 00:00:00":
		return true
	}
	return false
}

// isDash reports whether a trimmed cell is empty or a single dash. Unlike "?", that says nothing even as a comment.
func isDash(cell string) bool { return cell == "" || cell == "-" || cell == "–" || cell == "—" }

// AcceptsUnknownWords reports whether a choice field takes words that the configuration lacks, as a site's own categories are.
func AcceptsUnknownWords(field string) bool {
	return field == ticket.FieldCategory || field == identity.FieldSite
}
