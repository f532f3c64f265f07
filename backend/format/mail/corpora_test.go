package mail

import (
	"html"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/jhillyerd/enmime/v2"
	dom "golang.org/x/net/html"
	"golang.org/x/text/encoding/charmap"

	"holdfast/backend/core/testinput"
	"holdfast/backend/format/markdown"
)

// The expected values for the public corpora are model-labelled.

var (
	renderer  = markdown.NewForRecords()
	markupTag = regexp.MustCompile(`<[^>]*>`)
)

// displayed returns the text that a reader sees of Markdown.
func displayed(source string) string {
	return strings.TrimSpace(html.UnescapeString(markupTag.ReplaceAllString(renderer.HTML(source), "")))
}

func compact(text string) string { return strings.Join(strings.Fields(text), "") }

// corpus returns the files that match a pattern, by name.
func corpus(t *testing.T, pattern string) map[string]string {
	t.Helper()
	files := map[string]string{}
	paths, _ := filepath.Glob(testinput.Shared(t, "corpora/"+pattern))
	for _, path := range paths {
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		files[filepath.Base(path)] = string(content)
	}
	if delete(files, "LICENSE.txt"); len(files) == 0 {
		t.Fatalf("no file matches %s", pattern)
	}
	return files
}

func mailWith(subject, media, body string) *Mail {
	return Read([]byte("From: ben@k.example\nSubject: " + subject + "\nContent-Type: " + media + "; charset=utf-8\n\n" + body))
}

func TestPlainBodiesAreDisplayedWhole(t *testing.T) {
	for _, pattern := range []string{"reply-bodies/*.txt", "forwards/*.txt"} {
		for name, body := range corpus(t, pattern) {
			for _, reply := range []bool{false, true} {
				said, below := mailWith("Re: x", "text/plain", body).SplitReply(reply)
				if got := displayed(said) + displayed(below); compact(got) != compact(body) || !reply && below != "" {
					t.Errorf("%s (reply: %v) is displayed as %q", name, reply, got)
				}
			}
		}
	}
}

// visibleLines returns the text nodes of a page.
func visibleLines(node *dom.Node) (lines []string) {
	if node.Type == dom.TextNode {
		return []string{node.Data}
	}
	if node.Data != "head" && node.Data != "style" && node.Data != "script" && !hiddenStyle.MatchString(attribute(node, "style")) {
		for child := range node.ChildNodes() {
			lines = append(lines, visibleLines(child)...)
		}
	}
	return lines
}

func TestNoLineOfAMailIsLost(t *testing.T) {
	mails := corpus(t, "*/*.eml")
	for name, page := range corpus(t, "client-replies/*.html") {
		mails[name] = "From: a@k.example\nContent-Type: text/html; charset=utf-8\n\n" + page
	}
	checkNoLineIsLost(t, mails)
}

func TestNoLineOfAReplyOrForwardIsLost(t *testing.T) {
	mails := map[string]string{"dashes": "From: a@k.example\n\nIt says:\n--\nError 50.4\n-----\n5. Open __init__.py\n> 2*3*4\nPlease help."}
	for _, name := range []string{"01-new-ticket", "02-reply-outlook", "03-reply-gmail", "10-html-only", "11-forwarded"} {
		mails[name] = testinput.Read(t, name+".eml")
	}
	checkNoLineIsLost(t, mails)
}

func checkNoLineIsLost(t *testing.T, mails map[string]string) {
	for name, raw := range mails {
		m := Read([]byte(raw))
		envelope, err := enmime.NewParser(enmime.DisableTextConversion(true)).ReadEnvelope(
			strings.NewReader(mboxLine.ReplaceAllString(raw, "")),
		)
		if err != nil {
			t.Fatal(name, err)
		}
		said, below := m.SplitReply(true)
		got := strings.ReplaceAll(compact(displayed(said)+displayed(below)), ">", "") // flowed text has quote marks only once a paragraph
		missing := func(lines []string) string {
			for _, line := range lines {
				has := func(line string) bool { return strings.Contains(got, strings.ReplaceAll(compact(line), ">", "")) }
				// enmime joins parts by "--", and misreads undeclared UTF-8.
				sent, err := charmap.Windows1252.NewEncoder().String(line)
				if line != "--" && !has(toUTF8(line)) && (err != nil || !has(sent)) {
					return line
				}
			}
			return ""
		}
		page, _ := dom.Parse(strings.NewReader(envelope.HTML))
		ofPlain, ofPage := missing(strings.Split(envelope.Text, "\n")), missing(visibleLines(page))
		if ofPlain != "" && (envelope.HTML == "" || ofPage != "") || strings.TrimSpace(envelope.Text) == "" && ofPage != "" {
			t.Errorf("%s lacks %q of its text and %q of its HTML: %.300q", name, ofPlain, ofPage, m.Text)
		}
	}
}

func TestForwardsOfEveryClientSplitIntoRemarkAndOriginal(t *testing.T) {
	const remark = "He *never* reads the manual.\nTo: be handled by the night shift"
	for name, body := range corpus(t, "forwards/*.txt") {
		forward := mailWith("Fwd: Integer consequat non purus", "text/plain", remark+"\n\n"+body).Forwarded()
		if forward == nil {
			t.Errorf("%s is not recognised", name)
			continue
		}
		original := displayed(forward.Original)
		if forward.From != (Address{"John Doe", "john.doe@acme.com"}) || forward.Subject != "Integer consequat non purus" ||
			displayed(forward.Remark) != remark || !strings.HasPrefix(original, "Aenean quis") ||
			!strings.HasSuffix(original, "sagittis eget.") ||
			strings.Contains(original, ">") {
			t.Errorf("%s: %+v", name, forward)
		}
	}
}
