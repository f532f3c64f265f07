package outage_test

import (
	"testing"
	"time"

	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/service/sla"
)

func TestAvailabilityExamples(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	rules := sla.Rules{Key: "office", Zone: berlin}
	for day := time.Monday; day <= time.Friday; day++ {
		rules.Week[day] = []sla.Window{{Open: 8 * 3600, Close: 18 * 3600}}
	}
	for _, day := range []int{1, 14, 25} {
		rules.Exceptions = append(rules.Exceptions, sla.Exception{Date: sla.Date{Year: 2026, Month: time.May, Day: day}})
	}
	office, err := sla.NewCalendar(rules)
	if err != nil {
		t.Fatal(err)
	}
	down := func(from string, minutes int) outage.Outage {
		at, err := time.Parse("2006-01-02 15:04 -07", "2026-"+from)
		if err != nil {
			t.Fatal(err)
		}
		return outage.Outage{Extent: outage.Down, From: at, To: at.Add(time.Duration(minutes) * time.Minute)}
	}
	announced := down("03-15 01:00 +01", 180)
	announced.Announced = true
	type outages = []outage.Outage
	for number, c := range map[int]struct {
		calendar              *sla.Calendar
		month                 time.Month
		outages               outages
		down, share, failures int
	}{
		1: {nil, 4, outages{down("04-10 10:00 +02", 40), down("04-10 10:20 +02", 40)}, 60, 99_861, 1},
		2: {nil, 10, outages{down("10-25 02:30 +02", 120)}, 120, 99_732, 1},
		3: {nil, 3, outages{announced, down("03-15 03:30 +01", 90)}, 60, 99_865, 1},
		4: {office, 5, outages{down("05-13 17:00 +02", 40*60+30)}, 150, 98_611, 1},
		5: {office, 6, outages{down("06-13 10:00 +02", 240)}, 0, 100_000, 0},
		6: {nil, 4, outages{down("04-10 10:00 +02", 30), down("04-10 10:15 +02", 30)}, 45, 99_896, 1},
		7: {nil, 4, outages{down("04-01 10:00 +02", 120), down("04-02 10:00 +02", 30), down("04-03 10:00 +02", 210)}, 360, 99_167, 3},
		8: {nil, 4, nil, 0, 100_000, 0},
		9: {nil, 4, outages{down("04-10 10:00 +02", 4), down("04-10 10:07 +02", 3), down("04-10 10:30 +02", 5)}, 12, 99_972, 2},
	} {
		first := time.Date(2026, c.month, 1, 0, 0, 0, 0, berlin)
		a := outage.ComputeAvailability(c.calendar, first, first.AddDate(0, 1, 0), c.outages)
		if share, _ := a.MilliPercent(); share != c.share || int(a.Down.Minutes()) != c.down || a.Failures != c.failures {
			t.Errorf("case %d: %d with %+v", number, share, a)
		}
	}
}

func TestAvailabilityEdgeCases(t *testing.T) {
	month := 720 * time.Hour
	if mttr, mtbf := (outage.Availability{Agreed: month, Down: 6 * time.Hour, Failures: 3}).MeanTimes(); mttr != 2*time.Hour ||
		mtbf != 238*time.Hour {
		t.Errorf("MTTR %v, MTBF %v", mttr, mtbf)
	}
	if share, _ := (outage.Availability{Agreed: month, Down: time.Second}).MilliPercent(); share != 99_999 {
		t.Errorf("a second down gives %d", share)
	}
	if _, agreed := (outage.Availability{}).MilliPercent(); agreed {
		t.Error("there is a share of no time")
	}
}
