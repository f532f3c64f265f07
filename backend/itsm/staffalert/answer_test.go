package staffalert

import (
	"slices"
	"testing"
)

func TestInterpret(t *testing.T) {
	for want, replies := range map[string][]string{
		CanWork: {
			"1", " 1. ", "1, from home", "1 - I can work", "I can work!", "1 ich kann arbeiten", "Ich kann arbeiten, brauche keine Hilfe",
			"I can work, no help needed", "1, I don't need help", "Arbeitsfähig",
		},
		CannotWork: {"2", "I can’t work", "ICH KANN NICHT ARBEITEN.", "2: no trains"},
		NeedHelp: {
			"3", "I need help", "Ich brauche Hilfe", "HILFE!!", "1, but I need help", "no power, please help", "I cannot work need help",
		},
		Other: {"", "1 person is hurt", "2 Stunden später", "1,5 hours late", "1:30", "11", "OK", "I can work?", "Danke für die Hilfe"},
	} {
		for _, reply := range replies {
			if got := Interpret(reply); got != want {
				t.Errorf("%q means %s, want %s", reply, got, want)
			}
		}
	}
}

func FuzzInterpret(f *testing.F) {
	for _, reply := range []string{"1, from home", "no", "\xff2", ""} {
		f.Add(reply)
	}
	f.Fuzz(func(t *testing.T, reply string) {
		if got := Interpret(reply); !slices.Contains([]string{CanWork, CannotWork, NeedHelp, Other}, got) {
			t.Errorf("%q means %q", reply, got)
		}
		if got := Interpret(reply + "\nI need help"); got != NeedHelp {
			t.Errorf("a call for help after %q means %s", reply, got)
		}
	})
}
