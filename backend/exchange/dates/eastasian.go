package dates

import (
	"regexp"
	"strings"
)

// Dates as they are written in China, Japan and Korea: 2026年4月3日 下午2:05, 2026年4月3日（金）14時05分, 2026. 4. 3. 오후 2:05.
var (
	eastAsianDay = regexp.MustCompile(
		`^(\d{4}) ?(?:[年년]|\. ) ?(\d{1,2}) ?(?:[月월]|\. ) ?(\d{1,2}) ?[日日일.]?(?: ?[(（]\pL+[)）])?(?: ?(.+))?$`,
	)
	eastAsianClock = regexp.MustCompile(`^(\pL{2})? ?(\d{1,2}) ?[:：時时点點시] ?(?:(\d{1,2}) ?[分분]?)?(?: ?:?(\d{1,2}) ?[秒초]?)?$`)
)

// mornings and afternoons are the words for AM and PM, which precede the time.
const (
	mornings   = "上午 午前 오전"
	afternoons = "下午 午後 오후"
)

// normaliseEastAsian rewrites a Chinese, Japanese or Korean date such as "2026年4月3日 下午2:05" as "2026-4-3 2:05 PM", and
// returns any other text unchanged.
func normaliseEastAsian(text string) string {
	day := eastAsianDay.FindStringSubmatch(text)
	if day == nil {
		return text
	}
	date := day[1] + "-" + day[2] + "-" + day[3]
	if day[4] == "" {
		return date
	}
	clock := eastAsianClock.FindStringSubmatch(day[4])
	if clock == nil {
		return text
	}
	minute, half := "0"+clock[3], ""
	if len(minute) < 2 {
		minute = "00"
	}
	time := clock[2] + ":" + minute[len(minute)-2:]
	if clock[4] != "" {
		second := "0" + clock[4]
		time += ":" + second[len(second)-2:]
	}
	switch {
	case clock[1] == "":
	case strings.Contains(mornings, clock[1]):
		half = " AM"
	case strings.Contains(afternoons, clock[1]):
		half = " PM"
	default:
		return text
	}
	return date + " " + time + half
}
