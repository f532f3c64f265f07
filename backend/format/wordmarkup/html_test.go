package wordmarkup

import (
	"strings"
	"testing"

	"golang.org/x/net/html"
)

func TestSymbolFontsBecomeUnicode(t *testing.T) {
	for page, want := range map[string]string{
		`<span style="color:red; font-family: Wingdings">J<b>à</b>&nbsp;è</span>J`:                              "☺→\u00a0→J",
		`<font face="Symbol, serif">m<font face=Arial>m</font>&#xf0b7;</font>`:                                  "μm•",
		`<span style='font-family:"Wingdings 2"'>P</span><font face=Webdings>a`:                                 "✓✓",
		`<font face=Wingdings>&#376;`:                                                                           "•",
		`<span style="mso-bidi-font-family:Symbol">a</span><span style="font-family:Segoe UI Symbol">a&#xf0fc;`: "aa\uf0fc",
	} {
		root, _ := html.Parse(strings.NewReader(page))
		if isComplete := Normalise(root); !isComplete || textOf(root) != want {
			t.Errorf("%s gives %q, want %q", page, textOf(root), want)
		}
	}
	if text, isComplete := Symbols("Own Signs", "a\uf041"); isComplete || text != "a\ufffd" {
		t.Errorf("an unknown symbol gives %q", text)
	}
}

func FuzzNormalise(f *testing.F) {
	f.Add(`<p style="mso-list:l0 level2"><span style="mso-list:Ignore">1.</span>a<p class=MsoList>b<p class=MsoList>o&nbsp;&nbsp;c`)
	f.Add(`<ul><li><font face=Symbol>a</font><p style="mso-list:l1 level1;margin-left:1in">b</li><ol><li>c</ol></ul>`)
	f.Fuzz(func(t *testing.T, page string) {
		root, err := html.Parse(strings.NewReader(page + "<p>"))
		if err != nil {
			return
		}
		before := textOf(root)
		if Normalise(root); !strings.Contains(strings.ToLower(page), "mso") && len([]rune(textOf(root))) != len([]rune(before)) {
			t.Errorf("%q becomes %q", before, textOf(root))
		}
	})
}
