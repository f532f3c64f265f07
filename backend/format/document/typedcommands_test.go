package document

import (
	"strings"
	"testing"
)

func TestCommandsAreToldFromProse(t *testing.T) {
	for text, want := range map[string]bool{
		"sudo apt update": true, "$ zmcontrol stop": true, "root@mail:~# slapcat": true, "docker build -t web .": true,
		`echo "this is the end."`: true, "Get-Service -Name spooler": true, "./install.sh": true, "service sshd restart": true,
		"git is a tool for versions": false, "sudo cp a b : copies files": false, "export settings first.": false, "docker": false,
		"ping 服务器": false, "$ 20 a month": false, "service desk": false, "ann@example.org: #1": false,
	} {
		if isCommand(text) != want {
			t.Errorf("%q: want %v", text, want)
		}
	}
}

func TestTypedCommandsAndSettingsBecomeCode(t *testing.T) {
	lines := func(texts ...string) (body string) {
		for _, text := range texts {
			body += paragraph("", text)
		}
		return body
	}
	expect(t, read(t, "a.docx", docx(lines("Run", "# Build", "\tdocker build \\", "--pull .", "", "Done", "# of users"))),
		"Run\n```\n# Build\ndocker build \\\n--pull .\n```\nDone\n\\# of users")
	settings := []string{"[main]", "enabled=1", "gpgcheck=0"}
	expect(t, read(t, "a.docx", docx(lines("Add")+lines(settings...))), "Add\n```\n"+strings.Join(settings, "\n")+"\n```")
	expect(t, read(t, "a.docx", docx(item(1, 0, "Fetch")+lines("git pull")+item(1, 0, "Build")+lines("make install", "Done"))),
		"1. Fetch\n   ```\n   git pull\n   ```\n2. Build\n   ```\n   make install\n   ```\nDone")
}
