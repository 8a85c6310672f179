package filestore_test

import _ "parley/cluster/internal/sim" // its flags, which every test package filestore_test
