package document

import "testing"

func TestALogoNamesTheSite(t *testing.T) {
	const source = "<title>Group policies — AcmeWiki</title><nav><a class=nav-logo href=/>// AcmeWiki</a></nav><p>Link the policy."
	if title := read(t, "a.html", source).Pages[0].Title; title != "Group policies" {
		t.Error(title)
	}
}

func TestBoldLinesAboveTheSameLabelAreAllHeadings(t *testing.T) {
	source, want := "<p>a", "a"
	for _, heading := range []string{"Port taken", "No start /exits", "Slow queries", "No login", "Key is not allowed:"} {
		source += "<p><b>" + heading + "</b><p>Cause: unknown"
		want += "\n## " + heading + "\nCause: unknown"
	}
	expect(t, read(t, "a.html", source), want, headingsGuessed)
}

func TestANumberNeedsNoSpaceBeforeItsHeading(t *testing.T) {
	const text = "<p>Download the installer."
	expect(t, read(t, "a.html", "<p>a<p><b>1.XAMPP</b><p><b>1.1 Download</b>"+text+"<p><b>2.JDK</b><p><b>2.1 Download</b>"+text),
		"a\n## 1.XAMPP\n### 1.1 Download\nDownload the installer.\n## 2.JDK\n### 2.1 Download\nDownload the installer.", headingsGuessed)
}

func TestAThumbnailGivesWayToItsPicture(t *testing.T) {
	c := read(t, "a.html", "<p>a<img src=attachments/thumbnails/1/2>", "attachments/thumbnails/1/2", png, "attachments/1/2.png", png)
	if expect(t, c, "a![](/f/attachments/1/2.png)"); len(c.Skipped) > 0 {
		t.Error(c.Skipped)
	}
}

func TestAMarkerOnAScreenshotIsReported(t *testing.T) {
	for size, want := range map[string]bool{"180975": true, "4543203": false} {
		drawing, _ := parseXML(`<drawing><anchor behindDoc="0"><extent cx="` + size + `" cy="` + size + `"/><wrapNone/></anchor></drawing>`)
		if anchorOf(drawing).isMarker() != want {
			t.Errorf("a picture of %s units is a marker: %v", size, !want)
		}
	}
}

func TestTheNameOfASiteOrSpaceIsNoPartOfAPage(t *testing.T) {
	c := read(t, "8_99.html", "<title>Client : 8. Other</title><body class=aui-theme-default><div id=main-content><h1>Log</h1><p>a")
	if expect(t, c, "# Log\na"); c.Pages[0].Title != "8. Other" {
		t.Error(c.Pages[0].Title)
	}
	const picture = "https://example.org/a.png"
	expect(t, read(t, "a.md", "![alt text]("+picture+")"), "["+picture+"]("+picture+")", remotePicture(picture))
}
