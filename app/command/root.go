// Package command is the command line interface. Every command works on a data folder. If Holdfast is running on that folder, the
// command uses its API; otherwise it opens the folder itself.
package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"holdfast/app/device/datafolder"
	"holdfast/app/device/vault"
	"holdfast/app/node/daemon"
	"holdfast/app/program"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Exit codes of the program.
const (
	ExitDone     = 0
	ExitFailed   = 1 // the command failed; the message says why
	ExitUsage    = 2 // the command line is wrong
	ExitFindings = 3 // doctor, audit verify, backups status or status --check found a problem
)

// Program holds what the commands need from the process that runs them.
type Program struct {
	Version        string
	Stdout, Stderr io.Writer
	Language       i18n.Locale   // the user's; the zero value is English, with labels as the site has them
	Keyring        vault.Keyring // for encrypted data folders
	Service        daemon.Paths  // where this computer's service would have its files; zero to look for none
	// Crash is passed on to program.Config.
	Crash func(*os.File) error
	// Window opens the desktop window, which is what the program does without a command.
	Window func(ctx context.Context, w WindowOptions) error
	// AllowForeground lets the window of another process come to the front. ShowError shows a message box and waits until it is closed.
	AllowForeground func()
	ShowError       func(text string) error
}

// WindowOptions holds the command line's settings for the window.
type WindowOptions struct {
	Data   string
	Ready  string // file to write once the first screen is shown
	Screen string // the path of the screen to show; empty for the default
	Keys   datafolder.Keys
	Ack    program.AckListener
	Log    *slog.Logger
	// Language is used for messages before the interface has loaded.
	Language i18n.Locale
}

// environment holds the global flags and everything else that all commands share.
type environment struct {
	Program
	data     string
	recovery string
	asJSON   bool
	asCSV    bool // set by the commands that have --csv
	verbose  bool
	flags    *pflag.FlagSet // of the command that is running
	wait     time.Duration  // how long to wait for the Raft cluster to decide a command's edits

	passphraseFile string
	passphrase     string // read from passphraseFile
	isService      bool   // the command works on the service's data folder
	asServiceUser  bool   // root has switched to the owner of the service's data folder

	// The service's settings, if the command works on its data folder.
	advertise []string
	noMDNS    bool
}

// allowStartFromIcon lets a double click on Windows open the window. Cobra's setting is global, so it is written only once.
var allowStartFromIcon = sync.OnceFunc(func() { cobra.MousetrapHelpText = "" })

// Execute runs the command line and returns the exit code.
func Execute(ctx context.Context, p Program, args []string) int {
	allowStartFromIcon()
	p.Stdout, p.Stderr = guardTerminal(p.Stdout), guardTerminal(p.Stderr)
	e := &environment{Program: p}
	root := e.rootCommand()
	root.SetArgs(args)
	root.SetOut(p.Stdout)
	root.SetErr(p.Stderr)
	err := root.ExecuteContext(ctx)
	if err == nil {
		return ExitDone
	}
	// the user interrupted it; an error with its own message is more informative
	if errors.Is(err, context.Canceled) && fault.CodeOf(err) == fault.Internal {
		e.stderr().println(i18n.T("command.interrupted", "The command was interrupted. No data was lost. Run it again to continue."))
		return ExitFailed
	}
	return e.reportError(err)
}

// usageError marks an error in the command line itself.
type usageError struct{ message i18n.Text }

func (e usageError) Error() string { return e.message.String() }

// errFindings means that a check has already printed the problems that it found.
var errFindings = errors.New("findings")

// reportError prints an error to standard error and returns the exit code for it. For errFindings it prints nothing.
func (e *environment) reportError(err error) int {
	var wrong usageError
	switch {
	case errors.Is(err, errFindings):
		return ExitFindings
	case errors.As(err, &wrong):
		e.stderr().println(i18n.T("command.usageError", "{{.problem}}\nSee holdfast --help.", "problem", wrong.message))
		return ExitUsage
	}
	e.stderr().println(fault.MessageOf(err))
	if e.asServiceUser && (errors.Is(err, fs.ErrPermission) || fault.Is(err, fault.ReadOnly)) {
		e.stderr().println(serviceUserNotice)
	}
	if isTerminal(e.Stderr) && !e.verbose && !e.asJSON {
		return ExitFailed // the error code is only for scripts
	}
	detail := strings.ReplaceAll(technicalCause(err), "\n", "; ") // scripts read the code from the last line
	if e.verbose {
		detail = err.Error()
	}
	fmt.Fprintf(e.stderr(), "(%s: %s)\n", fault.CodeOf(err), detail)
	return ExitFailed
}

