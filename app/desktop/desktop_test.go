package desktop

import (
	"net/http"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"holdfast/app/device/prefs"
	"holdfast/backend/core/fault"
)

func TestRunWithoutADisplaySuggestsTheBrowser(t *testing.T) {
	if Available() && runtime.GOOS != "linux" {
		t.Log("a display is always there on this system")
		return
	}
	t.Setenv("DISPLAY", "")
	t.Setenv("WAYLAND_DISPLAY", "")
	p, err := prefs.Open(filepath.Join(t.TempDir(), "settings.json"))
	if err != nil {
		t.Fatal(err)
	}
	err = Run(t.Context(), Options{Handler: http.NotFoundHandler(), Prefs: p, Log: discardLogger()})
	if fault.CodeOf(err) != NoWindow || !strings.Contains(fault.SentenceOf(err), "holdfast serve") {
		t.Fatalf("got %v", err)
	}
}

func TestRunRefusesIncompleteOptions(t *testing.T) {
	if err := Run(t.Context(), Options{}); fault.CodeOf(err) != fault.Internal {
		t.Fatalf("got %v", err)
	}
}

func TestTitle(t *testing.T) {
	if got := (Options{}).title(); got != "Holdfast" {
		t.Fatalf("got %q", got)
	}
	if got := (Options{Title: "Lyon"}).title(); got != "Lyon" {
		t.Fatalf("got %q", got)
	}
}

func TestWindowOpensWhereItCanBeSeen(t *testing.T) {
	one := []monitorBounds{{0, 0, 1920, 1080}}
	left := append([]monitorBounds{{-2560, -200, 2560, 1440}}, one...)
	cases := []struct {
		name     string
		window   prefs.Window
		monitors []monitorBounds
		place    bool
	}{
		{"as left", prefs.Window{Width: 1000, Height: 700, X: 50, Y: 60, Placed: true}, one, true},
		{"never placed", prefs.Window{Width: 1000, Height: 700, X: 50, Y: 60}, one, false},
		{"half over the left edge", prefs.Window{Width: 1000, Height: 700, X: -500, Y: 0, Placed: true}, one, true},
		{"monitor gone, right", prefs.Window{Width: 1000, Height: 700, X: 2500, Y: 60, Placed: true}, one, false},
		{"monitor gone, left", prefs.Window{Width: 1000, Height: 700, X: -1900, Y: 60, Placed: true}, one, false},
		{"on a monitor to the left", prefs.Window{Width: 1000, Height: 700, X: -1900, Y: -150, Placed: true}, left, true},
		{"above that monitor", prefs.Window{Width: 1000, Height: 700, X: -1900, Y: -300, Placed: true}, left, false},
		{"title bar above the screen", prefs.Window{Width: 1000, Height: 700, X: 50, Y: -40, Placed: true}, one, false},
		{"below the screen", prefs.Window{Width: 1000, Height: 700, X: 50, Y: 1070, Placed: true}, one, false},
		{"no screen known", prefs.Window{Width: 1000, Height: 700, X: 0, Y: 0, Placed: true}, nil, false},
	}
	for _, c := range cases {
		if _, _, place := startPosition(c.window, c.monitors); place != c.place {
			t.Errorf("%s: placed %v", c.name, place)
		}
	}
}

// fakeWindow is a window on a monitor that is not at the desktop's origin. As on Windows, it reports desktop coordinates but is moved
// relative to its monitor.
type fakeWindow struct{ cornerX, cornerY, x, y int }

func (w *fakeWindow) position() (x, y int) { return w.x, w.y }
func (w *fakeWindow) setPosition(x, y int) { w.x, w.y = w.cornerX+x, w.cornerY+y }

func TestTheWindowReturnsToItsMonitor(t *testing.T) {
	for _, m := range []*fakeWindow{{}, {cornerX: 1920, cornerY: 40}, {cornerX: -2560, cornerY: -200, x: 7, y: 7}} {
		if moveTo(m, -1900, -150); m.x != -1900 || m.y != -150 {
			t.Errorf("opened on the monitor at %d, %d it goes to %d, %d", m.cornerX, m.cornerY, m.x, m.y)
		}
	}
}

func TestStartSize(t *testing.T) {
	cases := []struct{ window, want prefs.Window }{
		{prefs.Window{}, prefs.Window{Width: widthDefault, Height: heightDefault}},
		{prefs.Window{Width: 5, Height: 5}, prefs.Window{Width: widthMin, Height: heightMin}},
		{prefs.Window{Width: 1500, Height: -1}, prefs.Window{Width: widthDefault, Height: heightDefault}},
		{prefs.Window{Width: 1500, Height: 1000}, prefs.Window{Width: 1500, Height: 1000}},
	}
	for _, c := range cases {
		if w, h := startSize(c.window); w != c.want.Width || h != c.want.Height {
			t.Errorf("%+v: %d×%d", c.window, w, h)
		}
	}
}

func TestMaximisedWindowKeepsTheSizeItReturnsTo(t *testing.T) {
	s := prefs.Defaults()
	savePlacement(&s, 1000, 700, 10, 20, false)
	savePlacement(&s, 1920, 1080, 0, 0, true)
	if want := (prefs.Window{Width: 1000, Height: 700, X: 10, Y: 20, Placed: true, Maximised: true}); s.Window != want {
		t.Fatalf("got %+v", s.Window)
	}
	savePlacement(&s, 1, 1, 0, 0, false)
	if s.Window.Width != 1000 || s.Window.Maximised {
		t.Fatalf("a window without a size replaced %+v", s.Window)
	}
}

func TestMenuNamesEveryActionOnce(t *testing.T) {
	seen := map[string]string{}
	for _, group := range menuGroups() {
		for _, entry := range group.entries {
			if entry.action == "" && entry.label.IsZero() && entry.shortcut == "" {
				continue
			}
			for _, key := range []string{entry.action, entry.label.String(), entry.shortcut} {
				if other, twice := seen[key]; key != "" && twice {
					t.Errorf("%q stands for %q and %q", key, other, entry.label)
				}
				seen[key] = entry.label.String()
			}
			if entry.label.IsZero() || entry.action == "" {
				t.Errorf("%+v lacks a label or an action", entry)
			}
		}
	}
}
