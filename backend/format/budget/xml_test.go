package budget

import (
	"encoding/xml"
	"slices"
	"strings"
	"testing"
)

// FuzzScanXML checks that no element can hide from the scan.
func FuzzScanXML(f *testing.F) {
	for _, seed := range []string{
		`<?xml version="1.0"?><x:a r='1>' y:r = "2"><b/><!-- <c> --><![CDATA[<d>]]><e r="/"></e ></x:a>`,
		`<!DOCTYPE a [<!ENTITY b "<c>"><!-- > -->]><a><?b <c> ?></a>`, `<!>'><a/>`, `<!--><a>--><b/>`,
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var got, want []string
		if strings.Contains(text, "encoding") || ScanXML([]byte(text), func(tag *Tag) {
			if !tag.IsEnd {
				got = append(got, string(tag.Name))
				tag.Attribute("r")
			}
		}) != nil {
			return
		}
		decoder := xml.NewDecoder(strings.NewReader(text))
		for token, err := decoder.Token(); err == nil; token, err = decoder.Token() {
			if start, is := token.(xml.StartElement); is {
				want = append(want, string(localName([]byte(start.Name.Local))))
			}
		}
		if len(got) < len(want) || !slices.Equal(got[:len(want)], want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
