package apptest_test

import (
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
)

func TestClonesAreIndependent(t *testing.T) {
	first, second := apptest.New(t, apptest.Frozen()), apptest.New(t, apptest.Frozen())
	id, before := first.ReportIncident(t), second.Clock.Now()
	first.Clock.Advance(time.Hour)
	if second.Has(id) || !second.Clock.Now().Equal(before) {
		t.Error("an edit or the clock of one clone reached another")
	}
	if number := second.CommittedRecord(t, second.CreateIncident(t, nil)).Text("number"); number != "INC-LYO-00001" {
		t.Errorf("the first incident of a clone is %s", number)
	}
}

func TestRunJobsUsesTheInjectedClock(t *testing.T) {
	p := apptest.New(t, apptest.Frozen())
	id := p.CreateIncident(t, nil)
	p.Resolve(t, id, p.Create(t, "service", apptest.Fields{"title": "Mail"}))
	p.RunJobs(t)
	p.RequireStatus(t, id, "resolved")
	p.Clock.AdvanceDays(11)
	p.RunJobs(t)
	p.RequireStatus(t, id, "closed")
}

func TestJoinedDeviceSyncsAndSharesTheClock(t *testing.T) {
	ana := apptest.New(t, apptest.Joinable(), apptest.Frozen())
	ben := ana.AddDesktop(t, "Ben")
	id := ana.ReportIncident(t)
	waittest.True(t, "the incident to reach Ben", func() bool { return ben.Has(id) })
	if ana.Clock.Advance(time.Hour); !ben.Services().Now().Equal(ana.Clock.Now()) {
		t.Errorf("Ben's device is at %v, Ana's at %v", ben.Services().Now(), ana.Clock.Now())
	}
}

// BenchmarkNew compares cloning a site with founding it, up to the commit of the first edit.
func BenchmarkNew(b *testing.B) {
	for _, c := range []struct {
		name    string
		options []apptest.Option
	}{
		{"empty/cloned", nil},
		{"empty/founded", []apptest.Option{apptest.Joinable()}},
		{"sample/cloned", []apptest.Option{apptest.WithSample()}},
		{"sample/founded", []apptest.Option{apptest.WithSample(), apptest.Joinable()}},
	} {
		b.Run(c.name, func(b *testing.B) {
			apptest.New(b, c.options...).Stop(b) // founds the template
			for b.Loop() {
				p := apptest.New(b, c.options...)
				p.ReportIncident(b)
				b.StopTimer()
				p.Stop(b)
				b.StartTimer()
			}
		})
	}
}
