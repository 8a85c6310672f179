package protocol

// NoCategory selects the articles without a category.
const NoCategory = "none"

// Category is a group of articles in the help centre.
type Category struct {
	ID          string `json:"category" class:"plain" public:"true"`
	Name        string `json:"name" class:"text" public:"true"`
	Description string `json:"description,omitempty" class:"text" public:"true"`
	Articles    int    `json:"articles" public:"true" doc:"the number of its articles that the caller may read"`
}

// CategoriesOK is the answer to article_categories.
type CategoriesOK struct {
	Categories []Category `json:"categories" doc:"in their order"`
}

// PutCategory adds, changes or moves a category.
type PutCategory struct {
	ID          string `json:"category,omitempty" doc:"the category that is changed; none: a new one"`
	Name        string `json:"name" doc:"1 to 100 characters"`
	Description string `json:"description,omitempty" doc:"up to 300 characters"`
	Position    int    `json:"position,omitempty" doc:"from 1; when left out, a new category is the last, and another one stays"`
}

// OfCategory names a category.
type OfCategory struct {
	Category string `json:"category" class:"plain"`
}
