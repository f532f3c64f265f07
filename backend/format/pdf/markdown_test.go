package pdf

import (
	"testing"

	records "holdfast/backend/format/markdown"
)

func TestEscapedTextIsPrintedAsWritten(t *testing.T) {
	const written = "__init__.py prints 2*3*4\n5. <Enter> &amp; \\\\files\\team"
	m := markdownWriter{source: []byte(records.Escape(written) + " `a\\*b`"), breaks: true}
	paragraph := records.RecordDialect.Parse(m.source).FirstChild()
	if got := plainText(m.inlineRuns(paragraph, run{})); got != written+` a\*b` {
		t.Errorf("it is printed as %q", got)
	}
}
