package icalendar_test

import (
	"strings"
	"testing"

	"holdfast/backend/icalendar"
)

func TestHolidaysOfACalendarFile(t *testing.T) {
	const file = "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//x//EN\r\n" +
		"BEGIN:VEVENT\r\nUID:1\r\nDTSTART;VALUE=DATE:20260101\r\nDTEND;VALUE=DATE:20260102\r\nRRULE:FREQ=YEARLY\r\nSUMMARY:Jour de l’An\\, férié\r\nCATEGORIES:FR\r\nEND:VEVENT\r\n" +
		"BEGIN:VEVENT\r\nUID:2\r\nDTSTART;VALUE=DATE:20261224\r\nDTEND;VALUE=DATE:20270103\r\nSUMMARY:Closed\r\nEND:VEVENT\r\n" +
		"BEGIN:VEVENT\r\nUID:3\r\nDTSTART;VALUE=DATE:20260504\r\nRRULE:FREQ=YEARLY;BYMONTH=5;BYDAY=1MO\r\nSUMMARY:May Day\r\nEND:VEVENT\r\n" +
		"BEGIN:VEVENT\r\nUID:4\r\nDTSTART;TZID=W. Europe Standard Time:20260504T090000\r\nSUMMARY:Meeting\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n"
	days, left, err := icalendar.ReadHolidays(file)
	if err != nil || len(days) != 3 || left != 1 {
		t.Fatalf("%+v, %d left out, %v", days, left, err)
	}
	if d := days[0]; !d.Yearly || d.Name != "Jour de l’An, férié" || d.Group != "FR" || d.From != d.To {
		t.Errorf("New Year's Day: %+v", d)
	}
	if d := days[1]; d.Yearly || d.To.String() != "2027-01-02" {
		t.Errorf("over New Year: %+v", d)
	}
	if days[2].Yearly {
		t.Error("the first Monday in May is not on one date each year")
	}
	for _, none := range []string{"", "label: Office", strings.Replace(file, "VALUE=DATE", "X=Y", -1)[:40]} {
		if _, _, err := icalendar.ReadHolidays(none); err == nil {
			t.Errorf("%.20q was read", none)
		}
	}
}
