// Holdfast is an IT service management desktop that keeps working when the network does not. Without a command it opens its window; see
// holdfast --help for the rest.
package main

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"holdfast/app/api"
	"holdfast/app/browser"
	"holdfast/app/command"
	"holdfast/app/desktop"
	"holdfast/app/heap"
	"holdfast/app/program"
	"holdfast/app/vault"
	"holdfast/frontend"
)

// version is set at build time with -ldflags "-X main.version=…".
var version = "dev"

func main() {
	os.Exit(run())
}

func run() int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	go heap.KeepTight(ctx)
	return command.Execute(ctx, command.Program{Version: version, Stdout: os.Stdout, Stderr: os.Stderr, Keyring: vault.System{}, Crash: crashOutput,
		Window: window, GiveWay: desktop.LetForeground, Tell: desktop.Tell}, os.Args[1:])
}

// crashOutput has the runtime write how it ends the program to a file as well.
func crashOutput(file *os.File) error { return debug.SetCrashOutput(file, debug.CrashOptions{}) }

// window runs the desktop on a data folder until its window is closed.
func window(ctx context.Context, w command.WindowWish) (err error) {
	p, err := program.Open(ctx, program.Config{Data: w.Data, Version: version, Keys: w.Keys, Ask: w.Ready == "", Crash: crashOutput, Log: w.Log})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.Close()) }()
	again := make(chan struct{}, 1)
	wanted := &desktop.Wanted{}
	wanted.Set(w.Screen)
	show := func(screen string) {
		wanted.Set(screen)
		select {
		case again <- struct{}{}:
		default: // it is about to come already
		}
	}
	control, err := browser.ServeControl(p.DataFolder(), browser.WithWindow(p.Handler(), show), w.Log)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, control.Close()) }()
	watching, stop := context.WithCancel(ctx)
	defer stop()
	return desktop.Run(ctx, desktop.Options{
		Handler: browser.Interface(
			p.Handler(),
			frontend.Assets(),
		), Prefs: p.Prefs(), Changes: changed(watching, p.Changes(watching)),
		Again: again, Wanted: wanted, ReadyFile: w.Ready, Log: w.Log, Language: w.Language,
	})
}

// changed gives the API's change events to the window until ctx ends.
func changed(ctx context.Context, events <-chan api.ChangeEvent) <-chan desktop.Changed {
	out := make(chan desktop.Changed)
	go func() {
		defer close(out)
		for event := range events {
			select {
			case out <- desktop.Changed(event):
			case <-ctx.Done():
				return
			}
		}
	}()
	return out
}
