package command

import (
	"context"
	"errors"
	"time"

	"holdfast/app/browser"
	"holdfast/backend/core/fault"
)

// How long, and how often, a start looks for the window of another one that was quicker by a moment and is still opening its data.
const (
	othersTime  = 15 * time.Second
	othersPause = 200 * time.Millisecond
)

// openWindow shows the window that is open on the data folder already, or opens one. What stands against it is told in a message as well, unless a script waits
// for the window: whoever started the program from its icon sees nothing that it prints.
func (e *environment) openWindow(ctx context.Context, wish WindowWish) error {
	e.GiveWay()
	running, err := browser.ShowRunning(ctx, e.data, wish.Screen)
	if !running {
		err = e.Window(ctx, wish)
	}
	if !running && fault.Is(err, fault.InUse) {
		err = e.showOther(ctx, wish.Screen, err)
	}
	page := ""
	if running && fault.Is(err, fault.InUse) { // it has no window, but maybe a page in a browser
		page = browser.RunningAddress(ctx, e.data)
		err = e.openThere(err, page)
	}
	e.tellObstacle(err, page, wish)
	return err
}

// showOther waits for the window of whoever has the folder open. The fault stays where none comes: another person's, or a command that works on the folder.
func (e *environment) showOther(ctx context.Context, screen string, inUse error) error {
	ctx, cancel := context.WithTimeout(ctx, othersTime)
	defer cancel()
	look := time.NewTicker(othersPause)
	defer look.Stop()
	for {
		select {
		case <-ctx.Done():
			return inUse
		case <-look.C:
		}
		if running, err := browser.ShowRunning(ctx, e.data, screen); running {
			return err
		}
	}
}

func (e *environment) tellObstacle(err error, page string, wish WindowWish) {
	if err != nil && wish.Ready == "" && !errors.Is(err, context.Canceled) {
		if untold := e.Tell(obstacle(err, page, wish.Language)); untold != nil {
			wish.Log.Debug("no message could be shown", "error", untold)
		}
	}
}
