package org

import (
	"parley/engine/centre"
	"parley/engine/entity"
)

// ValidEmbeddings checks the settings of the embeddings server. Empty ones turn it off.
//
// Errors: entity.ErrInvalid with the field.
func ValidEmbeddings(e *centre.Embeddings) error {
	least, most := centre.MinEmbeddingsWait.Milliseconds(), centre.MaxEmbeddingsWait.Milliseconds()
	switch {
	case e.WaitMs != 0 && (e.WaitMs < least || e.WaitMs > most):
		return entity.Invalid("wait_ms")
	case e.Url == "" && e.Model == "" && e.Key == "":
		return nil
	case !text(e.Url, 1, maxIntegrationURL):
		return entity.Invalid("url")
	case !text(e.Model, 1, maxModelName):
		return entity.Invalid("model")
	case !validModelKey(e.Key):
		return entity.Invalid("key")
	}
	return nil
}
