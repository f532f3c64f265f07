// Package counttest checks that one question has one answer: after generated work, every place that shows a count agrees with a model.
package counttest
