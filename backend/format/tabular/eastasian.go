package tabular

import (
	"slices"
	"unicode"
	"unicode/utf8"
)

// eastAsian are the encodings in which a letter takes two bytes or more, as Excel and older tools save tables in East Asia.
var eastAsian = []string{"shift_jis", "gb18030", "euc-kr", "big5", "euc-jp"}

// eastAsianChoices gives those of these encodings that a sample may be written in, the likeliest first.
func eastAsianChoices(sample []byte) []Choice {
	type fitting struct {
		Choice
		usual float64
	}
	var fit []fitting
	for _, key := range eastAsian {
		text, err := encodings[key].NewDecoder().Bytes(sample)
		if err != nil {
			continue
		}
		if usual, may := reads(string(text)); may {
			fit = append(fit, fitting{Choice{Key: key, Sample: string(text)}, usual})
		}
	}
	slices.SortStableFunc(fit, func(a, b fitting) int {
		switch {
		case a.usual > b.usual:
			return -1
		case a.usual < b.usual:
			return 1
		}
		return 0
	})
	choices := make([]Choice, len(fit))
	for i, one := range fit {
		choices[i] = one.Choice
	}
	return choices
}

// reads reports whether a text is whole and has its East Asian letters in rows, as words of such a language are: what is left of a Polish letter and the one
// behind it stands alone. It also gives how many of them are kana or Hangul, which other encodings hardly bring about, as a share.
func reads(text string) (usual float64, may bool) {
	letters, inRows, plain := 0, 0, 0
	before := false
	for _, r := range text {
		if r == utf8.RuneError {
			return 0, false
		}
		syllable := unicode.In(r, unicode.Hiragana, unicode.Katakana, unicode.Hangul) && (r < '\uff61' || r > '\uff9f')
		letter := syllable || unicode.Is(unicode.Han, r)
		if letter {
			letters++
		}
		if syllable {
			plain++
		}
		if letter && before {
			inRows++
		}
		before = letter
	}
	return float64(plain) / float64(max(letters, 1)), letters > 0 && inRows*2 >= letters
}
