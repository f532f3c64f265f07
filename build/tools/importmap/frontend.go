package main

import (
	"path"
	"regexp"
	"strings"
)

// importSpecifier matches the module specifiers in a TypeScript file: static imports, re-exports and dynamic imports.
var importSpecifier = regexp.MustCompile(`(?:\bfrom\s*|\bimport\s*\(?\s*)["']([^"']+)["']`)

// nativeWindowAccess matches code that calls the Wails bindings directly.
var nativeWindowAccess = regexp.MustCompile(`\bwindow\s*(?:as[^)]*\))?\.\s*(?:go|runtime)\b|wailsjs`)

const (
	sourceDir   = "frontend/src/"
	featuresDir = "frontend/src/features/"
	bridgeDir   = "frontend/src/bridge/"
)

// frontendLayerRules forbid files in the folder from to import files in the folder forbidden.
var frontendLayerRules = []struct{ from, forbidden, reason string }{
	{"frontend/src/ui/", featuresDir, "shared UI components must not depend on a feature"},
	{"frontend/src/lib/", featuresDir, "library functions must not depend on a feature"},
	{"frontend/src/bridge/", featuresDir, "the bridge to Go must not depend on a feature"},
	{"frontend/src/state/", featuresDir, "shared state must not depend on a feature"},
	{featuresDir, "frontend/src/app/", "the app shell composes features, not the other way round"},
}

// checkFrontend returns the forbidden imports and direct Wails calls in one frontend source file.
func checkFrontend(file string, source []byte) (found []finding) {
	if !strings.HasPrefix(file, sourceDir) || !isScript(file) {
		return nil
	}
	for i, line := range strings.Split(string(source), "\n") {
		for _, match := range importSpecifier.FindAllStringSubmatch(line, -1) {
			if reason := forbiddenImportReason(file, resolveSpecifier(file, match[1])); reason != "" {
				found = append(found, finding{file, i + 1, "may not import " + match[1] + ": " + reason})
			}
		}
		if !strings.HasPrefix(file, bridgeDir) && nativeWindowAccess.MatchString(line) {
			found = append(found, finding{file, i + 1,
				"calls the native window directly: only src/bridge may, so that the frontend also runs in a browser"})
		}
	}
	return found
}

// resolveSpecifier returns the repository path that an import specifier refers to, or "" for an npm package.
func resolveSpecifier(file, specifier string) string {
	switch {
	case strings.HasPrefix(specifier, "."):
		return path.Join(path.Dir(file), specifier)
	case strings.HasPrefix(specifier, "@/"), strings.HasPrefix(specifier, "~/"):
		return sourceDir + specifier[2:]
	case strings.HasPrefix(specifier, "src/"):
		return "frontend/" + specifier
	}
	return ""
}

// forbiddenImportReason returns why file must not import target, or "" if it may.
func forbiddenImportReason(file, target string) string {
	if from, to := featureOf(file), featureOf(target); from != "" && to != "" && from != to {
		return "features never import features; src/app composes them"
	}
	for _, layer := range frontendLayerRules {
		if strings.HasPrefix(file, layer.from) && strings.HasPrefix(target+"/", layer.forbidden) {
			return layer.reason
		}
	}
	return ""
}

// featureOf returns the name of the feature folder that contains a path, or "". A file directly in features/ belongs to no feature.
func featureOf(file string) string {
	below, ok := strings.CutPrefix(file, featuresDir)
	if !ok {
		return ""
	}
	name, _, inFolder := strings.Cut(below, "/")
	if !inFolder && path.Ext(name) != "" {
		return ""
	}
	return name
}
