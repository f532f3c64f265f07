package pagematch

import "testing"

const vpnText = "Install the client, and sign in to vpn.example.org with your token."

func TestOnlyEvidenceMakesAPageTheSameDocument(t *testing.T) {
	stored := New("article", "README.md", "VPN", vpnText)
	same, namesake := Match{ID: stored.ID}, Match{stored.ID, true}
	for _, c := range []struct {
		path, title, text string
		want              Match
	}{
		{"README.md", "VPN", vpnText, same},
		{"wiki/vpn.md", "VPN", vpnText, same},
		{"README.md", "VPN", vpnText + " Then wait.", same},
		{"README.md", "Remote access", vpnText, same},
		{"README.md", "VPN", "This repository builds the gateway.", namesake},
		{"README.md", "VPN in Lyon", vpnText + " Lyon", namesake},
		{"lyon/README.md", "VPN", vpnText + " Lyon", namesake},
		{"README.md", "Printers", "This repository builds the gateway.", Match{}},
		{"printers.md", "Printers", vpnText, Match{}},
	} {
		if got := Find([]Page{New("article", c.path, c.title, c.text)}, []Page{stored})[0]; got != c.want {
			t.Errorf("%+v gives %v", c, got)
		}
	}
}

func TestTheBetterMatchWinsWhateverTheOrder(t *testing.T) {
	stored := New("article", "vpn.md", "VPN", vpnText)
	got := Find([]Page{New("article", "old.md", "VPN", vpnText), New("article", "vpn.md", "VPN", vpnText+" Wait.")}, []Page{stored})
	if got[0] != (Match{}) || got[1] != (Match{ID: stored.ID}) {
		t.Error(got)
	}
}

func TestAFileThatIsConvertedDifferentlyStaysTheSameDocument(t *testing.T) {
	stored := New("article", "vpn.docx", "The VPN Guide", "## Berlin\n\n"+vpnText+"\n\n![](/files/marked)\n\n```sh\nvpn up\n```")
	for text, want := range map[string]Match{
		"**The VPN Guide**\n\n**Berlin**\n\n" + vpnText + "\n\n![](/files/plain)\n\n> 2\n\nvpn up": {ID: stored.ID},
		"**Lyon**\n\n" + vpnText + "\n\nvpn up":                                                    {stored.ID, true},
		"vpn up":                                                                                   {stored.ID, true},
	} {
		if got := Find([]Page{New("article", "vpn.docx", "VPN", text)}, []Page{stored})[0]; got != want {
			t.Errorf("%q gives %v", text, got)
		}
	}
}

func TestAStoredTitleIsFoundInAnOrdinaryLine(t *testing.T) {
	for line, want := range map[string]bool{"**VPN guide**": true, "Title: VPN guide": true, "## VPN guide": false, "A VPN guide": false} {
		if ShowsTitleOf(New("article", "a.docx", "a", line+"\n\n"+vpnText), New("article", "a.docx", "VPN guide", vpnText)) != want {
			t.Errorf("%q: want %t", line, want)
		}
	}
}
