package soak

import (
	"flag"
	"testing"
	"time"

	"holdfast/backend/core/testtier"
)

var (
	desktopCount  = flag.Int("desktops", 3, "the number of desktops, at least 2")
	dayCount      = flag.Int("days", MinDays, "the number of simulated days")
	dailyRounds   = flag.Int("rounds", 3, "the rounds of work in a simulated day, from 2 to 288")
	minDuration   = flag.Duration("duration", 0, "stretch the run to at least this much real time")
	profileFolder = flag.String("profiles", "", "a folder for each day's heap profile, goroutine profile and list of files")
)

// TestSoak measures the whole process, so no test in this package may run in parallel with it.
//
//holdfast:exhaustive
func TestSoak(t *testing.T) {
	testtier.Slow(t)
	if *desktopCount < 2 || *dayCount < MinDays || *dailyRounds < 2 || *dailyRounds > 288 {
		t.Fatalf("use at least 2 desktops, at least %d days, and 2 to 288 rounds", MinDays)
	}
	s := newSite(t, *desktopCount)
	began := time.Now()
	var samples []Sample
	t.Log("day   edits  goroutines  open files  files  segments  heap MiB  disk MiB  seconds")
	for day := range *dayCount {
		s.runDay(t, began, day)
		sample := s.measure(t)
		samples = append(samples, sample)
		t.Logf(
			"%3d %7d %11d %11d %6d %9d %9.1f %9.1f %8.0f", day+1, sample.Edits, sample.Goroutines, sample.OpenFiles, sample.Files,
			sample.Segments, float64(sample.HeapBytes)/(1<<20), float64(sample.DiskBytes)/(1<<20), time.Since(began).Seconds(),
		)
		if *profileFolder != "" {
			s.writeProfiles(t, *profileFolder, day+1)
		}
	}
	s.checkRecords(t)
	s.checkBackups(t)
	s.checkResources(t, samples)
}

// checkResources reports the verdict. On a busy machine, extra connections and unfinished jobs can inflate the last sample, so a failing
// one is retaken for a minute. A leak outlasts that.
func (s *soakSite) checkResources(t *testing.T, samples []Sample) {
	devices := int64(len(s.devices()))
	for deadline := time.Now().Add(time.Minute); len(Verdict(samples, devices)) > 0 && time.Now().Before(deadline); {
		time.Sleep(3 * time.Second)
		samples[len(samples)-1] = s.measure(t)
	}
	for _, problem := range Verdict(samples, devices) {
		t.Error(problem)
	}
}

// runDay simulates one day, counted from 0, and returns when the devices have converged.
func (s *soakSite) runDay(t *testing.T, began time.Time, day int) {
	rounds := *dailyRounds
	s.restartDevices(t, day)
	offline := s.desktops[len(s.desktops)-1-day%len(s.desktops)]
	offline.GoOffline(t)
	for round := day * rounds; round < (day+1)*rounds; round++ {
		if round%rounds == rounds/2 {
			offline.GoOnline(t)
		}
		elapsed := time.Duration(round+1) * (24 * time.Hour / time.Duration(rounds))
		s.clock.advance(began.Add(elapsed).Sub(s.clock.now()))
		for i, desktop := range s.desktops {
			if round == 0 || i%2 == 0 { // the others keep their stream for as long as they run
				desktop.reopenStream(t)
			}
			s.work(t, desktop)
		}
		s.exchangeMail(t, round)
		s.raiseAlert(t, s.nodes[round%len(s.nodes)])
		time.Sleep(time.Until(began.Add(*minDuration / time.Duration(*dayCount*rounds) * time.Duration(round+1))))
	}
	s.waitForBackup(t)
	s.converge(t)
}
