package sla_test

import (
	"testing"
	"time"

	"holdfast/backend/service/sla"
)

var (
	usualZones = []string{
		"Pacific/Honolulu", "America/Los_Angeles", "America/Santiago", "UTC", "Europe/Berlin", "Asia/Kathmandu", "Pacific/Auckland",
		"Pacific/Chatham",
	}
	dateLineZones = []string{"Pacific/Pago_Pago", "Pacific/Kiritimati"}
)

// checkEveryDay checks for each day of a year that the value written in one zone is read and filtered as that day in another.
func checkEveryDay(t *testing.T, writtenIn, readIn string, value func(sla.Date, *time.Location) time.Time) {
	t.Helper()
	writer, err := sla.ZoneNamed(writtenIn)
	if err != nil {
		t.Fatal(err)
	}
	reader, err := sla.ZoneNamed(readIn)
	if err != nil {
		t.Fatal(err)
	}
	for day := (sla.Date{Year: 2026, Month: time.January, Day: 1}); day.Year == 2026; day = day.Add(1) {
		stored := value(day, writer)
		if got := sla.DateFromStored(stored, reader); got != day {
			t.Fatalf("%s written in %s is read as %s in %s", day, writer, got, reader)
		}
		if stored.Before(day.WindowStart(reader)) || !stored.Before(day.Add(1).WindowStart(reader)) {
			t.Fatalf("%s written in %s is missed by a filter for that day in %s", day, writer, reader)
		}
	}
}

func TestDateOnlyValuesAreTheSameDayInEveryZone(t *testing.T) {
	all := append(dateLineZones, usualZones...)
	for _, writer := range all {
		for _, reader := range all {
			checkEveryDay(t, writer, reader, sla.Date.Stored)
		}
	}
}

func TestMidnightsOfEarlierReleasesAreTheSameDayInEveryZone(t *testing.T) {
	for _, writer := range usualZones {
		for _, reader := range usualZones {
			checkEveryDay(t, writer, reader, sla.Date.Midnight)
		}
	}
	for _, zone := range dateLineZones {
		checkEveryDay(t, zone, zone, sla.Date.Midnight)
	}
}

func TestAnInstantSentForADateOnlyField(t *testing.T) {
	site, err := sla.ZoneNamed("America/Los_Angeles")
	if err != nil {
		t.Fatal(err)
	}
	for _, sent := range []string{
		"2026-03-10T00:00:00Z", "2026-03-09T23:00:00Z", "2026-03-10T00:00:00+14:00", "2026-03-10T00:00:00-11:00",
		"2026-03-10T17:30:00+01:00", "2026-03-11T02:41:07Z", "2026-03-10T12:00:00Z",
	} {
		at, err := time.Parse(time.RFC3339, sent)
		if err != nil {
			t.Fatal(err)
		}
		if got := sla.DateFromStored(sla.StoredFrom(at, site), time.UTC).String(); got != "2026-03-10" {
			t.Errorf("%s is stored as %s", sent, got)
		}
	}
}
