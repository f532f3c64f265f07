package licence_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/service/sla"
)

func day(t *testing.T, text string) sla.Date {
	t.Helper()
	date, err := sla.ParseDate(text)
	if err != nil {
		t.Fatal(err)
	}
	return date
}

// installed returns the given number of installations of each version.
func installed(versions map[string]int) []licence.Use {
	var uses []licence.Use
	for _, version := range []string{"", "2021", "2024", "2026"} {
		for range versions[version] {
			uses = append(uses, licence.Use{Seats: 1, Version: version})
		}
	}
	return uses
}

func TestTenSeatsAndTwelveInstalledAreTwoShort(t *testing.T) {
	got := licence.ComputePosition([]licence.Entitlement{{Seats: 10}}, installed(map[string]int{"": 12}), day(t, "2026-12-17"))
	if got.Shortfall != 2 || got.Spare != 0 || got.Uncovered[9] != 0 || got.Uncovered[10] != 1 || got.Uncovered[11] != 1 {
		t.Errorf("it stands at %+v", got)
	}
}

func TestSubscriptionSeatsCountUntilTheirLastDay(t *testing.T) {
	owned := []licence.Entitlement{{Seats: 25}, {Seats: 10, Until: day(t, "2026-06-30")}}
	uses := installed(map[string]int{"": 29})
	if got := licence.ComputePosition(owned, uses, day(t, "2026-06-30")); got.Spare != 6 || got.Shortfall != 0 {
		t.Errorf("on the last day: %+v, want 6 spare", got)
	}
	if got := licence.ComputePosition(owned, uses, day(t, "2026-07-01")); got.Spare != 0 || got.Shortfall != 4 {
		t.Errorf("the day after: %+v, want 4 short", got)
	}
}

func TestOlderVersionsAreCoveredWhereTheLicenceSaysSo(t *testing.T) {
	uses := installed(map[string]int{"2021": 6, "2024": 3, "2026": 2})
	got := licence.ComputePosition([]licence.Entitlement{{Seats: 10, Version: "2024", Rule: licence.AndOlder}}, uses, day(t, "2026-12-17"))
	if got.Covered != 9 || got.Spare != 1 || got.Shortfall != 2 {
		t.Errorf("it stands at %+v, want 9 covered, 1 spare, 2 short", got)
	}
	got = licence.ComputePosition([]licence.Entitlement{{Seats: 10, Version: "2024", Rule: licence.ThisOnly}}, uses, day(t, "2026-12-17"))
	if got.Covered != 3 {
		t.Errorf("only 2024 is covered: %+v", got)
	}
}

// Unrestricted seats go to the uses that nothing else covers, regardless of order.
func TestSeatsGoWhereTheyAreNeeded(t *testing.T) {
	owned := []licence.Entitlement{{Seats: 2}, {Seats: 2, Version: "2021", Rule: licence.AndOlder}, {Seats: 1, Edition: "Pro"}}
	uses := []licence.Use{
		{Seats: 1, Version: "2021", Edition: "Home"}, {Seats: 1, Version: "2021", Edition: "Pro"},
		{Seats: 1, Version: "2021", Edition: "Home"}, {Seats: 1, Version: "2026", Edition: "Home"},
		{Seats: 1, Version: "2026", Edition: "Home"},
	}
	if got := licence.ComputePosition(owned, uses, day(t, "2026-12-17")); got.Shortfall != 0 {
		t.Errorf("it stands at %+v, although all can be covered", got)
	}
}

func TestMinorVersionsMatchThePurchasedVersion(t *testing.T) {
	for version, covered := range map[string]int{"2024": 1, "2024.3.1": 1, "v2023": 1, "2025.0": 0, "": 1, "99999999999999999999": 1} {
		got := licence.ComputePosition(
			[]licence.Entitlement{{Seats: 1, Version: "2024", Rule: licence.AndOlder}},
			[]licence.Use{{Seats: 1, Version: version}},
			sla.Date{Year: 2026},
		)
		if got.Covered != covered {
			t.Errorf("version %q: %d covered, want %d", version, got.Covered, covered)
		}
	}
}

func TestCoresAreCountedInPacksWithMinimums(t *testing.T) {
	rule := licence.CoreRule{Pack: 2, PerProcessor: 8, PerServer: 16}
	small, large := rule.Seats(2, 6), rule.Seats(2, 12)
	got := licence.ComputePosition([]licence.Entitlement{{Seats: 18}}, []licence.Use{{Seats: small}, {Seats: large}}, day(t, "2026-12-17"))
	if got.Used != 20 || got.Shortfall != 2 {
		t.Errorf("%d and %d packs: %+v, want 20 used and 2 short", small, large, got)
	}
	if got := (licence.CoreRule{}).Seats(1, 4); got != 4 {
		t.Errorf("without a rule four cores need %d seats", got)
	}
}

func TestTrailingWildcardMatchesAnySuffix(t *testing.T) {
	for _, tc := range []struct {
		program, installed string
		fits               bool
	}{
		{"Fenwick Office", "fenwick office ", true},
		{"Fenwick Office", "Fenwick Office Viewer", false},
		{"Fenwick Office*", "Fenwick Office 2024 x64", true},
		{"*", "Anything", false},
		{"", "", false},
	} {
		if got := licence.MatchesProgram(tc.program, tc.installed); got != tc.fits {
			t.Errorf("%q is about %q: %v", tc.program, tc.installed, got)
		}
	}
}

// The number of covered seats does not depend on the order, and the totals are consistent.
func TestPositionIsIndependentOfOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		versions := rapid.SampledFrom([]string{"", "1", "2", "3"})
		owned := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) licence.Entitlement {
			return licence.Entitlement{
				Seats: rapid.IntRange(0, 4).Draw(t, "seats"), Version: versions.Draw(t, "version"),
				Rule: rapid.SampledFrom([]licence.VersionRule{licence.AnyVersion, licence.AndOlder, licence.ThisOnly}).Draw(t, "rule"),
			}
		}), 0, 5).Draw(t, "owned")
		uses := rapid.SliceOfN(rapid.Custom(func(t *rapid.T) licence.Use {
			return licence.Use{Seats: rapid.IntRange(1, 2).Draw(t, "seats"), Version: versions.Draw(t, "version")}
		}), 0, 8).Draw(t, "uses")
		got := licence.ComputePosition(owned, uses, sla.Date{Year: 2026})
		slices.Reverse(owned)
		slices.Reverse(uses)
		if other := licence.ComputePosition(owned, uses, sla.Date{Year: 2026}); other.Covered != got.Covered {
			t.Fatalf("%+v, the other way round %+v", got, other)
		}
		if got.Covered+got.Shortfall != got.Used || got.Covered+got.Spare != got.Owned || got.Spare < 0 {
			t.Fatalf("the figures disagree: %+v", got)
		}
	})
}
