// Package command is the command line. Every command works on a data folder, whether Holdfast runs on it or not: where it runs, the command uses its API.
package command

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/datafolder"
	"holdfast/app/program"
	"holdfast/app/vault"
	"holdfast/backend/core/fault"
)

// Exit codes of the program.
const (
	ExitDone     = 0
	ExitFailed   = 1 // it did not work; the message says why
	ExitMisused  = 2 // the command line is wrong
	ExitFindings = 3 // doctor found something
)

// Program is what the commands run in.
type Program struct {
	Version        string
	Stdout, Stderr io.Writer
	Keyring        vault.Keyring // for data folders that are encrypted
	// Crash is program.Config's.
	Crash func(*os.File) error
	// Window opens the desktop window; it is what the program does without a command.
	Window func(ctx context.Context, w WindowWish) error
	// GiveWay lets the window of another process come to the front; Tell shows a message outside the window until it is read.
	GiveWay func()
	Tell    func(text string) error
}

// WindowWish is what the command line says about the window.
type WindowWish struct {
	Data   string
	Ready  string // file to write once the first screen is shown
	Screen string // the path of the one to show; "": the usual
	Keys   datafolder.Keys
	Log    *slog.Logger
	// Language is "de" or "en", as the computer's: for what is said before the interface can speak.
	Language string
}

// environment is what all commands share.
type environment struct {
	Program
	data     string
	recovery string
	asJSON   bool
	loud     bool
	wait     time.Duration // for the group to decide what a command wrote
}

// Execute runs the command line and gives the exit code.
func Execute(ctx context.Context, p Program, args []string) int {
	cobra.MousetrapHelpText = "" // started from its icon, Windows' program opens its window
	e := &environment{Program: p}
	root := e.root()
	root.SetArgs(args)
	root.SetOut(p.Stdout)
	root.SetErr(p.Stderr)
	err := root.ExecuteContext(ctx)
	if err == nil {
		return ExitDone
	}
	if errors.Is(err, context.Canceled) && fault.CodeOf(err) == fault.Internal { // a person ended it; what has a sentence of its own says more
		fmt.Fprintln(p.Stderr, "Stopped before it was done. Nothing is lost; give the command again to go on.")
		return ExitFailed
	}
	return e.report(err)
}

// misuse marks errors of the command line itself.
type misuse struct{ error }

// findings tells that doctor has said already what is wrong.
var errFindings = errors.New("findings")

func (e *environment) report(err error) int {
	var wrong misuse
	switch {
	case errors.Is(err, errFindings):
		return ExitFindings
	case errors.As(err, &wrong):
		fmt.Fprintf(e.Stderr, "%v\nSee holdfast --help.\n", wrong.error)
		return ExitMisused
	}
	fmt.Fprintln(e.Stderr, fault.SentenceOf(err))
	if isTerminal(e.Stderr) && !e.loud && !e.asJSON {
		return ExitFailed // the code is for scripts
	}
	detail := causeOf(err)
	if e.loud {
		detail = err.Error()
	}
	fmt.Fprintf(e.Stderr, "(%s: %s)\n", fault.CodeOf(err), detail)
	return ExitFailed
}

// causeOf gives where a failure arose and what the system said of it, without the sentences for people.
func causeOf(err error) string {
	var f *fault.Fault
	if !errors.As(err, &f) {
		return err.Error()
	}
	for f.Err != nil {
		var inner *fault.Fault
		if !errors.As(f.Err, &inner) {
			return f.Op + ": " + f.Err.Error()
		}
		f = inner
	}
	return f.Op
}

