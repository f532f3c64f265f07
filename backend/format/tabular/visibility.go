package tabular

import (
	"regexp"
	"strings"
	"unicode"
)

// Mark is a column or a JSON member that says who may read a comment.
type Mark struct {
	// MayBeText says that its name, such as "Internal note", also suits the comment itself.
	MayBeText bool

	publicValues *regexp.Regexp
}

const (
	publicWords = `public|(ö|oe)ffentlich|extern(al)?|all|alle|everyone|everybody|customers?|kunden?|reply|antwort`
	yesWords    = `yes|y|true|t|1|x|ja|j|wahr`
	noWords     = `no|n|false|f|0|nein|falsch`
	commentWord = `(comments?|notes?|reply|kommentare?|notiz(en)?|antwort)`
)

var (
	flagValue = regexp.MustCompile(`^(` + yesWords + `|` + noWords + `)$`)
	// marks match names in lower case without anything but their letters.
	marks = []struct{ name, publicValues *regexp.Regexp }{
		{
			markName(`internal(only)?|(nur)?intern(e|er)?|privat(e|er)?|no[nt]public|nicht(ö|oe)ffentlich|(agents?|staff)only`),
			regexp.MustCompile(`^(` + noWords + `|` + publicWords + `)$`),
		},
		{
			markName(`(jsd)?public|(ö|oe)ffentlich(e|er)?|customervisible|visibleto(customer|requester)s?|kundensichtbar|` +
				`fürkundensichtbar|sichtbarfürkunden`),
			regexp.MustCompile(`^(` + yesWords + `|` + publicWords + `)$`),
		},
		{markName(`visibility|sichtbarkeit|commenttype|kommentartyp`), regexp.MustCompile(`^(` + publicWords + `)$`)},
	}
)

// markName returns the pattern for names such as "Comment is internal". Its group "text" is the noun in "Internal note".
func markName(words string) *regexp.Regexp {
	return regexp.MustCompile(`^` + commentWord + `?(is|ist)?(` + words + `)(?P<text>` + commentWord + `)?$`)
}

// MarkNamed returns the mark with a name in English or German, if there is one.
func MarkNamed(name string) (Mark, bool) {
	letters := strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, name)
	for _, mark := range marks {
		if found := mark.name.FindStringSubmatch(letters); found != nil {
			return Mark{MayBeText: found[mark.name.SubexpIndex("text")] != "", publicValues: mark.publicValues}, true
		}
	}
	return Mark{}, false
}

// IsPublic reports whether a value plainly says that requesters may read the comment. An empty or unknown one does not.
func (m Mark) IsPublic(value string) bool {
	return m.publicValues.MatchString(strings.ToLower(strings.TrimSpace(value)))
}

// IsFlag reports whether a value means yes or no.
func IsFlag(value string) bool {
	return flagValue.MatchString(strings.ToLower(strings.TrimSpace(value)))
}

// MarkComment notes what one mark says about the comment in a column. The comment is public only if all its marks agree.
func (r *Row) MarkComment(column int, isPublic bool) {
	if r.IsPublic == nil {
		r.IsPublic = map[int]bool{}
	}
	wasPublic, isMarked := r.IsPublic[column]
	r.IsPublic[column] = isPublic && (wasPublic || !isMarked)
}

// marksOf returns, for each member that says who may read a JSON comment, whether it is public.
func marksOf(comment []member) (arePublic []bool) {
	for _, m := range comment {
		if mark, isMark := MarkNamed(m.name); isMark && m.value != "" && m.value != nil {
			arePublic = append(arePublic, mark.IsPublic(textOf(comment, []string{m.name})))
		}
	}
	return arePublic
}

// SeparatesNotes reports whether a column of internal notes is the file's own, and was not made for the marked comments of JSON.
func (t *Table) SeparatesNotes(heading string) bool {
	return heading != internalHeading || len(t.Head) > 0
}
