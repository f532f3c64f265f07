package desktop

import (
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// fakeShell is a shell without a screen. It returns preset results and logs the calls.
type fakeShell struct {
	path   string
	err    error
	broken bool
	log    []string
}

func (s *fakeShell) answer(what string) (string, error) {
	s.log = append(s.log, what)
	if s.broken {
		panic("the window system broke")
	}
	return s.path, s.err
}

func (s *fakeShell) openFile(q FileDialogOptions) (string, error) { return s.answer("open " + q.Name) }
func (s *fakeShell) saveFile(q FileDialogOptions) (string, error) { return s.answer("save " + q.Name) }
func (s *fakeShell) openFolder(title string) (string, error)      { return s.answer("folder " + title) }
func (s *fakeShell) browse(address string) error {
	_, err := s.answer("browse " + address)
	return err
}
func (s *fakeShell) setTheme(theme string) { _, _ = s.answer("theme " + theme) }
func (s *fakeShell) setTitle(title string) { _, _ = s.answer("title " + title) }
func (s *fakeShell) printPage()            { _, _ = s.answer("print") }
func (s *fakeShell) notify(title, body, number string) error {
	_, err := s.answer("notify " + title + body + number)
	return err
}

func TestDialogsReturnTheChosenPath(t *testing.T) {
	w := &Window{shell: &fakeShell{path: "/tmp/log.csv"}}
	if got, err := w.OpenFile(FileDialogOptions{}); err != nil || got != (DialogResult{Path: "/tmp/log.csv"}) {
		t.Fatalf("got %v %v", got, err)
	}
	w = &Window{shell: &fakeShell{}}
	for _, ask := range []func() (DialogResult, error){
		func() (DialogResult, error) { return w.OpenFile(FileDialogOptions{}) },
		func() (DialogResult, error) { return w.SaveFile(FileDialogOptions{}) },
		func() (DialogResult, error) { return w.OpenFolder("Data") },
	} {
		if got, err := ask(); err != nil || got != (DialogResult{Cancelled: true}) {
			t.Fatalf("got %v %v", got, err)
		}
	}
}

func TestANameGetsTheExtensionThatWasLeftOut(t *testing.T) {
	dir := t.TempDir()
	taken := filepath.Join(dir, "taken")
	if err := os.WriteFile(taken+".age", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		chosen     string
		extensions []string
		want       string
	}{
		{filepath.Join(dir, "monday"), []string{"age"}, filepath.Join(dir, "monday.age")},
		{filepath.Join(dir, "monday.age"), []string{"age"}, filepath.Join(dir, "monday.age")},
		{filepath.Join(dir, "monday.txt"), []string{"csv", "txt"}, filepath.Join(dir, "monday.txt")},
		{filepath.Join(dir, "monday"), nil, filepath.Join(dir, "monday")},
		{taken, []string{"age"}, taken},
	} {
		w := &Window{shell: &fakeShell{path: c.chosen}}
		if got, err := w.SaveFile(FileDialogOptions{Extensions: c.extensions}); err != nil || got != (DialogResult{Path: c.want}) {
			t.Errorf("%s as %v: %v %v, want %s", c.chosen, c.extensions, got, err, c.want)
		}
	}
}

func allowOnlyVNC(w http.ResponseWriter, r *http.Request) {
	if r.URL.Query().Get("address") != "vnc://nb-1" {
		w.WriteHeader(http.StatusUnprocessableEntity)
	}
}

func TestALinkButtonIsOpenedOnlyIfTheAPIAllowsIt(t *testing.T) {
	w := &Window{shell: &fakeShell{}, handler: http.HandlerFunc(allowOnlyVNC)}
	if allowed, refused := w.OpenLinkButton("vnc://nb-1"), w.OpenLinkButton("ssh://nb-1"); allowed != nil || refused == nil {
		t.Errorf("the allowed address gives %v, and the other %v", allowed, refused)
	}
}

func TestEveryMethodSurvivesABrokenWindowSystem(t *testing.T) {
	w := reflect.ValueOf(&Window{shell: &fakeShell{broken: true}, handler: http.HandlerFunc(allowOnlyVNC)})
	for i := range w.NumMethod() {
		name := w.Type().Method(i).Name
		if name == "Rendered" || name == "WantedScreen" {
			continue // they do not ask the window system
		}
		method := w.Method(i)
		args := make([]reflect.Value, method.Type().NumIn())
		for a := range args {
			args[a] = reflect.Zero(method.Type().In(a))
			switch name {
			case "OpenLink":
				args[a] = reflect.ValueOf("https://example.org/")
			case "OpenLinkButton":
				args[a] = reflect.ValueOf("vnc://nb-1")
			}
		}
		out := method.Call(args)
		err, _ := out[len(out)-1].Interface().(error)
		if !fault.Is(err, fault.Internal) {
			t.Errorf("%s gave %v", name, err)
		}
	}
}

func TestSystemFailuresBecomeFaults(t *testing.T) {
	w := &Window{shell: &fakeShell{path: "/half", err: errors.New("no bus")}}
	if got, err := w.SaveFile(FileDialogOptions{}); !fault.Is(err, fault.Unavailable) || got != (DialogResult{}) {
		t.Fatalf("got %v %v", got, err)
	}
	if err := w.Notify("a", "b", ""); !fault.Is(err, fault.Unavailable) {
		t.Fatalf("got %v", err)
	}
}

func TestTextIsSavedToTheChosenPath(t *testing.T) {
	path := filepath.Join(t.TempDir(), "tickets.csv")
	w := &Window{shell: &fakeShell{path: path}}
	if got, err := w.SaveText(FileDialogOptions{Name: "tickets.csv"}, "número;título\n"); err != nil || got.Path != path {
		t.Fatalf("got %v %v", got, err)
	}
	raw, err := os.ReadFile(path)
	if err != nil || string(raw) != "número;título\n" {
		t.Fatalf("got %q %v", raw, err)
	}
	if got, err := (&Window{shell: &fakeShell{}}).SaveText(FileDialogOptions{}, "x"); err != nil || !got.Cancelled {
		t.Fatalf("got %v %v", got, err)
	}
	w = &Window{shell: &fakeShell{path: filepath.Join(path, "below a file")}}
	if got, err := w.SaveText(FileDialogOptions{}, "x"); err == nil || got != (DialogResult{}) {
		t.Fatalf("got %v %v", got, err)
	}
}

func TestOnlyExternalLinksAreOpened(t *testing.T) {
	cases := []struct {
		address string
		opened  bool
	}{
		{"https://example.org/a?b=c", true},
		{"http://intranet/", true},
		{"mailto:ana@example.org", true},
		{"file:///etc/passwd", false},
		{"javascript:alert(1)", false},
		{"https:///nowhere", false},
		{"C:\\Windows\\System32\\calc.exe", false},
		{"/usr/bin/true", false},
		{"", false},
		{"https://%zz", false},
	}
	for _, c := range cases {
		shell := &fakeShell{}
		err := (&Window{shell: shell}).OpenLink(c.address)
		if (err == nil) != c.opened || (len(shell.log) == 1) != c.opened {
			t.Errorf("%q: %v, %v", c.address, err, shell.log)
		}
		if err != nil && fault.CodeOf(err) != fault.Invalid {
			t.Errorf("%q: code %s", c.address, fault.CodeOf(err))
		}
	}
}

func TestProblemsReachTheInterfaceWithCodeAndSentence(t *testing.T) {
	text, _ := formatBindingError(fault.New(fault.DiskFull, "x", i18n.Verbatim("The disk is full.")), i18n.Locale{}).(string)
	var got BindingError
	if err := json.Unmarshal([]byte(text), &got); err != nil {
		t.Fatal(err)
	}
	if got != (BindingError{"disk_full", "The disk is full."}) {
		t.Fatalf("got %+v", got)
	}
}

// A bound method must not return values that JSON cannot encode or that lose precision in JavaScript.
func TestBoundMethodsCarryOnlyFlatValues(t *testing.T) {
	window := reflect.TypeOf(&Window{})
	failure := reflect.TypeFor[error]()
	for i := range window.NumMethod() {
		method := window.Method(i)
		for in := 1; in < method.Type.NumIn(); in++ {
			mustBeFlat(t, method.Name, method.Type.In(in))
		}
		for out := range method.Type.NumOut() {
			if kind := method.Type.Out(out); kind != failure {
				mustBeFlat(t, method.Name, kind)
			}
		}
	}
	if window.NumMethod() == 0 {
		t.Fatal("nothing is bound")
	}
}

func mustBeFlat(t *testing.T, name string, kind reflect.Type) {
	t.Helper()
	switch kind.Kind() {
	case reflect.String, reflect.Bool:
	case reflect.Slice:
		mustBeFlat(t, name, kind.Elem())
	case reflect.Struct:
		for _, field := range reflect.VisibleFields(kind) {
			if !field.IsExported() || field.Anonymous || field.Tag.Get("json") == "" {
				t.Errorf("%s: field %s is hidden, embedded or without a JSON name", name, field.Name)
			}
			mustBeFlat(t, name, field.Type)
		}
	default:
		t.Errorf("%s carries a %s", name, kind)
	}
}

func TestReadyFileIsWrittenOnceAndWhole(t *testing.T) {
	path := filepath.Join(t.TempDir(), "ready.json")
	w := &Window{shell: &fakeShell{}, pid: 42, readyFile: path, failed: func(err error) { t.Error(err) }}
	for _, title := range []string{"First", "Second"} {
		if err := w.Rendered(title, "/", "Create a site"); err != nil {
			t.Fatal(err)
		}
	}
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if got := strings.TrimSpace(string(raw)); got != `{"pid":42,"title":"First","path":"/","text":"Create a site"}` {
		t.Fatalf("got %s", got)
	}
}

func TestReadyFileThatCannotBeWrittenIsReported(t *testing.T) {
	var reported error
	w := &Window{readyFile: filepath.Join(t.TempDir(), "missing", "ready.json"), failed: func(err error) { reported = err }}
	if err := w.Rendered("T", "/", "x"); err != nil || !errors.Is(reported, os.ErrNotExist) {
		t.Fatalf("got %v, reported %v", err, reported)
	}
}

func TestALinkWaitsForTheInterfaceAndIsFollowedOnce(t *testing.T) {
	w := &Window{pendingLink: &PendingLink{}}
	w.pendingLink.Set("/open/INC-LYO-00042")
	w.pendingLink.Set("") // started once more, without a link
	if first, second := w.WantedScreen(), w.WantedScreen(); first != "/open/INC-LYO-00042" || second != "" {
		t.Errorf("it leads to %q, and then to %q", first, second)
	}
}
