package erasure

import "testing"

func TestAddedLinesRepeatNothingOfTheErasedText(t *testing.T) {
	const erased = "The VPN fails.\n\nPassword: hunter2\n\nCall me."
	for edited, want := range map[string]string{
		erased: "",
		"Call me.\n\nThe VPN fails.\n\nPassword: hunter2":         "",
		"Since Monday.\n\n" + erased + "\n\nIt is urgent.":        "Since Monday.\n\nIt is urgent.",
		erased + "\n\nHUNTER2 does not work, nor does xhunter2x.": "… does not work, nor does …",
		"The VPN fails.\n\nNew password: letmein\n\nCall me.":     "New … letmein",
	} {
		if got := addedLines(erased, edited); got != want {
			t.Errorf("%q adds %q, want %q", edited, got, want)
		}
	}
}
