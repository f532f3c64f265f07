package syncer

import (
	"testing"
	"time"
)

func TestImportMeterReportsCountRateAndTimeLeft(t *testing.T) {
	var a importMeter
	start := time.Unix(0, 0)
	a.update(start, 0, 10_000)
	if want := (ImportProgress{Total: 10_000}); a.current != want {
		t.Errorf("at the start it says %+v", a.current)
	}
	a.update(start.Add(100*time.Millisecond), 100, 10_000)
	if a.current.Records != 0 {
		t.Errorf("the figures changed within a step: %+v", a.current)
	}
	a.update(start.Add(2*time.Second), 2000, 10_000)
	if want := (ImportProgress{2000, 10_000, 1000, 8 * time.Second}); a.current != want {
		t.Errorf("after two seconds it says %+v", a.current)
	}
	for second := 3; second <= 60; second++ { // it becomes slower
		a.update(start.Add(time.Duration(second)*time.Second), 2000+100*uint64(second-2), 10_000)
	}
	if want := (ImportProgress{7800, 10_000, 100, 22 * time.Second}); a.current != want {
		t.Errorf("when it has become slower it says %+v", a.current)
	}
	a.update(start.Add(60*time.Second+time.Millisecond), 10_000, 10_000)
	if a.current.Records != 10_000 || a.current.Left != 0 {
		t.Errorf("at the end it says %+v", a.current)
	}
	a.update(start.Add(70*time.Second), 0, 500)
	if want := (ImportProgress{Total: 500}); a.current != want {
		t.Errorf("of another space it says %+v", a.current)
	}
	a.update(start.Add(90*time.Second), 100, 500)
	a.update(start.Add(91*time.Second), 200, 500)
	if want := (ImportProgress{200, 500, 100, 3 * time.Second}); a.current != want {
		t.Errorf("after a drop it says %+v", a.current)
	}
}
