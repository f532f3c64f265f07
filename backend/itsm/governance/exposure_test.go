package governance

import "testing"

func TestARateThatMayMeanThousandsIsRefused(t *testing.T) {
	for written, want := range map[string]float64{"0,3": 0.3, "0.125": 0.125, "1000": 1000, "1,000": 0, "1.200": 0} {
		if rate, ok := ParseAnnualRate(written); ok != (want != 0) || rate != want {
			t.Errorf("%s gives %v, %v", written, rate, ok)
		}
	}
}
