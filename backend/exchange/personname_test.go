package exchange

import "testing"

func TestOnlyAFirstNameMovesBeforeTheComma(t *testing.T) {
	for cell, want := range map[string]string{
		"Lee, Ann (alee)": "Ann Lee (alee)", "van Dam, J.R.": "J.R. van Dam", "DE SOUZA, ANA": "ANA DE SOUZA", "Lee, ANN": "ANN Lee",
		"Ann Lee, LL.M. (alee)": "Ann Lee, LL.M. (alee)", "Dr Ann Lee, D.Phil.": "Dr Ann Lee, D.Phil.", "Ann Lee, CISSP": "Ann Lee, CISSP",
		"Ann Lee (IT, Lyon)": "Ann Lee (IT, Lyon)", "de Lima, Ana (Contractor)": "Ana de Lima (Contractor)",
		"Li Yang, M.D., Ph.D. (ly29)": "Li Yang, M.D., Ph.D. (ly29)", "Amy Roy, M.P.H.": "Amy Roy, M.P.H.", "Amy Roy, D.O.": "Amy Roy, D.O.",
		"Zu Roy, MSN, NP, PA-C": "Zu Roy, MSN, NP, PA-C", "Lee, Ann, Ph.D.": "Ann Lee, Ph.D.", "van der Berg, J.P.M.": "J.P.M. van der Berg",
		"John Roy, N.P.": "John Roy, N.P.",
	} {
		if people := splitPeople(cell, func(string) bool { return false }); len(people) != 1 || parsePerson(people[0]).name != want {
			t.Errorf("%q gives %q and %q, want %q", cell, people, parsePerson(cell).name, want)
		}
	}
}
