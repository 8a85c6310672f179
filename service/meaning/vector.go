package meaning

import "math"

// vector is a direction. Unless a comment says otherwise, its length is 1.
type vector []float32

// normalize scales v to the length 1 and returns it. A vector of zeros stays as it is.
func normalize(v vector) vector {
	squares := 0.0
	for _, x := range v {
		squares += float64(x) * float64(x)
	}
	if squares == 0 {
		return v
	}
	length := math.Sqrt(squares)
	for i := range v {
		v[i] = float32(float64(v[i]) / length)
	}
	return v
}

// add adds a multiple of w to v.
func (v vector) add(w vector, factor float32) {
	for i, x := range w {
		v[i] += factor * x
	}
}

// packed is a vector with one byte for each number. That changes a cosine by about 0.001.
type packed struct {
	numbers []int8
	scale   float32
}

func pack(v vector) packed {
	largest := float32(1e-9)
	for _, x := range v {
		largest = max(largest, x, -x)
	}
	p := packed{numbers: make([]int8, len(v)), scale: largest / math.MaxInt8}
	for i, x := range v {
		p.numbers[i] = int8(math.Round(float64(x / p.scale)))
	}
	return p
}

// cosine compares two vectors with the same number of dimensions.
func (p packed) cosine(q packed) float32 {
	other := q.numbers[:len(p.numbers)]
	var sum int32
	for i, x := range p.numbers {
		sum += int32(x) * int32(other[i])
	}
	return float32(sum) * p.scale * q.scale
}
