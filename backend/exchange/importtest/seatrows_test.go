package importtest

import (
	"strings"
	"testing"

	"holdfast/backend/exchange"
)

const seatList = "Software,Assigned To,Price\nRider,Bo Holt,10\nSpine,Al Roy,5\nRider,Al Roy,10\nRider,,10"

func TestRowsForEachUserAreSuggestedAsOneLicence(t *testing.T) {
	wantProposals(t, [][3]string{
		{"licences.csv", seatList, "asks seats (together)|asks cost (seat)|Rider seats: 3|Rider price: 3000|Spine seats: 1|users: Bo Holt|users: Al Roy"},
		{"licences.csv", "Software,User,Email\nRider,Bo Holt,bo@example.org\nRider,Al Roy,al@example.org", `seats: 2|email: "al@example.org"`},
		{"licences.csv", "Software,User,Email\nRider,Bo Holt,bo@example.org\nSpine,Al Roy,al@example.org", "users: Bo Holt|!person bo@"},
		{"licences.csv", "Product,Email\nRider,bo@example.org\nRider,al@example.org", `Rider seats: 2|metric: "`},
		{"licences.csv", "Software,Assigned To,Expiry\nRider,Bo Holt,2027-01-05\nRider,Al Roy,2028-01-05", "!asks seats"},
		{"licences.csv", "Software,Assigned To,Seats\nRider,Bo Holt,5\nRider,Al Roy,5", "!asks seats"},
	})
}

func TestAnEmptyDescriptiveCellDoesNotSplitALicence(t *testing.T) {
	const list = "Product,Email,Category\nRider,bo@example.org,\nRider,al@example.org,Tools\n"
	wantProposals(t, [][3]string{
		{"licences.csv", list + "Rider,gil@example.org,", "Rider seats: 3|Category: Tools|!warns duplicate_name"},
		{"licences.csv", list + "Rider,gil@example.org,Games\nRider,,Games", "Rider seats: 2|Tools|Games|warns duplicate_name Product"},
	})
}

func TestTheAnswerDecidesWhetherRowsForEachUserAreOneLicence(t *testing.T) {
	for answer, want := range map[string]int{"": 1, "apart": 3, "together": 1} {
		mapping := exchange.TableMapping{Kind: "licence", Answers: exchange.Answers{Seats: answer}}
		got := newTableFixture(t, nil).describe(t, seatList, mapping)
		if strings.Count(got, "licence Rider") != want {
			t.Errorf("the answer %q should give %d licences, but gives\n%s", answer, want, got)
		}
	}
}