func (e *environment) root() *cobra.Command {
	var ready string
	root := &cobra.Command{
		Use:   "holdfast",
		Short: "IT service management that keeps working without a network",
		Long: "Holdfast is an IT service management desktop that keeps working when the network does not.\n" +
			"Without a command it opens its window; with a link such as holdfast://INC-LYO-00042, on that record.",
		SilenceErrors: true, SilenceUsage: true,
		Args: func(_ *cobra.Command, args []string) error {
			for i, argument := range args {
				if screen, _ := opened(argument); screen == "" || i > 0 {
					return misuse{fmt.Errorf("there is no command %q", argument)}
				}
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			wish := WindowWish{Data: e.data, Ready: ready, Keys: e.keys(), Log: e.logger(), Language: languageOf(computerLanguage())}
			if len(args) > 0 {
				return e.openWith(c.Context(), wish, args[0])
			}
			return e.openWindow(c.Context(), wish)
		},
	}
	root.Flags().StringVar(&ready, "ready", "", "file to write once the first screen is shown")
	root.PersistentFlags().StringVar(&e.data, "data", defaultData(), "the data folder")
	root.PersistentFlags().
		StringVar(&e.recovery, "recovery-code", "", "the recovery code of an encrypted data folder, when nothing else opens it; also "+recoveryVariable+"; "+againVariable+" beside "+passphraseVariable+" sets a new passphrase with it")
	root.PersistentFlags().
		DurationVar(&e.wait, "wait", 30*time.Second, "how long a command that changes something waits until the site's nodes have agreed to it, at most 10m; 0: not at all")
	root.PersistentFlags().BoolVar(&e.asJSON, "json", false, "print JSON")
	root.PersistentFlags().BoolVarP(&e.loud, "verbose", "v", false, "say more about what happens")
	root.SetFlagErrorFunc(func(_ *cobra.Command, err error) error { return misuse{err} })
	root.CompletionOptions.HiddenDefaultCmd = true
	root.AddCommand(
		e.initCommand(),
		e.serveCommand(),
		e.nodeCommand(),
		e.inviteCommand(),
		e.joinCommand(),
		e.membersCommand(),
		e.devicesCommand(),
		e.listCommand(),
		e.reportCommand(),
		e.coverageCommand(),
		e.showCommand(),
		e.impactCommand(),
		e.newCommand(),
		e.changeCommand(),
		e.mergeCommand(),
		e.importCommand(),
		e.exportCommand(),
		e.bundleCommand(),
		e.slaCommand(),
		e.statusCommand(),
		e.doctorCommand(),
		e.diagnosticsCommand(),
		e.rollbackCommand(),
		e.removeDataCommand(),
		e.auditCommand(),
		e.redactCommand(),
		e.recoveryCommand(),
		e.recoverCommand(),
		e.rejoinCommand(),
		e.recoveryKeyCommand(),
		e.backupCommand(),
		e.restoreCommand(),
		e.runbookCommand(),
		e.versionCommand(),
		e.openapiCommand(),
	)
	return root
}

func (e *environment) logger() *slog.Logger {
	level := slog.LevelWarn
	if e.loud {
		level = slog.LevelDebug
	}
	return slog.New(slog.NewTextHandler(e.Stderr, &slog.HandlerOptions{Level: level}))
}

// quietLogger is for commands that a person waits for: what goes wrong they are told in a sentence.
func (e *environment) quietLogger() *slog.Logger {
	if e.loud {
		return e.logger()
	}
	return slog.New(slog.NewTextHandler(e.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))
}

// openOptions says how a command opens the folder.
type openOptions struct {
	listen    string
	advertise []string
	role      program.Role
	ask       bool // let a person unlock the data folder in the interface
}

func (e *environment) open(ctx context.Context, o openOptions) (*program.Program, error) {
	p, err := program.Open(
		ctx,
		program.Config{
			Data:      e.data,
			Version:   e.Version,
			Listen:    o.listen,
			Advertise: o.advertise,
			Role:      o.role,
			Keys:      e.keys(),
			Ask:       o.ask,
			Crash:     e.Crash,
			Log:       e.logger(),
		},
	)
	if err == nil && p.NeedsCode() {
		fmt.Fprintln(e.Stderr, codeAlone)
	}
	return p, err
}

// print writes value as JSON where that was asked for, and as text otherwise.
func (e *environment) print(value any, text func(w io.Writer)) error {
	if !e.asJSON {
		text(e.Stdout)
		return nil
	}
	out := json.NewEncoder(e.Stdout)
	out.SetIndent("", "  ")
	return out.Encode(value)
}
