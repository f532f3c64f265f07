package web

// ConfigEffectsInput requests a preview of the draft with the unsaved text of one file.
type ConfigEffectsInput struct {
	Body struct {
		Path string `json:"path,omitempty"`
		Text string `json:"text,omitempty"`
		All  bool   `json:"all,omitempty" doc:"examine every record, however long it takes, instead of the newest 5,000"`
	}
}
