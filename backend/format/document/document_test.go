package document

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/markdown"
)

const png, pngBase64 = "\x89PNG\r\n\x1a\n", "iVBORw0KGgo="

var records = markdown.NewForRecords()

// filesOf takes paths and contents in turn, like zipped and read.
func filesOf(pairs ...string) (files []File) {
	for pair := range slices.Chunk(pairs, 2) {
		files = append(files, File{pair[0], []byte(pair[1])})
	}
	return files
}

func zipped(pairs ...string) string {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	for _, file := range filesOf(pairs...) {
		entry, _ := archive.CreateHeader(&zip.FileHeader{Name: file.Path})
		_, _ = entry.Write(file.Content)
	}
	_ = archive.Close()
	return out.String()
}

// declared returns a ZIP file with a header and no content.
func declared(header zip.FileHeader) string {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	_, _ = archive.CreateRaw(&header)
	_ = archive.Close()
	return out.String()
}

func read(t *testing.T, pairs ...string) *Collection {
	t.Helper()
	collection, err := Read(t.Context(), filesOf(pairs...))
	if err != nil {
		t.Fatal(err)
	}
	return collection
}

func written(page Page) string {
	return page.Markdown(func(name string) string { return "/p/" + name }, func(name string) string { return "/f/" + name })
}

// expect compares the first page's Markdown, apart from empty lines, and its warnings.
func expect(t *testing.T, c *Collection, want string, warnings ...i18n.Text) {
	t.Helper()
	if len(c.Pages) == 0 || len(c.Skipped) > 0 {
		t.Fatalf("got %d pages and skipped %v, want %q", len(c.Pages), c.Skipped, want)
	}
	lines := slices.DeleteFunc(strings.Split(written(c.Pages[0]), "\n"), func(line string) bool { return strings.Trim(line, "> ") == "" })
	if got := strings.Join(lines, "\n"); got != want || fmt.Sprint(c.Pages[0].Warnings) != fmt.Sprint(warnings) {
		t.Errorf("got\n%s\n%v\nwant\n%s\n%v", got, c.Pages[0].Warnings, want, warnings)
	}
}

