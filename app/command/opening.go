package command

import (
	"context"
	"net/url"
	"regexp"
	"strings"
)

// recordLink is such as holdfast://INC-LYO-00042. Browsers may add a slash and change the case. Any web page can send one, so it only ever shows a record.
var recordLink = regexp.MustCompile(`(?i)^holdfast:(?://)?([a-z0-9~-]{1,64})/?$`)

// opened gives the screen for what the system hands over when somebody opens a link or a file, and the file where it is a bundle. The screen is "" for all else.
func opened(argument string) (screen, bundle string) {
	if found := recordLink.FindStringSubmatch(argument); found != nil {
		return "/open/" + strings.ToUpper(found[1]), ""
	}
	if address, err := url.Parse(argument); err == nil && address.Scheme == "file" {
		argument = address.Path
	}
	if strings.HasSuffix(argument, bundleEnding) && !strings.HasPrefix(strings.ToLower(argument), "holdfast:") {
		return "/sync", argument
	}
	return "", ""
}

// openWith opens the window on a link, or reads a bundle first.
func (e *environment) openWith(ctx context.Context, wish WindowWish, argument string) error {
	screen, bundle := opened(argument)
	if bundle != "" {
		if err := e.using(ctx, func(to *client) error { return e.readBundles(ctx, to, []string{bundle}, false) }); err != nil {
			e.tellObstacle(err, "", wish)
		}
	}
	wish.Screen = screen
	return e.openWindow(ctx, wish)
}