// technicalCause returns the operation in which an error arose and the underlying error, without the messages for users.
func technicalCause(err error) string {
	var f *fault.Fault
	if !errors.As(err, &f) {
		return err.Error()
	}
	if _, restricted := errors.AsType[*restrictedRecord](err); restricted {
		return f.Op // the cause only carries the placeholder, and adds nothing to the message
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

// rootCommand builds the "holdfast" command with its global flags and all subcommands. Without a subcommand it opens the window,
// optionally for a link or a bundle file.
func (e *environment) rootCommand() *cobra.Command {
	var ready string
	var showVersion bool
	var ack program.AckListener
	root := &cobra.Command{
		Use:   "holdfast",
		Short: e.text(i18n.T("command.rootShort", "IT service management that keeps working without a network")),
		Long: e.text(i18n.T(
			"command.rootLong",
			"Holdfast is an IT service management desktop application that keeps working without a network.\nWithout a command, it opens its window. With a link such as holdfast://INC-LYO-00042, it opens that record.\nSet HOLDFAST_LANGUAGE to use a language other than the system's. Output with --json or --csv is in English, apart from the labels in your configuration.",
		)),
		SilenceErrors: true, SilenceUsage: true,
		PersistentPreRunE: func(c *cobra.Command, _ []string) error {
			e.flags = c.Flags()
			if e.wait < 0 || e.wait > maxWait {
				return usageError{i18n.T("command.waitInvalid", "--wait must be between 0 and 10m.")}
			}
			if showVersion {
				return nil
			}
			return prepareDataFolder(e, c)
		},
		SuggestionsMinimumDistance: 2,
		Args: func(c *cobra.Command, args []string) error {
			for i, argument := range args {
				if screen, _ := parseLaunchArgument(argument); screen == "" || i > 0 {
					return unknownCommandError(argument, c.SuggestionsFor(argument))
				}
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			if showVersion {
				return e.printVersion()
			}
			options := WindowOptions{
				Data: e.data, Ready: ready, Keys: e.keys(), Ack: ack, Log: e.logger(), Language: e.Language,
			}
			if len(args) > 0 {
				return e.openWindowWith(c.Context(), options, args[0])
			}
			return e.openWindow(c.Context(), options)
		},
	}
	e.stringFlag(root, &ready, "ready", i18n.T("command.windowReadyFlag", "file to write once the first screen is shown"))
	e.boolFlag(root, &showVersion, "version", i18n.T("command.versionFlag", "show the version"))
	addAckFlags(e, root, &ack)
	root.PersistentFlags().StringVar(&e.data, "data", defaultDataFolder(), e.text(i18n.T("command.dataFlag", "data folder")))
	root.PersistentFlags().
		StringVar(
			&e.recovery, "recovery-code", "",
			e.text(i18n.T(
				"command.recoveryCodeFlag",
				"recovery code of an encrypted data folder that cannot be unlocked otherwise (or set {{.variable}}); to choose a new passphrase, also set {{.passphrase}} and {{.confirmation}}",
				"variable", recoveryVariable, "confirmation", passphraseAgainVariable, "passphrase", passphraseVariable,
			)),
		)
	root.PersistentFlags().
		DurationVar(
			&e.wait, "wait", 30*time.Second,
			e.text(i18n.T("command.waitFlag", "how long to wait for the command's edits to be committed, at most 10m; 0 does not wait")),
		)
	root.PersistentFlags().StringVar(&e.passphraseFile, "passphrase-file", "", e.text(i18n.T(
		"daemon.passphraseFileFlag", "file with the passphrase of an encrypted data folder, instead of HOLDFAST_PASSPHRASE",
	)))
	root.PersistentFlags().BoolVar(&e.asJSON, "json", false, e.text(i18n.T("command.jsonFlag", "print JSON")))
	root.PersistentFlags().BoolVarP(
		&e.verbose, "verbose", "v", false, e.text(i18n.T("command.verboseFlag", "print detailed logs and errors")),
	)
	root.CompletionOptions.HiddenDefaultCmd = true
	root.AddCommand(
		e.initCommand(),
		e.serveCommand(),
		e.nodeCommand(),
		serviceCommand(e),
		firewallCommand(e),
		e.inviteCommand(),
		e.joinCommand(),
		connectionCommand(e),
		e.membersCommand(),
		e.devicesCommand(),
		e.listCommand(),
		e.reportCommand(),
		e.coverageCommand(),
		soaCommand(e),
		risksCommand(e),
		e.showCommand(),
		e.impactCommand(),
		discoveryCommand(e),
		e.newCommand(),
		e.changeCommand(),
		e.mergeCommand(),
		e.importCommand(),
		e.importsCommand(),
		e.exportCommand(),
		inventoryCommand(e),
		apiImportCommand(e),
		e.bundleCommand(),
		e.slaCommand(),
		e.statusCommand(),
		healthCommand(e),
		e.doctorCommand(),
		e.diagnosticsCommand(),
		e.rollbackCommand(),
		updateCommand(e),
		e.removeDataCommand(),
		e.auditCommand(),
		e.redactCommand(),
		e.encryptCommand(),
		e.recoveryCommand(),
		e.recoverCommand(),
		e.rejoinCommand(),
		e.recoveryKeyCommand(),
		e.backupCommand(),
		backupsCommand(e),
		e.restoreCommand(),
		e.runbookCommand(),
		e.versionCommand(),
		e.openapiCommand(),
	)
	e.translateHelp(root)
	return root
}

// logger returns a logger to standard error for warnings and errors, or for everything with --verbose.
func (e *environment) logger() *slog.Logger {
	level := slog.LevelWarn
	if e.verbose {
		level = slog.LevelDebug
	}
	return slog.New(slog.NewTextHandler(e.Stderr, &slog.HandlerOptions{Level: level}))
}

// quietLogger logs only errors, unless --verbose is set. It is for interactive commands, which report problems in their own words.
func (e *environment) quietLogger() *slog.Logger {
	if e.verbose {
		return e.logger()
	}
	return slog.New(slog.NewTextHandler(e.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))
}

// openOptions says how a command opens the folder.
type openOptions struct {
	listen         string
	gatewayURL     string
	advertise      []string
	noMDNS         bool
	role           program.Role
	promptToUnlock bool // lets the user unlock the data folder in the interface
}

// open opens the data folder in this process. It prints a notice if the folder will need its recovery code again at the next start.
func (e *environment) open(ctx context.Context, o openOptions) (*program.Program, error) {
	if len(o.advertise) == 0 {
		o.advertise = e.advertise
	}
	p, err := program.Open(
		ctx,
		program.Config{
			Data:      e.data,
			Version:   e.Version,
			Listen:    o.listen,
			Advertise: o.advertise,
			NoMDNS:    o.noMDNS || e.noMDNS,
			Role:      o.role,
			Keys:      e.keys(),
			Ask:       o.promptToUnlock,
			Crash:     e.Crash,
			Log:       e.logger(),

			GatewayURL: o.gatewayURL,
		},
	)
	if err == nil && p.NeedsCode() {
		e.stderr().println(recoveryCodeOnlyNotice)
	}
	return p, err
}

// unknownCommandError says that there is no command with a name, and lists those that are spelt similarly.
func unknownCommandError(name string, similar []string) error {
	text := i18n.T("command.unknownCommand", "There is no command “{{.name}}”.", "name", name)
	if len(similar) > 0 {
		names := strings.Join(similar, ", ")
		text = i18n.Join(" ", text, i18n.T("command.similarCommands", "Similar commands: {{.names}}.", "names", names))
	}
	return usageError{text}
}
