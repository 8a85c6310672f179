package reports

import (
	"maps"
	"slices"

	"parley/engine/centre"
	"parley/engine/listing"
	"parley/engine/report"
	"parley/gateway/protocol"
	"parley/service"
)

// maxFilterValues is the limit of lists too, so that both take the same filters.
const maxFilterValues = listing.MaxFilterValues

// setAttributes checks the grouping and the filters by attributes, and puts them into a query.
func setAttributes(q *report.Query, b *protocol.Report, config *centre.Config) *protocol.Error {
	switch {
	case (q.By == report.By_ATTRIBUTE) != (b.Attribute != ""):
		return service.Invalid("attribute").Say(`A report by attribute needs both by: "attribute" and the key in attribute.`)
	case b.Attribute != "" && !report.IsGrouping(config.Attribute(b.Attribute)):
		return noGrouping("attribute", b.Attribute, config)
	case len(b.Attributes) > 0 && !report.Find(q.Metric).Groups(report.By_ATTRIBUTE):
		return service.Invalid("attributes").Say("The figure %s cannot be filtered by attributes.", q.Metric)
	}
	q.Attribute = b.Attribute
	for _, key := range slices.Sorted(maps.Keys(b.Attributes)) {
		attribute, values := config.Attribute(key), b.Attributes[key]
		switch {
		case !report.IsGrouping(attribute):
			return noGrouping("attributes", key, config)
		case len(values) == 0 || len(values) > maxFilterValues:
			return service.Invalid("attributes").Say("The filter by %s needs 1 to %d values.", key, maxFilterValues)
		case attribute.Type == centre.AttributeType_CHECKBOX && slices.ContainsFunc(values, isNoCheckboxValue):
			return service.Invalid("attributes").Say(`The checkbox %s has the values "true", "false" and "" for not set.`, key)
		}
		q.Attributes = append(q.Attributes, &report.AttributeFilter{Key: key, Values: values})
	}
	return nil
}

func isNoCheckboxValue(value string) bool { return value != "" && value != "true" && value != "false" }

// noGrouping explains why reports cannot use an attribute.
func noGrouping(field, key string, config *centre.Config) *protocol.Error {
	if config.Attribute(key) == nil {
		return service.Invalid(field).Say("There is no attribute with the key %.40q.", key)
	}
	return service.Invalid(field).Say("Reports can use only choice and checkbox attributes of conversations, and %s is none.", key)
}
