package plan

import (
	"slices"
	"strings"
	"testing"
	"time"
)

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
