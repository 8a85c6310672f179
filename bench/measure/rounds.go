package measure

import (
	"fmt"
	"math"
	"reflect"
	"slices"
)

// Median combines the reports of several rounds, which must be structs. Each number is the median of the rounds, except for counts with the
// tag bench:"sum", which are added: a fault in any round shows. Lists with the tag bench:"each" are combined by position.
// Texts are those of the first round that has one, and all else is that of the last round.
func Median[T any](rounds []*T) *T {
	values := make([]reflect.Value, len(rounds))
	for i, r := range rounds {
		values[i] = reflect.ValueOf(r)
	}
	var combined *T
	combine(reflect.ValueOf(&combined).Elem(), values, "")
	return combined
}

func combine(into reflect.Value, rounds []reflect.Value, tag string) {
	each := func(part func(reflect.Value) reflect.Value) (all []reflect.Value) {
		for _, r := range rounds {
			if p := part(r); p.IsValid() {
				all = append(all, p)
			}
		}
		return all
	}
	switch into.Kind() {
	case reflect.Pointer:
		if present := each(reflect.Value.Elem); len(present) > 0 {
			into.Set(reflect.New(into.Type().Elem()))
			combine(into.Elem(), present, tag)
		}
	case reflect.Struct:
		into.Set(rounds[len(rounds)-1])
		for i := range into.NumField() {
			if field := into.Type().Field(i); field.IsExported() {
				combine(into.Field(i), each(func(r reflect.Value) reflect.Value { return r.Field(i) }), field.Tag.Get("bench"))
			}
		}
	case reflect.Slice:
		if n := into.Len(); tag == "each" && n > 0 {
			into.Set(reflect.MakeSlice(into.Type(), n, n))
			for i := range n {
				combine(into.Index(i), each(func(r reflect.Value) reflect.Value { return r.Index(i) }), "")
			}
		}
	case reflect.Float64, reflect.Int, reflect.Int64:
		numbers, total := make([]float64, len(rounds)), 0.0
		for i, r := range rounds {
			numbers[i] = r.Convert(reflect.TypeFor[float64]()).Float()
			total += numbers[i]
		}
		if tag != "sum" {
			total = MedianOf(numbers)
		}
		into.Set(reflect.ValueOf(total).Convert(into.Type()))
	case reflect.String:
		if i := slices.IndexFunc(rounds, func(r reflect.Value) bool { return r.Len() > 0 }); i >= 0 {
			into.Set(rounds[i])
		}
	}
}

// MedianOf returns the median of at least one number.
func MedianOf(numbers []float64) float64 {
	sorted := slices.Sorted(slices.Values(numbers))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

// Interleave measures a server in several rounds, and returns the medians. floor, unless nil, measures the reference relay before the first
// round and after each. A round is compared with the two measurements beside it, so that a change of the machine's load counts for both sides.
// A round with faults is the last.
func Interleave[T any, R interface {
	*T
	OK() bool
	Compare(floor *T)
	Keep(rounds []*T)
}](rounds int, server, floor func() (*T, error)) (*T, error) {
	var all []*T
	var before *T
	var err error
	if floor != nil {
		if before, err = floor(); err != nil {
			return nil, err
		}
	}
	for range rounds {
		r, err := server()
		if err != nil {
			return nil, err
		}
		if all = append(all, r); !R(r).OK() {
			break
		}
		if floor != nil {
			after, err := floor()
			if err != nil {
				return nil, err
			}
			R(r).Compare(Median([]*T{before, after}))
			before = after
		}
	}
	combined := Median(all)
	if len(all) > 1 {
		R(combined).Keep(all)
	}
	return combined, nil
}

// Spread returns the least and the greatest value of a figure as text.
func Spread[T any](rounds []T, format string, figure func(T) float64) string {
	least, most := math.Inf(1), math.Inf(-1)
	for _, r := range rounds {
		least, most = min(least, figure(r)), max(most, figure(r))
	}
	return fmt.Sprintf(format+" to "+format, least, most)
}

// Ratio returns a divided by b, or 0 if b is 0.
func Ratio(a, b float64) float64 {
	if b == 0 {
		return 0
	}
	return a / b
}
