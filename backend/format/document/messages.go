package document

import (
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

func invalid(reason i18n.Text) error { return fault.New(fault.Invalid, "document.Read", reason) }

// These say why files are refused or skipped.
var (
	filesTooLarge = i18n.T("document.filesTooLarge",
		"The files are larger than {{.limit}} MB together. Import them in several parts.", "limit", BytesMax>>20)
	unpackedTooLarge = i18n.T("document.unpackedTooLarge",
		"The files are larger than {{.limit}} MB when unpacked. Import them in several parts.", "limit", UnpackedBytesMax>>20)
	tooManyFiles = i18n.T("document.tooManyFiles",
		"There are more than {{.limit}} files. Import them in several parts.", "limit", i18n.Number(FilesMax))
	tooManyPages = i18n.T("document.tooManyPages",
		"The files have more than {{.limit}} pages, or too much text. Import them in several parts.", "limit", i18n.Number(PagesMax))
	documentTooLarge = i18n.T("document.documentTooLarge",
		"The document has more than {{.limit}} MB of text, or too much formatting. Split it into several documents.",
		"limit", TextBytesMax>>20)
	tooDeep = i18n.T("document.tooDeep",
		"The document is nested more than {{.limit}} levels deep, or {{.lists}} in lists and quotes. Simplify its structure.",
		"limit", NestingMax, "lists", ListNestingMax)
	archiveTooDeep = i18n.T("document.archiveTooDeep",
		"More than {{.limit}} ZIP files are nested in each other. Extract them and import the folder.", "limit", ArchiveNestingMax)
	damaged = i18n.T("document.damaged",
		"The file is damaged, or its content does not match its extension. Save or export it again.")
	empty     = i18n.T("document.empty", "The file contains no text or pictures.")
	encrypted = i18n.T("document.encrypted",
		"The file is encrypted. Save it without a password or rights protection, and import that file.")
	isPDF = i18n.T("document.isPDF",
		"A PDF cannot be converted. Import the original document, or attach the PDF to an article.")
	oldWord       = i18n.T("document.oldWord", "The file is a Word 97–2003 document (.doc). Save it as .docx, and import that file.")
	otherDocument = i18n.T("document.otherDocument",
		"The file is in another program's format, such as RTF or OpenDocument. Save it as .docx, and import that file.")
	otherArchive = i18n.T("document.otherArchive", "This kind of archive cannot be unpacked. Extract it and import the folder.")
	otherFormat  = i18n.T("document.otherFormat",
		"The file is not a Word, HTML, Markdown or text document. Attach it to an article if you need it.")
	unused     = i18n.T("document.unused", "No imported page shows or links to the file. Attach it to an article if you need it.")
	spaceIndex = i18n.T("document.spaceIndex",
		"The file is the list of pages that Confluence adds to an export. It has no content of its own, and is not needed.")
	siteMenu     = i18n.T("document.siteMenu", "The file is the menu of a wiki. It has no content of its own, and is not needed.")
	siteTemplate = i18n.T("document.siteTemplate",
		"The file is a template, a redirect or the error page of a website. If you need it as an article, import it alone.")
	archivedPage = i18n.T("document.archivedPage",
		"The page is archived in Confluence. To import it, restore it and export the space again.")
)

// These say what a page has lost.
var (
	charsetGuessed = i18n.T("document.charsetGuessed",
		"The character set had to be guessed. If letters are wrong, save the file as UTF-8 and import it again.")
	interactive = i18n.T("document.interactive",
		"The page has tabs, choices or hidden parts. All of them are shown, one after another.")
	coloursRemoved  = i18n.T("document.coloursRemoved", "Table cells that show only a colour are empty. Add what the colours mean.")
	iconsRemoved    = i18n.T("document.iconsRemoved", "Table cells that show only an unnamed icon are empty. Add what the icons mean.")
	commentsRemoved = i18n.T("document.commentsRemoved", "Comments were left out.")
	commentsKept    = i18n.T("document.commentsKept", "The page’s comments follow its text. Remove any that its readers should not see.")

	earlierVersionsRemoved = i18n.T("document.earlierVersionsRemoved", "Earlier versions of attachments were left out.")

	contentsRemoved = i18n.T("document.contentsRemoved", "The table of contents was left out.")
	embeddedObjects = i18n.T("document.embeddedObjects",
		"Shapes, charts or embedded media are not shown. Add them as pictures if you need them.")
	formulas     = i18n.T("document.formulas", "Equations were converted to plain text. Compare them with the original.")
	markersMoved = i18n.T("document.markersMoved",
		"Arrows, frames and other shapes are not drawn on pictures. Check that the imported pictures reveal nothing confidential.")
	marginPictureRemoved = i18n.T("document.marginPictureRemoved", "A picture in the header or footer was left out.")
	hiddenText           = i18n.T("document.hiddenText", "Hidden text was left out.")
	moreWarnings         = i18n.T("document.moreWarnings", "Further warnings are not listed. Compare the page with the original.")
	navigationRemoved    = i18n.T("document.navigationRemoved", "The navigation and other text around the main content were left out.")
	oldMarkup            = i18n.T("document.oldMarkup", "The page's markup could not be converted, and was imported as plain text.")
	otherSections        = i18n.T("document.otherSections", "Links to places in other pages that have no heading lead to the section or page around them.")
	sectionLinks         = i18n.T("document.sectionLinks", "Links to places in the same page that have no heading lead to the section around them, or became text.")
	tableSimplified      = i18n.T("document.tableSimplified",
		"Merged, nested or surplus table cells were simplified. Their text was kept; a merged cell is repeated, or an arrow points to it.")
	tableUnrolled  = i18n.T("document.tableUnrolled", "A table with code blocks or too many columns was converted to paragraphs.")
	trackedChanges = i18n.T("document.trackedChanges", "Tracked changes were accepted, so deleted text was left out.")
	scriptsRemoved = i18n.T("document.scriptsRemoved",
		"Scripts were removed, and the HTML around them was read as formatting. If they are examples, put them in a code block.")
	scriptedContent = i18n.T("document.scriptedContent",
		"A script may add content to the page, which was not imported. Compare the page with the original.")
	unknownSymbols = i18n.T("document.unknownSymbols",
		"Some characters of a symbol font could not be converted. Compare the page with the original.")
)

func conversionFailed(cause string) i18n.Text {
	return i18n.T("document.conversionFailed",
		"The conversion failed ({{.cause}}). Save the document in another format, and import that file.", "cause", cause)
}

var chartAsTable = i18n.T("document.chartAsTable", "Charts became tables of their values. Add them as pictures if you need them.")

func shapeRemoved(words string) i18n.Text {
	return i18n.T("document.shapeRemoved",
		"A shape or diagram at or below “{{.text}}” is not shown. Add it as a picture if you need it.", "text", words)
}

func pictureCovered(words string) i18n.Text {
	return i18n.T("document.pictureCovered",
		"A picture at or below “{{.text}}” was left out, because a shape may hide part of it. "+
			"Save the picture together with the shape, for example as a screenshot, and insert that.", "text", words)
}

var highlightsRemoved = i18n.T("document.highlightsRemoved", "Highlighted text was kept without its colour.")

func cropFailed(words string) i18n.Text {
	return i18n.T("document.cropFailed",
		"A picture at or below “{{.text}}” was left out, because it could not be cropped as in Word. "+
			"Save its visible part, for example as a screenshot, and insert that.", "text", words)
}

func includedPage(name string) i18n.Text {
	return i18n.T("document.includedPage", "The embedded page “{{.name}}” became a link.", "name", name)
}

func hiddenPassage(start string) i18n.Text {
	return i18n.T("document.hiddenPassage", "The hidden text that begins with “{{.text}}” was left out.", "text", start)
}

func onlyAttached(name string, reason i18n.Text) i18n.Text {
	return i18n.T("document.onlyAttached", "The linked document “{{.name}}” is only attached. {{.reason}}", "name", name, "reason", reason)
}

func macroRemoved(name string) i18n.Text {
	return i18n.T("document.macroRemoved", "The output of the Confluence macro “{{.name}}” was left out.", "name", name)
}

func macroReduced(name string) i18n.Text {
	return i18n.T("document.macroReduced", "Only the text within the Confluence macro “{{.name}}” was kept.", "name", name)
}

func passageMissing(start string) i18n.Text {
	return i18n.T("document.passageMissing",
		"The passage that begins with “{{.text}}” is missing. Copy it from the original if you need it.", "text", start)
}

func foreignOrigin(address string) i18n.Text {
	return i18n.T("document.foreignOrigin",
		"The page gives {{.address}} as its address, so links to files that were not imported lead there. Check them.", "address", address)
}

func linesJoined(word string) i18n.Text {
	return i18n.T("document.linesJoined", "Some lines have run together, as in “{{.text}}”. Compare them with the original.", "text", word)
}

func marginRemoved(text string) i18n.Text {
	return i18n.T("document.marginRemoved", "The header or footer “{{.text}}” was left out.", "text", text)
}

func siteRemoved(parts string) i18n.Text {
	return i18n.T("document.siteRemoved",
		"These parts seem to belong to the website, and were left out: “{{.parts}}”. Copy any that you need from the original.", "parts", parts)
}

var drawingUnstyled = i18n.T("document.drawingUnstyled",
	"A drawing may have lost its colours, because style sheets are not read. If it is illegible, replace it with a screenshot.")

var pageEmpty = i18n.T("document.pageEmpty",
	"The page is empty apart from its title. Compare it with the original, and leave it out if you do not need it.")

var wikiMarkup = i18n.T("document.wikiMarkup",
	"The text seems to use a wiki’s own markup, which is not converted. Export the page as HTML, and import that.")

var (
	moreFilesMissing   = i18n.T("document.moreFilesMissing", "Further pictures or attachments are missing too.")
	moreTargetsGuessed = i18n.T("document.moreTargetsGuessed", "Further files were found by their names too.")
)

func onlyPointer(name string) i18n.Text {
	return i18n.T("document.onlyPointer",
		"“{{.name}}” is only a Git LFS pointer. Run “git lfs pull” in its repository, and import the files again.", "name", name)
}

func missingFile(name string) i18n.Text {
	return i18n.T("document.missingFile",
		"The picture or attachment “{{.name}}” is missing. Import the document together with its files.", "name", name)
}

func missingTarget(name string) i18n.Text {
	return i18n.T("document.missingTarget",
		"The link to “{{.name}}” became text, because its target is not among the imported files.", "name", name)
}

func pictureAttached(name string) i18n.Text {
	return i18n.T("document.pictureAttached",
		"“{{.name}}” cannot be shown in the text, and was attached instead.", "name", name)
}

func propertiesRemoved(names string) i18n.Text {
	return i18n.T("document.propertiesRemoved", "These front matter properties were left out: {{.names}}.", "names", names)
}

func remotePicture(address string) i18n.Text {
	return i18n.T("document.remotePicture",
		"Pictures on web servers, such as {{.address}}, were not downloaded. Add them yourself if you need them.", "address", address)
}

func targetGuessed(address, name string) i18n.Text {
	return i18n.T("document.targetGuessed",
		"The file “{{.name}}” was used for the address “{{.address}}”.", "name", name, "address", address)
}

func syntaxKept(text string) i18n.Text {
	return i18n.T("document.syntaxKept",
		"The Markdown in “{{.text}}” could not be converted, and is shown as text.", "text", text)
}
