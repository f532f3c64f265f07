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

// Localizer is how a document talks to its reader.
type Localizer struct {
	german    bool
	Location  *time.Location
	Overrides map[string]string
}

func (in *Reader) Localizer(v *Services) (Localizer, error) {
	zone, err := v.ZoneByName(in.Zone)
	s := Localizer{german: in.Language == "de", Location: zone, Overrides: ParseOverrides(in.Words)}
	return s, err
}

// ParseOverrides reads pairs such as In progress=In Bearbeitung.
func ParseOverrides(pairs []string) map[string]string {
	words := map[string]string{}
	for _, pair := range pairs {
		if from, to, is := strings.Cut(pair, "="); is {
			words[from] = to
		}
	}
	return words
}

// Translate gives one of the program's words as the reader knows it.
func (s Localizer) Translate(word string) string {
	if own := s.Overrides[word]; own != "" {
		return own
	}
	if s.german {
		return cmp.Or(inGerman[word], word)
	}
	return word
}

// Override gives a word as the reader asked for it, and nothing else: tables are read back by programs.
func (s Localizer) Override(word string) string { return cmp.Or(s.Overrides[word], word) }

func (s Localizer) DateTime(at time.Time) string { return pdf.Moment(at.In(s.Location), s.german) }

func (s Localizer) Date(at time.Time) string { return pdf.Day(at.In(s.Location), s.german) }

// TimeOfDay gives the time of a day, and its date where it is another day than the one given.
func (s Localizer) TimeOfDay(at *time.Time, day time.Time) string {
	switch {
	case at == nil || at.IsZero():
		return "–"
	case s.Date(*at) != s.Date(day):
		return s.DateTime(*at)
	}
	return at.In(s.Location).Format("15:04")
}

// Duration gives minutes as people say them.
func (s Localizer) Duration(minutes int64) string {
	if minutes == 0 {
		return "–"
	}
	rest := strconv.FormatInt(minutes%60, 10) + " min"
	if minutes < 60 {
		return rest
	}
	return strings.TrimSuffix(strconv.FormatInt(minutes/60, 10)+" h "+rest, " 0 min")
}
