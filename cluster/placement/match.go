package placement

import (
	"cmp"
	"slices"
)

// match gives each row some of the columns, and no column to more than most rows. It is the stable matching of Gale and
// Shapley, in which the rows propose. The result does not depend on the order of the rows, so one more column changes
// little.
type match struct {
	most   int
	grows  bool       // most is raised by one while a row finds no place, so that a column gets more only when all others are full
	scores [][]uint64 // by row and column
	ranks  [][]int    // by row: its columns, best first
	got    [][]int    // by row: the columns it has
	load   [][]int    // by column: the rows it has
	next   []int      // by row: the rank to which it proposes next
}

func newMatch(columns, most int) *match { return &match{most: most, load: make([][]int, columns)} }

// add adds a row that may have these columns.
func (m *match) add(scores []uint64, columns []int) {
	slices.SortFunc(columns, func(a, b int) int { return cmp.Or(cmp.Compare(scores[b], scores[a]), cmp.Compare(a, b)) })
	m.scores, m.ranks = append(m.scores, scores), append(m.ranks, columns)
	m.got, m.next = append(m.got, nil), append(m.next, 0)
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
		if len(m.got[row]) >= want || m.next[row] == len(m.ranks[row]) {
			rows = rows[:len(rows)-1]
			continue
		}
		column := m.ranks[row][m.next[row]]
		m.next[row]++
		m.take(row, column)
		if len(m.load[column]) > m.most {
			out := m.least(column)
			m.drop(out, column)
			rows = append(rows, out)
		}
	}
	for !m.fill(want) {
		m.most++
	}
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
		if !slices.Contains(m.got[row], c) {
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
		if len(m.load[c]) < m.most {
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
				if _, seen := by[to]; !seen && !slices.Contains(m.got[r], to) && r != row {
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
