package desktop

import (
	"errors"
	"os/exec"
)

// messageCommand returns the command line of a program that shows a message.
type messageCommand func(title, text string) []string

// messageCommands are the programs that can show a message without Holdfast's window, best first. Any of them may be missing.
var messageCommands = []messageCommand{
	func(title, text string) []string {
		return []string{"zenity", "--error", "--no-markup", "--width=420", "--title=" + title, "--text=" + text}
	},
	func(title, text string) []string { return []string{"kdialog", "--title", title, "--error", text} },
	func(title, text string) []string {
		return []string{
			"osascript", "-e", "on run argv", "-e", "display alert (item 1 of argv) message (item 2 of argv)", "-e", "end run", title, text,
		}
	},
	func(title, text string) []string { return []string{"xmessage", "-center", "-title", title, text} },
	func(title, text string) []string {
		return []string{"notify-send", "--urgency=critical", "--", title, escapeMarkup(text)}
	},
}

// showWithFirstAvailable passes each message box command in turn to run, until one succeeds or exits with status 1, which means that the
// user closed the dialog. If none does, it returns all their errors.
func showWithFirstAvailable(commands []messageCommand, run func(command []string) error, title, text string) error {
	var errs []error
	for _, commandLine := range commands {
		err := run(commandLine(title, text))
		var exitErr *exec.ExitError
		if err == nil || errors.As(err, &exitErr) && exitErr.ExitCode() == 1 { // status 1 means that the user closed the dialog
			return nil
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}
