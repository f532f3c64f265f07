package site

// HiddenModules names the modules that the organisation has switched off, and what belongs to them. The API serves them all the same.
type HiddenModules struct {
	Keys  []string `json:"keys"`
	Kinds []string `json:"kinds"`
	Pages []string `json:"pages" doc:"the names of their pages in the manual, without the guide"`
}

// hiddenModules returns what the interface hides.
func hiddenModules(r *ReadContext) HiddenModules {
	hidden := HiddenModules{Keys: []string{}, Kinds: []string{}, Pages: []string{}}
	_, off := r.Config.Published().Configuration().Modules(r.Tables.Counts())
	for _, module := range off {
		hidden.Keys = append(hidden.Keys, module.Key)
		hidden.Kinds = append(hidden.Kinds, module.Kinds...)
		hidden.Pages = append(hidden.Pages, module.Pages...)
	}
	return hidden
}
