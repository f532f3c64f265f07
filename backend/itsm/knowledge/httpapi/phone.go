package httpapi

import (
	knowledgeservice "holdfast/backend/itsm/knowledge/service"
	"holdfast/backend/web"
)

// registerPhone adds the phone app's routes. The titles are a dataset of their own, so that a new article does not resend all texts.
func registerPhone(router *web.Router) {
	web.HandlePhoneData(router, "article-titles", "List the titles of the published articles", knowledgeservice.BuildPhoneArticleTitles)
	web.HandlePhoneData(router, "articles", "Get your chosen articles and those linked with your work", knowledgeservice.BuildPhoneArticles)
	web.HandlePhoneAction(router, "article-choice", "Add an article to your phone, or remove it", knowledgeservice.ChooseArticle)
}
