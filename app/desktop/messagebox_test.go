package desktop

import (
	"errors"
	"html"
	"os/exec"
	"slices"
	"testing"
)

func TestMessageIsShownByTheBestInstalledProgram(t *testing.T) {
	const text = "The passphrase does not open this data folder. <b>Correct it</b>, or use --recovery-code."
	for _, c := range []struct {
		there []string
		by    string
	}{
		{[]string{"xmessage", "zenity", "notify-send"}, "zenity"}, {[]string{"notify-send", "xmessage"}, "xmessage"},
		{[]string{"notify-send"}, "notify-send"}, {nil, ""},
	} {
		by := ""
		err := showWithFirstAvailable(messageCommands, func(command []string) error {
			if !slices.Contains(c.there, command[0]) {
				return exec.ErrNotFound
			}
			by = command[0]
			want := text
			if by == "notify-send" { // it reads markup
				want = html.EscapeString(text)
			}
			if last := command[len(command)-1]; last != want && last != "--text="+want {
				t.Errorf("%s is told %q", by, last)
			}
			return nil
		}, "Holdfast", text)
		if by != c.by || (err == nil) != (by != "") || err != nil && !errors.Is(err, exec.ErrNotFound) {
			t.Errorf("with %v it is told by %q: %v", c.there, by, err)
		}
	}
}
