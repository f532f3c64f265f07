package api

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/format/pdf"
)

// Reader says for whom a document is written.
type Reader struct {
	Language string   `query:"language" enum:"en,de" default:"en" doc:"of the dates, and of what the document says itself"`
	Zone     string   `query:"zone" doc:"of the times, such as Europe/Berlin; the site's zone when it is left out"`
	Words    []string `query:"words,explode" doc:"what stands in place of the program's own words, such as In progress=In Bearbeitung"`
}

// speech is how a document talks to its reader.
type speech struct {
	german bool
	zone   *time.Location
	words  map[string]string
}

func (in *Reader) speech(v *Services) (speech, error) {
	zone, err := v.zoneCalled(in.Zone)
	s := speech{german: in.Language == "de", zone: zone, words: spoken(in.Words)}
	return s, err
}

// spoken reads pairs such as In progress=In Bearbeitung.
func spoken(pairs []string) map[string]string {
	words := map[string]string{}
	for _, pair := range pairs {
		if from, to, is := strings.Cut(pair, "="); is {
			words[from] = to
		}
	}
	return words
}

// say gives one of the program's words as the reader knows it.
func (s speech) say(word string) string {
	if own := s.words[word]; own != "" {
		return own
	}
	if s.german {
		return cmp.Or(inGerman[word], word)
	}
	return word
}

// own gives a word as the reader asked for it, and nothing else: tables are read back by programs.
func (s speech) own(word string) string { return cmp.Or(s.words[word], word) }

func (s speech) moment(at time.Time) string { return pdf.Moment(at.In(s.zone), s.german) }

func (s speech) day(at time.Time) string { return pdf.Day(at.In(s.zone), s.german) }

// clock gives the time of a day, and its date where it is another day than the one given.
func (s speech) clock(at *time.Time, day time.Time) string {
	switch {
	case at == nil || at.IsZero():
		return "–"
	case s.day(*at) != s.day(day):
		return s.moment(*at)
	}
	return at.In(s.zone).Format("15:04")
}

// span gives minutes as people say them.
func (s speech) span(minutes int64) string {
	if minutes == 0 {
		return "–"
	}
	rest := strconv.FormatInt(minutes%60, 10) + " min"
	if minutes < 60 {
		return rest
	}
	return strings.TrimSuffix(strconv.FormatInt(minutes/60, 10)+" h "+rest, " 0 min")
}
