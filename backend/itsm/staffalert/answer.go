package staffalert

import (
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// The choices of an answer. Other is a reply that somebody has to read.
const (
	CanWork    = "can_work"
	CannotWork = "cannot_work"
	NeedHelp   = "need_help"
	Other      = "other"
)

// Option is an answer that recipients are offered.
type Option struct {
	Digit, Choice string
	Label         i18n.Text
	phrases       []string // further wordings, in lower case and without punctuation
}

// Options are the same for every staff alert, so that a late reply keeps its meaning.
var Options = []Option{
	{"1", CanWork, i18n.T("staffAlert.canWork", "I can work"), []string{"can work", "kann arbeiten", "arbeitsfähig"}},
	{"2", CannotWork, i18n.T("staffAlert.cannotWork", "I cannot work"), []string{
		"cannot work", "cant work", "i cant work", "i can not work", "kann nicht arbeiten", "nicht arbeitsfähig",
	}},
	{"3", NeedHelp, i18n.T("staffAlert.needHelp", "I need help"), []string{"sos"}},
}

// Answer is what a recipient replied, chose on the page of their link, or told somebody.
type Answer struct {
	ID           record.ID
	Person       record.ID // zero if the number is not a recipient's
	Choice, Text string    // Text is plain
	Channel      record.ID // zero if Author recorded it
	At           time.Time
	Author       record.ID // comes from the edit, and Mutation ignores it
	// IsCopy says that it answers another staff alert, and is repeated here so that nobody misses it.
	IsCopy bool
}

// NeedsAttention reports whether an answer asks for help, or is a text that somebody must read.
func (a Answer) NeedsAttention() bool {
	return a.Choice == NeedHelp || a.Choice == Other && !courtesy.MatchString(a.Text)
}

const numberSeparator = ": "

// FromNumber returns the answer as it is kept when nobody can tell who wrote it. The number is part of the text, and is erased with it.
func (a Answer) FromNumber(number string) Answer {
	a.Person, a.Text = record.ID{}, number+numberSeparator+a.Text
	return a
}

// SplitNumber is the reverse of FromNumber.
func (a Answer) SplitNumber() (number string, answer Answer) {
	number, a.Text, _ = strings.Cut(a.Text, numberSeparator)
	return number, a
}

// Mutation returns the mutation that adds the answer to a staff alert. Answers with the same id are stored once.
func (a Answer) Mutation(alert record.ID) record.Mutation {
	named := map[string]record.Value{"choice": record.Text(a.Choice), "at": record.Instant(clock.At(a.At))}
	for key, value := range map[string]record.Value{
		"person": record.Ref(a.Person), "channel": record.Ref(a.Channel), trait.ItemText: record.Text(a.Text),
	} {
		if len(value) > 0 {
			named[key] = value
		}
	}
	if a.IsCopy {
		named["copy"] = record.Flag(true)
	}
	return record.Mutation{Op: record.OpAppend, Record: alert, Field: FieldAnswers, Item: a.ID, Value: record.Named(named)}
}

func parseAnswer(item record.Item) Answer {
	named := item.Value.AsNamed()
	return Answer{
		ID: item.ID, Person: named["person"].AsRef(), Choice: named["choice"].AsText(), Text: named[trait.ItemText].AsText(),
		Channel: named["channel"].AsRef(), At: named["at"].AsInstant().Time(), Author: item.Author, IsCopy: named["copy"].AsFlag(),
	}
}

// Current returns the choice that a person's answers amount to, or "" if there are none. A text that follows an answer makes it Other
// until somebody records an answer, but never hides a call for help.
func Current(answers []Answer) (choice string) {
	var isUnread bool
	for _, answer := range answers {
		switch {
		case answer.Choice != Other:
			choice, isUnread = answer.Choice, isUnread && answer.Channel != (record.ID{})
		case choice == "" || choice == Other:
			choice = Other
		case answer.NeedsAttention():
			isUnread = true
		}
	}
	if isUnread && choice != NeedHelp {
		return Other
	}
	return choice
}

var (
	// clauseEnd is punctuation that is not inside a number, a time or a range.
	clauseEnd = regexp.MustCompile(`[,.;:)–—-]+(\s|$)|[,;!\n]`)
	helpWord  = regexp.MustCompile(`\b(help|hilfe)\b`)
	// helpNotWanted matches a refusal of help, an offer of it, and thanks for it.
	helpNotWanted = regexp.MustCompile(
		`\b(no|without|(not|dont) need( any)?|i can|happy to|for (the|your)|keine|ohne|für (die|eure|ihre|deine)) (help|hilfe)\b`,
	)
	// reservation marks an answer that somebody must read, such as "1, but I am trapped".
	reservation  = regexp.MustCompile(`\b(but|however|although|aber|jedoch|allerdings)\b`)
	decimalComma = regexp.MustCompile(`^\d,\d`)
	// courtesy matches a reply that only thanks or confirms.
	courtesy = regexp.MustCompile(
		`(?i)^((ok(ay)?|(many )?thanks|thank you( very much)?|thx|got it|understood|noted|danke( ?schön| sehr)?|vielen dank|alles klar|` +
			`verstanden|[👍👌][🏻-🏿]?)[\s.,!]*)+$`,
	)
)

// Interpret returns the choice that a reply means, in any of the program's languages. A digit counts only as a clause of its own,
// because "1 person is hurt" does not mean that somebody can work. A request for help anywhere in the reply comes first.
func Interpret(reply string) string {
	reply = strings.TrimSpace(reply)
	clauses := clauseEnd.Split(reply, -1)
	if slices.ContainsFunc(clauses, func(clause string) bool {
		return helpWord.MatchString(helpNotWanted.ReplaceAllString(words(clause), ""))
	}) {
		return NeedHelp
	}
	first := words(clauses[0])
	isQualified := reservation.MatchString(words(reply))
	for _, option := range Options {
		phrases := slices.Clone(option.phrases)
		for _, language := range i18n.Languages() {
			phrases = append(phrases, words(i18n.For(language.Tag).Text(option.Label)))
		}
		isDigit := first == option.Digit && !decimalComma.MatchString(reply)
		isChosen := isDigit || slices.Contains(phrases, strings.TrimPrefix(first, option.Digit+" "))
		if isChosen && (!isQualified || option.Choice == NeedHelp) {
			return option.Choice
		}
	}
	return Other
}

// words returns a text's letters, digits and question marks in lower case, with single spaces between its words.
func words(text string) string {
	text = strings.NewReplacer("'", "", "’", "").Replace(strings.ToLower(text))
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '?' }), " ")
}
