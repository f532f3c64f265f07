package markdown_test

import (
	"strings"
	"testing"

	"holdfast/backend/format/markdown"
)

func TestRendersWhatPeopleWrite(t *testing.T) {
	got := markdown.New().HTML("# Steps\n\n1. Close **it**\n2. [x](https://example.org)\n\n| a | b |\n|---|---|\n| 1 | 2 |\n\n- [x] done\n")
	for _, want := range []string{
		"<h1", "<ol>", "<strong>it</strong>", `href="https://example.org"`, "noreferrer", "<table>", `type="checkbox"`,
	} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing in %s", want, got)
		}
	}
}

func TestTypedLineBreaksAreKept(t *testing.T) {
	const address = "Hello Ana,\nthe printer works.\n\n- tray 1\n- tray 2\n"
	if got := markdown.NewForRecords().HTML(address); !strings.Contains(got, "<p>Hello Ana,<br>\nthe printer works.</p>") ||
		strings.Count(got, "<br") != 1 {
		t.Errorf("the lines of a reply became %s", got)
	}
	if got := markdown.New().HTML(address); strings.Contains(got, "<br") {
		t.Errorf("the lines of a file became %s", got)
	}
}

func TestNothingRunsAndNothingIsFetched(t *testing.T) {
	for name, text := range map[string]string{
		"script":       "<script>alert(1)</script>",
		"handler":      `<b onclick="alert(1)">x</b>`,
		"link":         "[x](javascript:alert(1))",
		"remote image": "![x](https://example.org/pixel.png)",
		"frame":        `<iframe src="https://example.org"></iframe>`,
		"style":        `<p style="background:url(https://example.org)">x</p>`,
		"SVG":          `<svg onload="alert(1)"></svg>`,
		"data image":   "![x](data:text/html;base64,PHNjcmlwdD4=)",
	} {
		got := markdown.New().HTML(text)
		for _, bad := range []string{"script", "onclick", "javascript:", "onload", "iframe", "svg", "style=", "src="} {
			if strings.Contains(got, bad) {
				t.Errorf("%s: %q survives in %s", name, bad, got)
			}
		}
	}
}

func TestKeyNamesAndNetworkPathsAreShownAsTyped(t *testing.T) {
	for typed, want := range map[string]string{
		"Press <Enter>.":                   "<p>Press &lt;Enter&gt;.</p>\n",
		"<script>alert(1)</script>":        "<p>&lt;script&gt;alert(1)&lt;/script&gt;</p>\n",
		`Open \\files\hr`:                  `<p>Open \\files\hr</p>` + "\n",
		markdown.Escape(`\\files\hr\_old`): `<p>\\files\hr\_old</p>` + "\n",
	} {
		if got := markdown.NewForRecords().HTML(typed); got != want {
			t.Errorf("%s became %q, want %q", typed, got, want)
		}
	}
}
