package importtests_test

import (
	"testing"

	"holdfast/app/apptest"
)

func TestLicencesForOneProductAreToldApartByTheirNumbers(t *testing.T) {
	const headings, first, second = "license_id,software_name,cost\n", "1,Office,25000\n", "2,Office,18000\n"
	p := apptest.New(t)
	for _, c := range []struct {
		rows    string
		created int
	}{{first, 1}, {second, 1}, {first + second, 0}, {first + second + "3,Office,100\n", 1}} {
		if result := importSettled(t, p, "licence", headings+c.rows).Plan; result.Create["licence"] != c.created || result.Change > 0 {
			t.Errorf("%q creates %v and changes %d, want %d new licences", c.rows, result.Create, result.Change, c.created)
		}
	}
}

func TestAWrappedTitleGetsNoComma(t *testing.T) {
	p := apptest.New(t)
	importSettled(t, p, "incident", "Subject,Priority\n\"SAP appears to be\ndown\",High\n")
	activeTitled(t, p, "SAP appears to be down")
}
