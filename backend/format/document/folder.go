package document

import (
	"cmp"
	"fmt"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// indexNames are the names of the page that stands for its folder.
const indexNames = "index readme _index"

var (
	systemFile = regexp.MustCompile(`(?i)(^|/)((__MACOSX|\.git|\.svn|\.trash(-\d+)?|node_modules)/|` +
		`((~\$|\._|\.~lock\.|\.git)[^/]*|\.DS_Store|Thumbs\.db|desktop\.ini|\.order|_category_\.json)$)`)
	attachmentFolder = regexp.MustCompile(`(^|/)(\.attachments|attachments/\d+)/`)
	// companionFolder matches the folder that Word or a browser saves beside a page, such as Guide_files or Guide-Dateien.
	companionFolder = regexp.MustCompile(`^(.*)[-_.](?:files|dateien|fichiers|archivos|bestanden|file|pliki|arquivos|filer|fld)/`)
	embeddedPicture = regexp.MustCompile(`!\[\[[^\]\n]+\.(png|jpe?g)[|\]]`) // Only Obsidian writes this.
	decoration      = regexp.MustCompile(`(^|/)(images/icons/|attachments/thumbnails/\d+/|(styles/site\.css|exportDescriptor\.properties)$)`)
)

// folder is a set of files that can link to each other. Paths are compared regardless of case, as on Windows.
type folder struct {
	files      []File
	drafts     []*draft
	targets    map[string]target   // by folded path; a page also without its extension
	named      map[string][]target // by wikiName
	indexes    map[string][]target // the pages that stand for folders, by the folder's wikiName
	folders    map[string]bool     // by folded path
	used       map[string]bool     // the paths of the files that became a page or belong to one
	permalinks map[string]target   // by siteName
	origins    map[string][]target // by originKey
	positions  map[string]int      // of Confluence pages among their siblings, by path
	spaceKeys  map[string]string   // of Confluence pages, by path
	bitmaps    *bitmaps
	isVault    bool // it has the settings of Obsidian
	hardWraps  bool // the end of a line is a line break, as in Obsidian
}

// target is what a link leads to: a page, or else a file. It has no Path if nothing was found.
type target struct {
	File
	page    *draft
	isGuess bool   // the address could also mean something else
	pointer string // the name of the Git LFS pointer that was found in place of the file
}

func fold(name string) string { return strings.ToLower(norm.NFC.String(name)) }

var hyphens = strings.NewReplacer("-", " ", "\u2010", " ")

func wikiName(name string) string { return hyphens.Replace(fold(oneLine(unescape(name)))) }

func siteName(address string) string {
	return strings.TrimSuffix(fold(path.Clean("/"+address)), ".html")
}

func unescape(address string) string {
	if plain, err := url.PathUnescape(address); err == nil && utf8.ValidString(plain) {
		return plain
	}
	return address
}

// within returns the clean path of a file below the prefix, whatever its name contains.
func within(prefix, name string) string {
	name = norm.NFC.String(printable(strings.ReplaceAll(name, `\`, "/")))
	return path.Join(prefix, cmp.Or(path.Clean("/" + name)[1:], "_"))
}

// newFolder sorts the files, leaves out those of operating systems and editors, and numbers those that have the same path.
func newFolder(files []File, prefix string) *folder {
	f := &folder{targets: map[string]target{}, named: map[string][]target{}, folders: map[string]bool{}, used: map[string]bool{}}
	f.permalinks, f.origins, f.indexes = map[string]target{}, map[string][]target{}, map[string][]target{}
	f.positions, f.spaceKeys = map[string]int{}, map[string]string{}
	copies := map[string]int{}
	for _, file := range files {
		name := within(prefix, file.Path)
		if strings.Contains("/"+name, "/.obsidian/") {
			f.isVault = true
		} else if !systemFile.MatchString(name) {
			for file.Path = name; f.targets[fold(file.Path)].Path != ""; copies[name]++ {
				file.Path = fmt.Sprintf("%s (%d)%s", stem(name), copies[name]+2, path.Ext(name))
			}
			f.files, f.targets[fold(file.Path)], f.folders[fold(path.Dir(name))] = append(f.files, file), target{File: file}, true
		}
	}
	slices.SortFunc(f.files, func(a, b File) int { return strings.Compare(a.Path, b.Path) })
	for _, file := range f.files {
		f.hardWraps = f.hardWraps || f.isVault || extension(file.Path) == ".md" && embeddedPicture.Match(file.Content)
		f.addNames(target{File: file}, path.Base(file.Path))
	}
	return f
}

func (f *folder) addNames(t target, names ...string) {
	for _, name := range names {
		f.named[wikiName(name)] = append(f.named[wikiName(name)], t)
	}
}

func (f *folder) addPage(d *draft) {
	t := target{File: File{Path: d.Path}, page: d}
	d.isBelowRoot = d.linksToRoot()
	f.drafts, f.targets[fold(d.Path)] = append(f.drafts, d), t
	if short := fold(stem(d.Path)); f.targets[short].Path == "" {
		f.targets[short] = t
	}
	if name := wikiName(path.Base(path.Dir(d.Path))); among(fold(stem(path.Base(d.Path))), indexNames) {
		f.indexes[name] = append(f.indexes[name], t)
	}
	if d.origin != nil {
		key := originKey(d.origin.String())
		f.origins[key] = append(f.origins[key], t)
	}
	if d.permalink != "" {
		f.permalinks[siteName(d.permalink)] = t
	}
	f.addNames(t, append(d.aliases, stem(path.Base(d.Path)), d.Title)...)
}

// removePage takes back addPage for a page without aliases, so that links to it become text.
func (f *folder) removePage(d *draft) {
	f.drafts = slices.DeleteFunc(f.drafts, func(other *draft) bool { return other == d })
	for _, name := range []string{fold(d.Path), fold(stem(d.Path))} {
		if f.targets[name].page == d {
			delete(f.targets, name)
		}
	}
	for _, name := range []string{path.Base(d.Path), stem(path.Base(d.Path)), d.Title} {
		f.named[wikiName(name)] = slices.DeleteFunc(f.named[wikiName(name)], func(t target) bool { return t.Path == d.Path })
	}
}

// sphinxExtra matches the copies of the sources and the pages for searching that Sphinx adds to a site.
var sphinxExtra = regexp.MustCompile(`^(|.*?/)(_sources/.*|(genindex|search|py-modindex)\.html)$`)

// isDecoration reports whether a file only serves the look or the navigation of the source, so that nobody misses it.
func (f *folder) isDecoration(name string) bool {
	if site := sphinxExtra.FindStringSubmatch(fold(name)); site != nil {
		source, isSource := strings.CutPrefix(site[2], "_sources/")
		page, _, _ := strings.Cut(source, ".")
		if f.targets[site[1]+"searchindex.js"].Path != "" || isSource && f.targets[site[1]+page+".html"].Path != "" {
			return true
		}
	}
	found := companionFolder.FindStringSubmatch(fold(name))
	return decoration.MatchString(name) || found != nil && f.targets[found[1]+".htm"].Path+f.targets[found[1]+".html"].Path != "" &&
		!among(extension(name), ".docx .doc .md .txt .pdf .zip")
}

// isResource reports whether a file belongs to a page, and is not one itself even if it is a document.
func (f *folder) isResource(name string) bool {
	return attachmentFolder.MatchString(name) || f.isDecoration(name)
}

// at returns the file or page with a path, or the page that stands for the folder with that path.
func (f *folder) at(name string) target {
	name = fold(name)
	candidates := []string{name}
	if among(path.Ext(name), ".html .htm .md .doc") { // Site generators and conversions change the extension.
		candidates = append(candidates, stem(name))
	}
	for index := range strings.FieldsSeq(indexNames) {
		candidates = append(candidates, path.Join(name, index))
	}
	for _, candidate := range candidates {
		if found := f.targets[candidate]; found.Path != "" {
			return found
		}
	}
	return target{}
}

// locate follows a relative address from a page. One that begins with a slash starts at the root of its wiki, which can be any folder
// above the page. MkDocs serves each page as a folder, so an address can also be relative to that, unless it names a
// source file. Docsify starts at the root without a slash.
func (f *folder) locate(from *draft, address string) target {
	address = strings.ReplaceAll(address, `\`, "/")
	name := address[:strings.IndexAny(address+"#", "?#")]
	bases := []string{path.Dir(from.Path), stem(from.Path)}
	isOwnFolder := name == "." || name == "./" // From the second base, it would lead to the page itself.
	if isOwnFolder || strings.HasPrefix(name, "../") && (extension(name) == ".md" || among(extension(from.Path), ".html .htm")) {
		bases = bases[:1]
	}
	namesFolder := extension(from.Path) == ".md" && strings.Contains(name, "/") && name[0] != '.'
	if strings.HasPrefix(name, "/") || f.isVault || namesFolder {
		for base := bases[0]; base != "."; base = path.Dir(base) {
			bases = append(bases, path.Dir(base))
		}
		if strings.HasPrefix(name, "/") {
			bases = slices.Delete(bases, 1, 2)
			slices.Reverse(bases)
		}
	}
	for _, base := range bases {
		for _, spelling := range []string{unescape(name), name, unescape(address)} {
			if found := f.at(path.Join(base, spelling)); spelling != "" && found.Path != "" {
				return f.judgeRoot(found, name)
			}
		}
	}
	if found := f.permalinks[siteName(unescape(name))]; name != "" && found.Path != "" {
		return found
	}
	if extension(from.Path) == ".md" && !strings.Contains(name, "/") && (f.isVault || path.Ext(name) == "") { // Some wikis ignore folders.
		return f.byName(from, name)
	}
	return f.onSite(from, unescape(name))
}

// siteRoot matches what stands for the root of a site: a variable, an alias, or the way up to it.
var siteRoot = regexp.MustCompile(`^(.*\}\}/?|@site/|~/|(\.\./)+|/)`)

// onSite follows an address of a published site. That can begin with folders that the files lack, such as the project's name, and omit
// some that they have, such as "static". The longest end of the address decides. If several files have it, none is chosen.
func (f *folder) onSite(from *draft, address string) target {
	const prefixMax = 3
	root := siteRoot.FindString(address)
	parts := strings.Split(fold(path.Clean(address[len(root):])), "/")
	isRooted := root != "" && root[0] != '.'
	if from.fromConfluence || !isRooted && (!from.isSitePage || len(parts) < 2) {
		return target{}
	}
	last := parts[len(parts)-1]
	candidates := slices.Concat(f.named[wikiName(last)], f.named[wikiName(strings.TrimSuffix(last, ".html"))], f.indexes[wikiName(last)])
	for skipped := 0; skipped < len(parts) && skipped <= prefixMax && (isRooted || skipped == 0); skipped++ {
		end, found := "/"+path.Join(parts[skipped:]...), target{}
		for _, candidate := range candidates {
			whole := "/" + fold(candidate.Path)
			above, fits := strings.CutSuffix(whole, end)
			if !fits && candidate.page != nil {
				above, fits = strings.CutSuffix(stem(whole), strings.TrimSuffix(end, ".html"))
			}
			if !fits && candidate.page != nil && f.at(path.Dir(candidate.Path)).page == candidate.page {
				above, fits = strings.CutSuffix(path.Dir(whole), end)
			}
			isRoot := strings.HasPrefix("/"+fold(from.Path), above+"/") || among(path.Base(above), "static public")
			if !fits || skipped > 0 && !isRoot || skipped > 1 && end == "/"+last || !isRooted && !isRoot {
				continue
			}
			if found.Path != "" && found.Path != candidate.Path {
				return target{}
			}
			found = f.at(candidate.Path)
			found.isGuess = end == "/"+last && (skipped > 0 || !isRoot) // Only the name agrees.
		}
		if found.Path != "" {
			return found
		}
	}
	return target{}
}

// byName follows a wiki link, which names a page or file in any folder. It prefers the page's own folder, and a file's name to a title.
func (f *folder) byName(from *draft, name string) (found target) {
	if !from.fromConfluence {
		name, _, _ = strings.Cut(strings.TrimSpace(name), "#")
		if found = f.locate(from, "./"+name); name != "" && found.Path != "" {
			return found
		}
	}
	var fitting []target
	for _, candidate := range f.named[wikiName(path.Base(name))] {
		whole, end := wikiName("/"+candidate.Path), wikiName(path.Clean("/"+name))
		if strings.HasSuffix(whole, end) || strings.HasSuffix(stem(whole), end) {
			fitting = append(fitting, f.at(candidate.Path))
		}
	}
	if fitting == nil {
		fitting = f.named[wikiName(name)]
	}
	if len(fitting) == 0 {
		return target{}
	}
	found = fitting[0]
	found.isGuess = slices.ContainsFunc(fitting, func(other target) bool { return other.Path != found.Path })
	return found
}

// parentOf returns the path of the page that the source puts above a page, or of the nearest that stands for one of its folders.
func (f *folder) parentOf(d *draft) string {
	if d.fromConfluence {
		return f.locate(d, d.parentAddress).Path
	}
	if d.menuParent != nil && d.menuParent != d {
		return d.menuParent.Path
	}
	for _, address := range slices.Backward(d.breadcrumbs) {
		if found := cmp.Or(f.savedAs(d.onWeb(address)).page, f.locate(d, address).page); found != nil && found != d {
			return found.Path
		}
	}
	for name := d.Path; name != "."; {
		name = path.Dir(name)
		if found := f.at(name); found.page != nil && found.page != d {
			return found.Path
		}
	}
	return ""
}
