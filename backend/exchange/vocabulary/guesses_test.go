package vocabulary

import "testing"

func TestADeniedFixIsNotSuggestedAsSolved(t *testing.T) {
	if got := Guesses("resolution_code", "Won't Fix", ""); len(got) > 0 {
		t.Errorf("the suggestions are %q", got)
	}
}

func TestAClassIsSuggestedFromAPhraseBeforeTheMaker(t *testing.T) {
	if got := Guesses("class", "Máy tính để bàn Dell", ""); got[0] != "desktop" {
		t.Errorf("the suggestions are %q", got)
	}
}

func TestARemarkDoesNotOutweighTheStatusBeforeIt(t *testing.T) {
	for text, want := range map[string]string{
		"Resuelto: Falto cambiar los permisos para que funcione": "Resuelto",
		"Open - the fix was deployed and failed":                 "Open",
		"Resolved (pending confirmation)":                        "Resolved",
		"Open: waiting for vendor":                               "on hold",
		"Closed: duplicate":                                      "cancelled",
	} {
		if got := Guesses("status", text, ""); got[0] != want {
			t.Errorf("the suggestions for %q are %q", text, got)
		}
	}
}
