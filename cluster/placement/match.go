package placement

import (
	"cmp"
	"slices"
)

// match gives each row some of the columns, and no column to more rows than its bound. It is the stable matching of Gale and
// Shapley, in which the rows propose. The result does not depend on the order of the rows, so one more column changes
// little.
type match struct {
	zones  zones      // limits the columns that one row has together
	most   []int      // by column: its bound
	grows  bool       // the lowest bounds are raised by one while a row finds no place, so that a column gets more only when all others are full
	scores [][]uint64 // by row and column
	ranks  [][]int    // by row: its columns, best first
	got    [][]int    // by row: the columns it has
	load   [][]int    // by column: the rows it has
	open   [][]int    // by row: the columns to which it has not proposed, best first
}

// add adds a row that may have these columns.
func (m *match) add(scores []uint64, columns []int) {
	slices.SortFunc(columns, func(a, b int) int { return cmp.Or(cmp.Compare(scores[b], scores[a]), cmp.Compare(a, b)) })
	m.scores, m.ranks = append(m.scores, scores), append(m.ranks, columns)
	m.got, m.open = append(m.got, nil), append(m.open, slices.Clone(columns))
}

// taken returns the columns of a row, its best first.
func (m *match) taken(row int) []int {
	return slices.DeleteFunc(slices.Clone(m.ranks[row]), func(c int) bool { return !slices.Contains(m.got[row], c) })
}

// run gives every row want columns, or all that it may have when those are fewer.
func (m *match) run(want int) {
	rows := make([]int, len(m.ranks))
	for i := range rows {
		rows[i] = i
	}
	for len(rows) > 0 {
		row := rows[len(rows)-1]
		next := slices.IndexFunc(m.open[row], func(c int) bool { return m.may(row, -1, c) })
		if len(m.got[row]) >= want || next < 0 {
			rows = rows[:len(rows)-1]
			continue
		}
		column := m.open[row][next]
		m.open[row] = slices.Delete(m.open[row], next, next+1)
		m.take(row, column)
		if len(m.load[column]) > m.most[column] {
			out := m.least(column)
			m.drop(out, column)
			rows = append(rows, out)
		}
	}
	for !m.fill(want) {
		lowest := slices.Min(m.most)
		for c := range m.most {
			m.most[c] = max(m.most[c], lowest+1)
		}
	}
}

// may reports whether a row may take the column to, in exchange for the column from; -1: none.
func (m *match) may(row, from, to int) bool {
	return !slices.Contains(m.got[row], to) && m.zones.admits(m.got[row], from, to)
}

// fill finds the columns that rows still lack, and reports whether it has found all.
func (m *match) fill(want int) bool {
	all := true
	for row := range m.ranks {
		for len(m.got[row]) < min(want, len(m.ranks[row])) {
			if !m.make(row) {
				all = false
				break
			}
		}
	}
	return all
}

func (m *match) take(row, column int) {
	m.got[row] = append(m.got[row], column)
	m.load[column] = append(m.load[column], row)
}

func (m *match) drop(row, column int) {
	m.got[row] = slices.DeleteFunc(m.got[row], func(c int) bool { return c == column })
	m.load[column] = slices.DeleteFunc(m.load[column], func(r int) bool { return r == row })
}

// least returns the row that a full column gives up: the one that it ranks lowest.
func (m *match) least(column int) int {
	return slices.MinFunc(m.load[column], func(a, b int) int {
		return cmp.Or(cmp.Compare(m.scores[a][column], m.scores[b][column]), cmp.Compare(a, b))
	})
}

// make finds one more column for a row whose columns are all full. Other rows move along a shortest chain that ends at a
// column with a free place. When there is no such chain, make returns false if the bound grows. Otherwise the column with
// the fewest rows exceeds the bound.
func (m *match) make(row int) bool {
	type step struct{ from, row int } // the column that a row leaves, and the row; the first step leaves none
	by := map[int]step{}
	var queue []int
	for _, c := range m.ranks[row] {
		if m.may(row, -1, c) {
			by[c] = step{-1, row}
			queue = append(queue, c)
		}
	}
	least := queue[0]
	for _, c := range queue {
		if len(m.load[c]) < len(m.load[least]) {
			least = c
		}
	}
	for i := 0; i < len(queue); i++ {
		c := queue[i]
		if len(m.load[c]) < m.most[c] {
			for c >= 0 {
				s := by[c]
				if s.from >= 0 {
					m.drop(s.row, s.from)
				}
				m.take(s.row, c)
				c = s.from
			}
			return true
		}
		for _, r := range m.load[c] {
			for _, to := range m.ranks[r] {
				if _, seen := by[to]; !seen && m.may(r, c, to) {
					by[to] = step{c, r}
					queue = append(queue, to)
				}
			}
		}
	}
	if !m.grows {
		m.take(row, least)
	}
	return !m.grows
}
