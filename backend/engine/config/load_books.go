package config

import (
	"slices"
	"strconv"

	"holdfast/backend/itsm/asset"
	"holdfast/backend/service/sla"
)

// Books says how the organisation reckons the value of what it owns.
type Books struct {
	YearBegins int            // the month in which its fiscal year begins, 1 to 12
	WrittenOff map[string]int // by class of asset: over how many months
	WorkDays   *sla.Calendar  // on which letters are sent; nil: every day
	Currency   string         // such as EUR; "": nobody has said
}

// MonthsOf gives over how many months assets of a class are written off; 0: they keep their value. What holds for a class holds for all sorts of it.
func (b *Books) MonthsOf(classes []asset.Class, key string) int {
	for _, class := range asset.Lineage(classes, key) {
		if months, said := b.WrittenOff[class.Key]; said {
			return months
		}
	}
	return 0
}

func booksShape() Shape {
	return group("",
		may("year_begins", integer("the month in which the fiscal year begins, 1 to 12; left out: 1")),
		may("currency", text("what prices are in, such as EUR")),
		may("work_days", text("a calendar's key: notice has to be sent on a day on which it is open; left out: any day")),
		may("written_off", mapOf("by class of asset, with all sorts of it: over how many months it is written off", integer("months; 0: it keeps its value"))),
	)
}

const (
	monthsOfYear   = 12
	writtenOffMost = 1200 // months: a hundred years are a slip of the key
)

// books loads how the value of assets is reckoned. A site that has said nothing has what new sites begin with.
func (l *loader) books() {
	if _, given := l.tree[fileBooks]; !given {
		starter, err := Starter()
		if err != nil {
			l.problems = append(l.problems, ofFile(fileBooks, "What new sites begin with cannot be read."))
			return
		}
		own := l.tree
		defer func() { l.tree = own }()
		l.tree = Tree{fileBooks: starter[fileBooks]}
	}
	content := struct {
		YearBegins *int           `yaml:"year_begins"`
		Currency   string         `yaml:"currency"`
		WorkDays   string         `yaml:"work_days"`
		WrittenOff map[string]int `yaml:"written_off"`
	}{}
	d := l.read(fileBooks, &content)
	if d == nil {
		return
	}
	defer l.keep(d)
	l.made.Books = Books{YearBegins: 1, Currency: content.Currency, WrittenOff: content.WrittenOff}
	if begins := content.YearBegins; begins != nil {
		if l.made.Books.YearBegins = *begins; *begins < 1 || *begins > monthsOfYear {
			d.wrong("year_begins", strconv.Itoa(*begins)+" is no month: January is 1, December 12.", nil)
		}
	}
	if content.WorkDays != "" {
		if calendar, known := l.made.Calendars[content.WorkDays]; known {
			l.made.Books.WorkDays = calendar
		} else {
			d.notice(d.find("work_days"), "There is no calendar "+strconv.Quote(content.WorkDays)+", so every day counts.", sortedKeys(l.made.Calendars))
		}
	}
	classes := make([]string, len(l.made.Classes))
	for i, class := range l.made.Classes {
		classes[i] = class.Key
	}
	for _, key := range sortedKeys(content.WrittenOff) {
		at := d.find("written_off." + key)
		if months := content.WrittenOff[key]; months < 0 || months > writtenOffMost {
			d.add(at, "Something is written off over 0 to "+strconv.Itoa(writtenOffMost)+" months.", nil)
		}
		if !slices.Contains(classes, key) {
			d.notice(at, "There is no class "+strconv.Quote(key)+" of assets. It is passed over.", classes)
		}
	}
}
