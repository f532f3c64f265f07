package staffalert

import (
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/record"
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
	for reply, want := range map[string]string{"1, but I am trapped": Other, "2, aber es brennt": Other, "3, but no hurry": NeedHelp} {
		if got := Interpret(reply); got != want {
			t.Errorf("%q means %s, want %s", reply, got, want)
		}
	}
}

func TestCurrent(t *testing.T) {
	for replies, want := range map[string]string{
		"OK": Other, "Who is this?|1": CanWork, "1|2": CannotWork, "3|1": CanWork,
		"1|OK, thanks!|Vielen Dank.|👍🏽": CanWork, "1|I am trapped": Other, "1|OK but trapped": Other,
		"1|🔥": Other, "1|ok?": Other, "1|": Other,
		"1|I am trapped|Thanks": Other, "1|I am trapped|1": Other,
		"1|I am trapped|recorded 2": CannotWork, "recorded 1|I am trapped": Other,
		"3|I am trapped": NeedHelp, "1|I am trapped|3": NeedHelp, "3|I am trapped|recorded 1": CanWork,
	} {
		var answers []Answer
		for reply := range strings.SplitSeq(replies, "|") {
			text, isRecorded := strings.CutPrefix(reply, "recorded ")
			answer := Answer{Choice: Interpret(text), Text: text}
			if !isRecorded {
				answer.Channel = record.ID{1}
			}
			answers = append(answers, answer)
		}
		if got := Current(answers); got != want {
			t.Errorf("%q amounts to %s, want %s", replies, got, want)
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
