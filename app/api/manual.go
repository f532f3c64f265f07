package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/format/markdown"
	"holdfast/backend/web"
	"holdfast/build/docs"
)

// ManualPage is a page of the manual.
type ManualPage struct {
	Name     string `json:"name"`
	Title    string `json:"title"`
	Guide    string `json:"guide" enum:"start,user,admin,reference"`
	Part     string `json:"part" enum:"tasks,emergencies,reference"`
	Language string `json:"language" doc:"the language of the page"`
	HTML     string `json:"html,omitempty" doc:"omitted in lists"`
}

// Manual lists pages.
type Manual struct {
	Pages []ManualPage `json:"pages"`
}

type manualInput struct {
	Language string `query:"language" default:"en" doc:"the language, such as de; pages without a translation are in English"`
	Words    string `query:"q" doc:"only pages with all these words, the best first"`
}

type manualPageInput struct {
	Language string `query:"language" default:"en" doc:"the language, such as de; pages without a translation are in English"`
	Name     string `path:"name"`
}

type manualPictureInput struct {
	Name string `path:"name"`
}

// registerManual adds the routes that serve the pages and pictures of the built-in manual.
func (s *routes) registerManual(router *web.Router) {
	web.Handle(router, http.MethodGet, "/manual", "manual", "List or search the pages of the manual", listManualPages)
	web.Handle(router, http.MethodGet, "/manual/{name}", "manual-page", "Get a page of the manual", getManualPage)
	web.HandleDownload(
		router, "/manual/pictures/{name}", "manual-picture", "Download an image from the manual", "image/png", getManualPicture,
	)
}

// listManualPages responds with the manual's pages in a language, without their text. With search words it lists only the matching
// pages, best first.
func listManualPages(_ context.Context, in *manualInput) (*web.Body[Manual], error) {
	pages := []ManualPage{}
	for _, page := range docs.Find(docs.Manual(in.Language), in.Words) {
		pages = append(pages, manualPageSummary(page))
	}
	return web.Respond(Manual{pages}, nil)
}

// getManualPage responds with one page of the manual rendered as HTML, or fails with fault.NotFound.
func getManualPage(_ context.Context, in *manualPageInput) (*web.Body[ManualPage], error) {
	page, ok := docs.Lookup(in.Language, in.Name)
	if !ok {
		return nil, manualNotFoundError()
	}
	response := manualPageSummary(page)
	response.HTML = markdown.New().HTML(page.RewriteLinks("/manual/", web.Base+"/manual/pictures/"))
	return web.Respond(response, nil)
}

// manualPageSummary returns the name, title, guide, part and language of a page of the user manual, without its text.
func manualPageSummary(page docs.Page) ManualPage {
	return ManualPage{Name: page.Name, Title: page.Title, Guide: page.Guide, Part: page.Part, Language: page.Language}
}

// getManualPicture responds with one of the manual's PNG images, or fails with fault.NotFound.
func getManualPicture(_ context.Context, in *manualPictureInput) (*huma.StreamResponse, error) {
	picture, err := docs.Picture(in.Name)
	if err != nil {
		return nil, manualNotFoundError()
	}
	return web.DownloadBytes("image/png", in.Name, picture), nil
}

func manualNotFoundError() error {
	return fault.New(
		fault.NotFound, "api.manual", i18n.T("api.manualNotFound", "This page is not in the manual. See the table of contents."),
	)
}
