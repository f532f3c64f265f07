package document

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/html"
)

var (
	// shellPrompt matches the prompts that no prose begins with.
	shellPrompt = regexp.MustCompile(`^(\$ +[a-z./]|\[?[\w.-]+@[\w.-]+[: ]\S*?\]?[$#] ?\S|(PS )?[A-Z]:\\[^>]*> ?\S|mysql> )`)
	// commandStart matches a common program with an argument, a script, or a command of PowerShell.
	commandStart = regexp.MustCompile(`^(?:[#$>] ?)?((sudo|su|apt|apt-get|dpkg|yum|dnf|rpm|zypper|snap|brew|choco|winget|pip[23]?|npm|npx|yarn|` +
		`composer|php|mvn|gradle|dotnet|java|node|python[23]?|git|docker|docker-compose|[a-z]+ctl|kubeadm|helm|terraform|ansible[a-z-]*|aws|az|` +
		`gcloud|curl|wget|ssh|ssh-keygen|scp|rsync|tar|unzip|cd|ls|cp|mv|rm|ln|mkdir|touch|cat|grep|sed|echo|export|chmod|chown|vim?|nano|` +
		`useradd|usermod|adduser|passwd|mount|umount|ufw|iptables|firewall-cmd|netstat|netsh|ipconfig|ifconfig|nslookup|ping|ps|openssl|` +
		`mysql|mysqldump|psql|crontab|chkconfig|bash|sh) +[^\s:=]|service \S+ (re)?(start|stop|status|load)$|make( install|$| &&)|\./\w|` +
		`(Get|Set|New|Add|Remove|Install|Import|Enable|Disable|Start|Stop|Restart|Invoke|Connect|Test)-[A-Z]\w+( +[-$"'|]|$))`)
	// explanation matches the words that tell a sentence about a command from the command.
	explanation = regexp.MustCompile(`(?i) (the|is|are|will|this|or|oder|und|ist|der|para|que|pour|est|les)( |$)|[:,?]$|\pL\.$| : ?\pL|: \pL+ \pL+ `)
	leadingTabs = regexp.MustCompile(`^\t*`)
	quotedText  = regexp.MustCompile(`"[^"]*"|'[^']*'|“[^”]*”|<[^<>]*>|\[[^\]]*\]|\s#.*`)
)

// isCommand reports whether a line is a command and nothing else.
func isCommand(text string) bool {
	if shellPrompt.MatchString(text) {
		return true
	}
	if !commandStart.MatchString(text) {
		return false
	}
	bare := quotedText.ReplaceAllString(text, "''")
	return !explanation.MatchString(bare) && !hasForeignLetter(bare)
}

// hasForeignLetter reports whether a text has a letter outside ASCII, as prose in most languages does and code rarely does.
func hasForeignLetter(text string) bool {
	return strings.ContainsFunc(text, func(char rune) bool { return char > unicode.MaxASCII && unicode.IsLetter(char) })
}

// readTypedCommands makes code blocks of the commands that were typed in the font of the prose, with the remarks among them.
// As paragraphs they would be hard to tell from the instructions, and their addresses would become links.
func readTypedCommands(parent *html.Node) {
	var run []*html.Node
	hasCommand, continues := false, false
	end := func() {
		for len(run) > 0 && isBlank(run[len(run)-1]) {
			run = run[:len(run)-1]
		}
		if hasCommand {
			for _, p := range run { // A tab before a command only places it on the page.
				trimText(p, leadingTabs.FindString(textOf(p)))
			}
			joinAsCode(run)
		}
		run, hasCommand, continues = nil, false, false
	}
	for _, p := range slices.Collect(parent.ChildNodes()) {
		if cell := child(child(p, "tr"), "td"); isOnlyCell(cell) && cell.Parent.NextSibling == nil {
			readTypedCommands(cell)
		} else if matches(p, ".text-box") {
			readTypedCommands(p)
		}
		fits, isNamed := is(p, "p blockquote") && !hasAttribute(p, itemLabel) && find(p, "img s p") == nil, false
		for text := range strings.Lines(textOf(p)) {
			if text = oneLine(text); fits && text != "" {
				isNamed = isNamed || isCommand(text)
				fits = continues || isCommand(text) || strings.HasPrefix(text, "#") && !lookOf(p, 0, format{}).bold
				continues = strings.HasSuffix(text, ` \`)
			}
		}
		if !fits {
			end()
		} else if run != nil || !isBlank(p) {
			run, hasCommand = append(run, p), hasCommand || isNamed
		}
	}
	end()
}
