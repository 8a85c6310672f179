package cut_test

import _ "parley/cluster/internal/sim" // its flags, which every test package under cluster/ knows
