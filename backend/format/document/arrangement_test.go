package document

import "testing"

func TestALogoNamesTheSite(t *testing.T) {
	const source = "<title>Group policies — AcmeWiki</title><nav><a class=nav-logo href=/>// AcmeWiki</a></nav><p>Link the policy."
	if title := read(t, "a.html", source).Pages[0].Title; title != "Group policies" {
		t.Error(title)
	}
}

func TestAThumbnailGivesWayToItsPicture(t *testing.T) {
	c := read(t, "a.html", "<p>a<img src=attachments/thumbnails/1/2>", "attachments/thumbnails/1/2", png, "attachments/1/2.png", png)
	if expect(t, c, "a![](/f/attachments/1/2.png)"); len(c.Skipped) > 0 {
		t.Error(c.Skipped)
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
