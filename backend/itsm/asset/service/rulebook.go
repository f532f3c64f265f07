package service

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetconfig"
)

// ExtendRulebook tells the desk which relations each configured asset class allows.
func ExtendRulebook(c *config.Configuration, rules *desk.Rulebook) {
	rules.Relations = func(class string) []string { return asset.RelationsOf(assetconfig.Classes(c), class) }
}
