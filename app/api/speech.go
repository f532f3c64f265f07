package api

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"holdfast/backend/format/pdf"
	"holdfast/backend/service/metrics"
)

// Reader says for whom a document is written.
type Reader struct {
	Language string   `query:"language" enum:"en,de" default:"en" doc:"of the dates, and of what the document says itself"`
	Zone     string   `query:"zone" doc:"of the times, such as Europe/Berlin; the site's zone when it is left out"`
	Words    []string `query:"words,explode" doc:"what stands in place of the program's own words, such as In progress=In Bearbeitung"`
}

// Localizer is how a document talks to its reader.
type Localizer struct {
	German    bool
	Location  *time.Location
	Overrides map[string]string
}

func (in *Reader) Localizer(v *Services) (Localizer, error) {
	zone, err := v.ZoneByName(in.Zone)
	s := Localizer{German: in.Language == "de", Location: zone, Overrides: ParseOverrides(in.Words)}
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
	if s.German {
		return cmp.Or(inGerman[word], word)
	}
	return word
}

// Override gives a word as the reader asked for it, and nothing else: tables are read back by programs.
func (s Localizer) Override(word string) string { return cmp.Or(s.Overrides[word], word) }

func (s Localizer) DateTime(at time.Time) string { return pdf.Moment(at.In(s.Location), s.German) }

func (s Localizer) Date(at time.Time) string { return pdf.Day(at.In(s.Location), s.German) }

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

// Minutes is span for what may well take no time.
func (s Localizer) Minutes(minutes int) string {
	if minutes == 0 {
		return "0 min"
	}
	return s.Duration(int64(minutes))
}

func (s Localizer) Number(value float64, decimals int) string {
	tongue := language.English
	if s.German {
		tongue = language.German
	}
	return message.NewPrinter(tongue).Sprintf("%.*f", decimals, value)
}

// Translatef is say for words with facts in them.
func (s Localizer) Translatef(words string, facts ...any) string {
	return fmt.Sprintf(s.Translate(words), facts...)
}

// Period names the last day that is in it.
func (s Localizer) Period(p metrics.Period) string {
	last := s.Date(p.To.Add(-time.Millisecond))
	if p.From.IsZero() {
		return s.Translate("until") + " " + last
	}
	return strings.Join(slices.Compact([]string{s.Date(p.From), last}), " – ")
}

// DateTimeWithZone is moment with its zone, for who reads it elsewhere.
func (s Localizer) DateTimeWithZone(at time.Time) string {
	return s.DateTime(at) + " " + s.Location.String()
}

func (s Localizer) Percent(share *float64) string {
	if share == nil {
		return "–"
	}
	figure := strconv.FormatFloat(*share, 'f', 3, 64) + " %"
	if s.German {
		return strings.Replace(figure, ".", ",", 1)
	}
	return figure
}