func expectOutline(t *testing.T, c *Collection, want ...string) {
	t.Helper()
	var got []string
	for _, p := range c.Pages {
		got = append(got, fmt.Sprintf("%s: %s <%s> %v files=%d restricted=%t",
			p.Path, p.Title, p.Parent, p.Labels, len(p.Files), p.Restricted))
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSkippedFilesSayWhy(t *testing.T) {
	nested := zipped("a.md", "x")
	for range ArchiveNestingMax {
		nested = zipped("in.zip", nested)
	}
	for _, c := range []struct {
		name, content string
		want          i18n.Text
	}{
		{"a.doc", compoundFileMagic, oldWord},
		{"a.docx", compoundFileMagic + strings.Join(strings.Split("EncryptedPackage", ""), "\x00"), encrypted},
		{"a.zip", declared(zip.FileHeader{Name: "a.md", Flags: 1}), encrypted},
		{"a.docx", "%PDF-1.7", isPDF},
		{"a.doc", `{\rtf1}`, otherDocument},
		{"a.docx", "PK\x03\x04cut", damaged},
		{"a.docx", zipped("word/document.xml", "<document><body><p>"), damaged},
		{"a.docx", declared(zip.FileHeader{Name: "word/document.xml", UncompressedSize64: MarkupBytesMax + 1}), documentTooLarge},
		{"a.docx", docx(strings.Repeat("<w:sdt>", NestingMax)), tooDeep},
		{"a.html", strings.Repeat("<div>", NestingMax), tooDeep},
		{"a.md", strings.Repeat(">", 100_000), tooDeep},
		{"a.md", strings.Repeat("[a](", 100_000), documentTooLarge},
		{"a.txt", strings.Repeat("a", TextBytesMax+1), documentTooLarge},
		{"a.html", strings.Repeat("<ul><li>a", ListNestingMax+1), tooDeep},
		{"a.zip", nested, archiveTooDeep},
		{"a.md", " \n", empty},
		{"a.png", png, unused},
		{"a.7z", "7z", otherArchive},
		{"a.xlsx", zipped("xl/a", ""), otherFormat},
	} {
		if got := read(t, c.name, c.content, "b.txt", "x"); len(got.Pages) != 1 || len(got.Skipped) != 1 ||
			got.Skipped[0].Reason.String() != c.want.String() {
			t.Errorf("%s: skipped %v, want %v", c.name, got.Skipped, c.want)
		}
	}
}

func TestLimitsRefuseEverything(t *testing.T) {
	for want, files := range map[string][]File{
		filesTooLarge.String():    slices.Repeat([]File{{"a.md", make([]byte, 1<<20)}}, BytesMax>>20+1),
		tooManyFiles.String():     slices.Repeat(filesOf("a.png", ""), FilesMax+1),
		tooManyPages.String():     slices.Repeat(filesOf("a.txt", "x"), PagesMax+1),
		unpackedTooLarge.String(): filesOf("a.zip", declared(zip.FileHeader{Name: "a.md", UncompressedSize64: UnpackedBytesMax + 1})),
	} {
		if _, err := Read(t.Context(), files); !fault.Is(err, fault.Invalid) || fault.SentenceOf(err) != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Read(ctx, filesOf("a.md", "x")); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v after cancelling", err)
	}
}

func TestCharacterSets(t *testing.T) {
	expect(t, read(t, "a.md", "\xff\xfe\xe4\x00\\\x00\r\x00\n\x00b\x00"), "ä\nb")
	expect(t, read(t, "a.txt", "\ufeff# ä\r\n  *b*"), "\\# ä\n&#32; \\*b\\*")
	expect(t, read(t, "a.txt", "Gr\xfc\xdfe"), "Grüße", charsetGuessed)
	expect(t, read(t, "a.htm", "<meta content='text/html; charset=windows-1251'>\xc4\xe0"), "Да")
}

func TestLinksInAWiki(t *testing.T) {
	c := read(t, "wiki.zip", zipped(
		"w/index.md", "---\ntitle: Start\ntags: [it, vpn]\n---\n# Start\n[[Set up]] [[set up|one]] [[two|Set-up]] [3](Net/Set-up.md#x) "+
			"[4](/Net) ![[Ä b.png|200]] ![p](/.attachments/%C3%84%20b.png =20x) [tools](t.zip) [gone](gone.md)",
		"w/Net.md", "", `w\Net\Set-up.md`, "x", "w/.attachments/A\u0308 b.png", png, "w/t.zip", zipped("a.md", "x"),
		"more.zip", zipped("../Plan 0123456789abcdef0123456789abcdef.md", "x"), "__MACOSX/a.md", "x", "w/~$a.docx", "x", ".git/a.txt", "x"))
	const page, picture = "(/p/w/Net/Set-up.md) ", "(/f/w/.attachments/Ä%20b.png) "
	expect(t, c, "[Set up]"+page+"[one]"+page+"[two]"+page+"[3]"+page+"[4](/p/w/Net.md) ![]"+picture+
		"![p]"+picture+"[tools](/f/w/t.zip) gone",
		otherSections, missingTarget("gone.md"))
	expectOutline(t, c, "w/index.md: Start <> [it vpn] files=2 restricted=false", "w/Net.md: Net <w/index.md> [] files=0 restricted=false",
		"w/Net/Set-up.md: Set up <w/Net.md> [] files=0 restricted=false",
		"more.zip/Plan 0123456789abcdef0123456789abcdef.md: Plan <> [] files=0 restricted=false")
}

func TestMarkdownDialects(t *testing.T) {
	for source, want := range map[string]string{
		":x: `:x:` root:x:0":                        "❌ `:x:` root:x:0",
		"> [!NOTE]\n> Wait.":                        "> **Note**\n> Wait.",
		"<title>\nssh <host> <kbd>Enter</kbd><br>a": "\\<title> ssh \\<host> `Enter`\na",
		"```sh\n[[a]] <b>\n!!! note\n```":           "```sh\n[[a]] <b>\n!!! note\n```",
		"- [x] a\n- [ ] b":                          "- [x] a\n- [ ] b",
		"a[^n]\n\n[^n]: b":                          "a[1]\n---\n1. b",
		`\\srv\a_b & C:\Temp`:                       `\\\\srv\a_b & C:\Temp`,
		"## C# {#c}":                                `## C\#`,
		"a|b\n-|-\n`x\\|y`|z<br>w":                  "| a | b |\n| --- | --- |\n| `x\\|y` | z<br>w |",
	} {
		expect(t, read(t, "a.md", source), want)
	}
	expect(t, read(t, "a.md", "a|b\n-|-\n1|ps | grep"), "| a | b |\n| --- | --- |\n| 1 | ps \\| grep |", tableSimplified)
}

func FuzzRead(f *testing.F) {
	for _, seed := range []string{
		"---\ntags: [a]\n---\n!!! note\n    [[a|b]] ![](data:,a) <b>x</b>\n\na|b\n-|-\n1|2|3",
		"{% tab title='a' %}\n  {{< highlight sh >}}b{{< /highlight >}}{% endtab %}![]({{ c }}/d){: .note }",
		"<style>.a{display:none}</style><select><option value=a>b</select><p class=a>c<ul role=tablist><li>d<li>e</ul><p role=tabpanel>",
		"##a\n|b|[[c|d]]|\n|--|\n<br>\n![](e f.png) ==g== http://h._i_:1\n```j title='k'",
		webArchive, storageBody, wordPage, wordFields,
		"<table><tr><td rowspan=2><ol><li><input type=checkbox><a href=a.md><img src=b></a><td><pre>a</pre><h2>#</h2>",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		c := read(t, "a.md", text, "b.html", text, "c.doc", text, "d.docx", docx(text), "entities.xml", spaceWith(text))
		if len(c.Pages)+len(c.Skipped) < 5 || strings.Contains(fmt.Sprint(c.Skipped), "The conversion failed") {
			t.Errorf("got %d pages and skipped %v", len(c.Pages), c.Skipped)
		}
		for _, page := range c.Pages {
			if page.Title == "" || strings.Contains(written(page), delimiter) {
				t.Errorf("%s has the title %q and the text %q", page.Path, page.Title, written(page))
			}
		}
	})
}
