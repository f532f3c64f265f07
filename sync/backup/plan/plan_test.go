package plan

import (
	"slices"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"
)

func TestDue(t *testing.T) {
	now := time.Date(2026, 6, 10, 12, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		every, failures int
		ago, want       time.Duration
	}{
		"daily":               {24, 0, 10 * time.Hour, 14 * time.Hour},
		"every six hours":     {6, 0, time.Hour, 2 * time.Hour},
		"missed while asleep": {24, 0, 72 * time.Hour, -58 * time.Hour},
		"first retry":         {24, 1, 0, 5 * time.Minute},
		"third retry":         {24, 3, 0, 20 * time.Minute},
		"many retries":        {24, 500, 0, time.Hour},
		"clock was ahead":     {24, 0, -1000 * time.Hour, 0},
	} {
		if got := (Schedule{2, 0, c.every}).Due(Progress{now.Add(-c.ago), c.failures}, now).Sub(now); got != c.want {
			t.Errorf("%s: due in %s, want %s", name, got, c.want)
		}
	}
}

func TestADailyBackupRunsOnceADayAcrossClockChanges(t *testing.T) {
	for _, name := range []string{"Europe/Berlin", "America/New_York"} {
		zone, err := time.LoadLocation(name)
		if err != nil {
			t.Fatal(err)
		}
		at := time.Date(2026, 1, 1, 0, 0, 0, 0, zone)
		for day := 1; day <= 365; day++ {
			if at = (Schedule{2, 30, 24}).Due(Progress{LastAttempt: at}, at); at.YearDay() != day {
				t.Fatalf("run %d is at %s", day, at)
			}
		}
	}
}

func onDay(day int) Name {
	return Name{Device: "own", At: time.Date(2026, 1, day, 2, 0, 0, 0, time.UTC)}
}

func TestRetentionOverAYear(t *testing.T) {
	var stored []Stored
	for day := 1; day <= 365; day++ {
		stored = append(stored, Stored{Name: onDay(day), Verified: true})
		expired := Retention{Daily: 3, Weekly: 3, Monthly: 3}.Expired(stored, onDay(day), time.UTC)
		stored = slices.DeleteFunc(stored, func(backup Stored) bool { return slices.Contains(expired, backup) })
	}
	var kept []string
	for _, backup := range stored {
		kept = append(kept, backup.Name.At.Format("01-02"))
	}
	if got := strings.Join(kept, " "); got != "10-31 11-30 12-20 12-27 12-29 12-30 12-31" {
		t.Errorf("kept %s", got)
	}
}

func TestUnverifiedForeignAndFutureBackupsDisplaceNothing(t *testing.T) {
	stored := []Stored{
		{Name: onDay(1), Verified: true}, {Name: onDay(2), Verified: true}, {Name: onDay(3)}, {Name: onDay(4)},
		{Name: Name{Device: "other", At: onDay(3).At}, Verified: true}, {Name: onDay(900), Verified: true},
	}
	if got := (Retention{Last: 2}).Expired(stored, onDay(5), time.UTC); !slices.Equal(got, []Stored{stored[2], stored[0]}) {
		t.Errorf("expired: %v", got)
	}
	if got := (Retention{}).Expired(stored, onDay(5), time.UTC); len(got) > 0 {
		t.Errorf("expired without any rule: %v", got)
	}
}

func TestANameCanBeParsedWhateverTheSiteCode(t *testing.T) {
	if name, ok := ParseName(Name{Site: "lyon_2-a", Device: "0123456789abcdef"}.String()); !ok || name.Site != "LYON2A" {
		t.Errorf("got %+v, %t", name, ok)
	}
}

func FuzzParseName(f *testing.F) {
	const valid = "holdfast-LYO-0123456789abcdef-20260101T020000Z.age"
	for _, seed := range []string{valid, valid + ".part", "../" + valid, "holdfast-LYO-2026-01-01-020000.age"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, file string) {
		if name, ok := ParseName(file); ok && name.String() != file || !ok && file == valid {
			t.Errorf("%q is read as %s, %t", file, name, ok)
		}
	})
}
