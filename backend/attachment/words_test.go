package attachment

import (
	"archive/zip"
	"bytes"
	"errors"
	"strings"
	"testing"
	"testing/fstest"
)

func TestWordsOfFilesAsPeopleSaveThem(t *testing.T) {
	var document bytes.Buffer
	packed := zip.NewWriter(&document)
	text := `<w:p><w:r><w:t>L</w:t></w:r><w:r w:rsidR="1"><w:t>&#252;</w:t></w:r></w:p>`
	if err := errors.Join(packed.AddFS(fstest.MapFS{"document.xml": {Data: []byte(text)}}), packed.Close()); err != nil {
		t.Fatal(err)
	}
	for _, content := range []string{"Lü", "L\xfc", "\xff\xfeL\x00\xfc\x00", document.String()} {
		if words, whole := Words([]byte(content)); !whole || !strings.Contains(words, "Lü") {
			t.Errorf("%q: %q", content, words)
		}
	}
}
