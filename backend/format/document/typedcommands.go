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
	shellPrompt = regexp.MustCompile(`^(\$ +[a-z./]|\[?[\w.-]+@[\w.-]+[: ]\S*?\]?[$#] ?\S|~?\][$#] ?[a-z]|(PS )?[A-Z]:[\\/][^>]*> ?\S|` +
		`(mysql|SQL|MariaDB \[.*\])> |\w+=# |[\w-]+\(config[\w-]*\)# ?\S|(Router|Switch|(R|S|SW)\d{1,2})[#>] ?[a-z])`)
	// commandStart matches a common program with an argument, a script, or a command of PowerShell.
	commandStart = regexp.MustCompile(`^(?:[#$>] ?)?((sudo|su|apt|apt-get|dpkg|yum|dnf|rpm|zypper|snap|brew|choco|winget|pip[23]?|npm|npx|yarn|` +
		`composer|php|mvn|gradle|dotnet|java|node|python[23]?|git|docker|docker-compose|[a-z]+ctl|kubeadm|helm|terraform|ansible[a-z-]*|aws|az|` +
		`gcloud|curl|wget|ssh|ssh-keygen|scp|rsync|tar|unzip|cd|ls|cp|mv|rm|ln|mkdir|touch|cat|grep|sed|echo|export|chmod|chown|vim?|nano|` +
		`useradd|usermod|adduser|passwd|mount|umount|ufw|iptables|firewall-cmd|netstat|netsh|ipconfig|ifconfig|nslookup|ping|ps|openssl|` +
		`mysql|mysqldump|psql|crontab|chkconfig|bash|sh) +[^\s:=]|service \S+ (re)?(start|stop|status|load)$|make( install|$| &&)|\./\w|` +
		`[a-z][\w.+-]+(( \S+){0,4} -| )-[a-zA-Z]|[a-z].* \\$|` +
		`(Get|Set|New|Add|Remove|Install|Import|Enable|Disable|Start|Stop|Restart|Invoke|Connect|Test)-[A-Z]\w+( +[-$"'|]|$))`)
	// otherCommand matches any program with an option, a path or a pipe.
	otherCommand = regexp.MustCompile(`^[a-z][\w.+-]+( \S+){0,4} (--?[a-zA-Z]|[~.]*/[\w.]|[|>] )|^/[\w./-]+(\.(sh|pl|py)|bin/[\w-]+) \S`)
	// moreArguments matches options, or names of which one is no ordinary word, on the line below their command.
	moreArguments = regexp.MustCompile(`^--?[a-z]|^([a-z][\w.+-]* )*[a-z]+[\d-][\w.+-]*( [a-z][\w.+-]*)*$`)
	// explanation matches the words that tell a sentence about a command from the command.
	explanation = regexp.MustCompile(`(?i) (the|is|are|will|this|or|oder|und|ist|der|para|que|pour|est|les)( |$)|` +
		`^(the|use|where|with|and|add|option|then|see) |[:,?]$|\pL\.$| : ?\pL|: \pL+ \pL+ `)
	// outputStart matches the start of a line that a program has printed or a file holds, unlike that of a sentence, an item or a step.
	outputStart = regexp.MustCompile(`^([a-z]\w|[/.;]|\[[a-z]|[A-Z_]{2,}=|\d+\.\d+\.\d+\.\d)`)
	leadingTabs = regexp.MustCompile(`^\t*`)
	quotedText  = regexp.MustCompile(`"[^"]*"|'[^']*'|“[^”]*”|<[^<>]*>|\[[^\]]*\]|\s#.*`)
)

// isCommand reports whether a line is a command and nothing else.
func isCommand(text string) bool {
	return shellPrompt.MatchString(text) || commandStart.MatchString(text) && explainsNothing(text)
}

func explainsNothing(text string) bool {
	bare := quotedText.ReplaceAllString(text, "''")
	return !explanation.MatchString(bare) && !hasForeignLetter(bare)
}

