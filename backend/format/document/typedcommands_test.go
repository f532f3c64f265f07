package document

import (
	"html"
	"strings"
	"testing"
)

func TestCommandsAreToldFromProse(t *testing.T) {
	for text, want := range map[string]bool{
		"sudo apt update": true, "$ zmcontrol stop": true, "root@mail:~# slapcat": true, "docker build -t web .": true,
		`echo "this is the end."`: true, "Get-Service -Name spooler": true, "./install.sh": true, "service sshd restart": true,
		"git is a tool for versions": false, "sudo cp a b : copies files": false, "export settings first.": false, "docker": false,
		"ping 服务器": false, "$ 20 a month": false, "service desk": false, "ann@example.org: #1": false,
		"df -h": true, "use -f to force it": false, "the -f option": false,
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

func paragraphs(text string) (body string) {
	for line := range strings.SplitSeq(text, "\n") {
		body += paragraph("", html.EscapeString(line))
	}
	return body
}

func TestTypedBlocksBecomeCode(t *testing.T) {
	for _, code := range []string{
		"\"Storage\": {\n\"Name\": \"a\"\n}", `{"a": [1]}`, "<VirtualHost *:80>\nServerName a\nRequire all granted\n</VirtualHost>",
		"<?xml version=\"1.0\"?>\n<a>\n\t<a>Ask the desk for a new one.</a>\n</a>", "SELECT name\nFROM users;\nflush privileges;",
		"zcat /tmp/a.gz | less\nsudo reboot", "kops create cluster \\\n--cloud=aws\nkops update cluster a.org --yes",
		"dn:dc=a,dc=org\nobjectclass:top\ndc:a", "cd /srv\n/usr/share/tools/migrate.pl a.in a.ldif",
		"sudo apt-get install\nwget build-essential apache2\n--yes",
	} {
		expect(t, read(t, "a.docx", docx(paragraphs("Enter\n"+code+"\nDone"))), "Enter\n```\n"+code+"\n```\nDone")
	}
	for _, prose := range []string{
		"CREATE A USER\nOpen Settings;", "Type {\nThen ask the desk for a new one.\n}", "see /etc/hosts",
		"建立一个自定义组，GID=1500\n把这个组改名，GID=2000\n再建立另一个组，GID=2500",
	} {
		expect(t, read(t, "a.docx", docx(paragraphs(prose))), prose)
	}
}

func TestALikelyCommandJoinsTheCodeBesideIt(t *testing.T) {
	const code = `<w:p><w:r><w:rPr><w:rFonts w:ascii="Consolas"/></w:rPr><w:t>quit</w:t></w:r></w:p>`
	expect(t, read(t, "a.docx", docx(paragraphs("kops create \\")+code)), "```\nkops create \\\nquit\n```")
	command := paragraphs("zcat /tmp/a.gz")
	expect(t, read(t, "a.docx", docx(code+command+paragraphs("Or")+command+code+paragraphs("Not")+command)),
		"```\nquit\nzcat /tmp/a.gz\n```\nOr\n```\nzcat /tmp/a.gz\nquit\n```\nNot\nzcat /tmp/a.gz")
}

func TestTheOutputBelowAPromptStaysInItsBlock(t *testing.T) {
	const session = "[root@web ~]# cat /etc/a.conf\nconn site\nauthby=secret //note\n]#modprobe gre"
	expect(t, read(t, "a.docx", docx(paragraphs("Look\n"+session+"\nThen restart it\nand wait"))),
		"Look\n```\n"+session+"\n```\nThen restart it\nand wait")
	expect(t, read(t, "a.html", `<pre><a href="mailto:root@web">root@web</a>:~# ls</pre>`), "```\nroot@web:~# ls\n```")
}

func TestCommandsOnLinesOfTheirOwnAreNotJoined(t *testing.T) {
	expect(t, read(t, "a.html", "<p>Run</p><ul>apt <b>update</b></ul><ul>apt upgrade</ul>"), "Run\napt **update**\napt upgrade")
	for _, prompt := range []string{"R1(config-if)# no shutdown", "Switch>enable", "MariaDB [(none)]> show databases;"} {
		if !isCommand(prompt) {
			t.Errorf("%q is no command", prompt)
		}
	}
}

func TestShortYAMLKeepsItsNesting(t *testing.T) {
	for _, code := range []string{
		"selector:\n  app: shop", "data:\n  DB_HOST: db\n  DB_PORT: 3306",
		"class: efs\nmodes:\n- ReadWriteMany", "secrets:\n- name: registry",
	} {
		expect(t, read(t, "a.docx", docx(paragraphs("Use this.\n"+code+"\nDone."))), "Use this.\n```\n"+code+"\n```\nDone.")
	}
	expect(t, read(t, "a.docx", docx(paragraphs("steps:\n- open the lid"))), "steps:\n- open the lid")
}

func TestClosingTagsInIndentedCodeAreNoTemplateTags(t *testing.T) {
	expect(t, read(t, "a.md", "Add:\n\n    <Location /x>\n    </Location>"), "Add:\n```\n<Location /x>\n</Location>\n```")
}

func TestTypedItemsNestByTheirSpaces(t *testing.T) {
	expect(t, read(t, "a.docx", docx(paragraphs("- Hardware\n  - Two cores\n - Software"))), "- Hardware\n  - Two cores\n- Software")
}
