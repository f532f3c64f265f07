package document

import (
	"strings"
	"testing"
)

func TestTypedLinesStayApart(t *testing.T) {
	for _, source := range []string{
		"**Owner:** Ann\n**Last review:** May",
		"Right click on the folder\nGo to Properties\nClick on Sharing",
		"Accept the fingerprint, and enter the password of the git user\nClone the repository on another host",
		"router ospf 10\nnetwork 10.0.0.0 0.0.0.3 area 0\nexit",
		"Now it is time to install OpenVPN and the tools that issue its certificates.\n`yum install openvpn easy-rsa`",
		"Now it is time to install OpenVPN and the tools that issue its certificates.\nyum install openvpn easy-rsa",
		"Uncomment line 247 of the file that the installer has created for you\nconfig.scoped_views = true",
		"✅ The web parts were updated to use the shared components\n✅ The build is ready",
		"**Active Directory**\nThe directory service of Windows networks",
	} {
		expect(t, read(t, "a.md", source), source)
	}
	expect(t, read(t, "a.md", "1. Check\na. one\nb. two"), "1. Check\n   a. one\n   b. two")
	expect(t, read(t, "a.md", "> [!NOTE]\n> Save\n> Close"), "> **Note**\n> Save\n> Close")
}

func TestWrappedProseIsJoined(t *testing.T) {
	for _, source := range []string{
		"This policy applies to all people who are involved in the Information\nTechnology of the cooperative, and its\nsuppliers.",
		"Ask the\nService Desk",
		"A short sentence\ngoes on.",
		"The first sentence has a line of its own, as some authors prefer.\nSo has the second.",
		"[Remote\nAccess](https://example.org)",
	} {
		expect(t, read(t, "a.md", source), strings.ReplaceAll(source, "\n", " "))
	}
	expect(t, read(t, "a.md", "See <a href=\"https://example.org\">Remote\nAccess</a>"), "See [Remote Access](https://example.org)")
}
