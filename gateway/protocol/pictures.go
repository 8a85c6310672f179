package protocol

// MaxPictureBytes is the size of the largest picture in an article.
const MaxPictureBytes = 10 << 20

// UploadArticlePicture stores a picture. It is removed after 7 days unless an article names it.
type UploadArticlePicture struct {
	Content []byte `json:"content" doc:"PNG, JPEG, GIF or WebP of up to 10 MiB, in Base64"`
}

// OfPicture names a stored picture.
type OfPicture struct {
	Picture string `json:"picture" class:"plain" doc:"NAME in ![description](picture:NAME): the first 32 hex digits of its SHA-256"`
}

// ArticlePictureOK is the answer to article_picture.
type ArticlePictureOK struct {
	Content []byte `json:"content" doc:"in Base64"`
	Type    string `json:"type" class:"plain" doc:"such as image/png"`
}

// ConvertArticle requests the Markdown for HTML.
type ConvertArticle struct {
	HTML string `json:"html" doc:"from a web page or a word processor; up to 20 MiB with its pictures"`
}

// ConvertArticleOK is the answer to convert_article.
type ConvertArticleOK struct {
	Text    string `json:"text" class:"text" doc:"may be empty, or longer than an article"`
	LeftOut int    `json:"left_out" doc:"how many pictures are left out, because the HTML does not contain them or they were refused"`
	Linked  int    `json:"linked" doc:"how many pictures are at other hosts; they keep their addresses and are not fetched"`

	Losses []ConversionLoss `json:"losses,omitempty" doc:"what else the text could not keep; show it to the author before saving"`
}

// ConversionLoss counts the places at which converted text differs from its source in one way.
type ConversionLoss struct {
	Kind    string `json:"kind" class:"plain" enum:"symbol,tracked_change,comment,hidden_text,merged_cell,table,numbering,formula,object,link,colour"`
	Count   int    `json:"count"`
	Example string `json:"example" class:"text" doc:"up to 60 characters of the first place; may be empty"`
}
