package channels

import "testing"

func FuzzReportedError(f *testing.F) {
	for _, body := range []string{`{"errors":[{"code":3}]}`, `<r a="1"><error>x</error></r></r>`, "ERR: 1\nid=2&=", "<html><body>Failed"} {
		f.Add(body, "Disk failed")
	}
	f.Fuzz(func(t *testing.T, body, sent string) {
		if (reportedError(body, sent) == "") != (reportedError(body+"\n", sent) == "") {
			t.Errorf("a line break changes the verdict on %q", body)
		}
	})
}