// isOutput reports whether a line below a prompt still belongs to the session.
func isOutput(text string) bool {
	bare := codeRemark.ReplaceAllString(text, "")
	return outputStart.MatchString(text) && !webAddress.MatchString(text) && !sentence.MatchString(bare) && explainsNothing(bare)
}

// hasForeignLetter reports whether a text has a letter outside ASCII, as prose in most languages does and code rarely does.
func hasForeignLetter(text string) bool {
	return strings.ContainsFunc(text, func(char rune) bool { return char > unicode.MaxASCII && unicode.IsLetter(char) })
}

// readTypedCommands makes code blocks of the commands, JSON, XML and SQL that were typed in the font of the prose, with the remarks among
// them. As paragraphs they would be hard to tell from the instructions, and their addresses would become links.
func readTypedCommands(parent *html.Node) {
	nodes := slices.Collect(parent.ChildNodes())
	var run []*html.Node
	isCertain, isLikely, continues, isSession := false, false, false, false
	end := func(next *html.Node) {
		if isCertain && continues && is(next, "pre") {
			run = append(run, next)
		} else if !isCertain && isLikely { // A code block beside it settles the doubt.
			above := run[0].PrevSibling
			for is(above, "p") && isBlank(above) {
				above = above.PrevSibling
			}
			if isCertain = is(above, "pre") || is(next, "pre"); is(above, "pre") {
				run = slices.Insert(run, 0, above)
			} else if isCertain {
				run = append(run, next)
			}
		}
		for len(run) > 0 && isBlank(run[len(run)-1]) {
			run = run[:len(run)-1]
		}
		if isCertain {
			joinAsCode(withoutMargin(run))
		}
		run, isCertain, isLikely, continues, isSession = nil, false, false, false, false
	}
	for at := 0; at < len(nodes); at++ {
		p := nodes[at]
		if cell := child(child(p, "tr"), "td"); isOnlyCell(cell) && cell.Parent.NextSibling == nil {
			readTypedCommands(cell)
		} else if matches(p, ".text-box") {
			readTypedCommands(p)
		}
		if length := typedBlockLength(nodes[at:]); length > 1 || length == 1 && is(p, "p") {
			if !statementStart.MatchString(oneLine(textOf(p))) && len(run) > 0 && isCommand(oneLine(textOf(run[0]))) {
				end(nil) // It is the content of a file, and no part of the commands.
			}
			run, isCertain, at = append(run, nodes[at:at+length]...), true, at+length-1
			continue
		}
		fits, isNamed, isOther := is(p, "p blockquote") && !hasAttribute(p, itemLabel) && find(p, "img s p") == nil, false, false
		for text := range strings.Lines(textOf(p)) {
			if text = oneLine(text); fits && text != "" {
				mayBeCommand := otherCommand.MatchString(text) && explainsNothing(text)
				isNamed, isOther = isNamed || isCommand(text), isOther || mayBeCommand
				fits = continues || mayBeCommand || isCommand(text) ||
					isCertain && moreArguments.MatchString(text) && explainsNothing(text) ||
					(strings.HasPrefix(text, "#") || isSession && isOutput(text)) && !lookOf(p, 0, format{}).bold
				continues, isSession = strings.HasSuffix(text, ` \`), isSession || shellPrompt.MatchString(text)
			}
		}
		if !fits {
			end(p)
		} else if run != nil || !isBlank(p) {
			run, isCertain, isLikely = append(run, p), isCertain || isNamed, isLikely || isOther
		}
	}
	end(nil)
}

// withoutMargin removes the tabs before a command, which only place it on the page. Those of other lines show their nesting.
func withoutMargin(run []*html.Node) []*html.Node {
	isCommands := isCommand(oneLine(textOf(run[0])))
	for _, p := range run {
		if text := oneLine(textOf(p)); !is(p, "pre") && (isCommands || isCommand(text) || strings.HasPrefix(text, "#")) {
			trimText(p, leadingTabs.FindString(textOf(p)))
		}
	}
	return run
}
