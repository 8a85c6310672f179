# Each target is one script or one command; the scripts say what they need and install it where they may.
.PHONY: build quick test proofs race lint gen ui translations pages shots pictures demo bench figures pgo fuzz sim faults mail repair privacy release ci

# With -trimpath, clones share their compiled packages.
export GOFLAGS := $(filter-out -trimpath,$(shell go env GOFLAGS)) -trimpath

build: ## bin/parley, optimised like a release
	go build -pgo=cmd/parley/release.pgo -o bin/parley ./cmd/parley

quick: ## formats, lints and tests what differs from the last commit, or make quick SINCE=main
	tools/quick.sh $(SINCE)

test: ## the everyday tests: Go, web, browser; sets itself up
	tools/test.sh

proofs: ## the long tests, in parts; runs those whose inputs have not passed, or make proofs PARTS="cluster chats"
	tools/proofs.sh $(PARTS)

race: ## the Go tests in small sizes under the race detector
	tools/proofs.sh race-ci race race-program race-faults

lint: ## gofmt, vet, staticcheck
	tools/lint.sh

gen: ## Go and TypeScript made from .proto files and the command table
	tools/gen.sh

ui: ## web/dist from web/
	tools/ui.sh

translations: ## the texts of console and widget that are left to translate
	npm --prefix web run --silent translations

pages: ## every browser test; make test runs the everyday ones
	tools/setup.sh ci
	npm --prefix web run --silent e2e -- all

shots: ## pictures of every page and state into shots/, or make shots ONLY=settings
	node web/e2e/shots.mjs $(ONLY)

pictures: ## the pictures of README.md and of the guides, of a running demo
	node web/e2e/pictures.mjs

demo: ## a contact centre on loopback
	go run ./cmd/parley demo

bench: ## 500 conversations, 20 s
	go run ./cmd/parley bench chats --conversations 500 --duration 20s

figures: build ## measures for about 45 minutes on a quiet Linux machine, or make figures FIGURES="--measure capacity"; writes the published figures
	go run ./bench/figures --commit $$(git describe --always --dirty --exclude '*') $(FIGURES)

pgo: build ## records the profile with which build and release optimise the program; four minutes
	tools/pgo.sh

fuzz: ## each fuzz target for five minutes, or make fuzz FUZZTIME=30s ONLY=RTF
	tools/fuzz.sh '$(FUZZTIME)' '$(ONLY)'

sim: ## 10,000 rounds of every simulation of the cluster, 100 of a contact centre in storm
	go test ./cluster/... -run '^TestSim' -count=1 -timeout 6h -sim.rounds=10000
	go test ./cluster/journal -count=1 -timeout 1h -rapid.checks=1000
	PARLEY_PROOFS=1 go test ./actors/internal/loadtest -count=1 -timeout 4h -storm.rounds=100 -storm.seed=$$(date +%s)

faults: ## 150 rounds of kills and pauses of replicas, and 52 of whole nodes with people who talk; as root, with strace
	go test ./cluster/internal/faults -run '^TestFaults' -count=1 -v -timeout 30m -faults.rounds=150 -faults.seed=$$(date +%s)
	go test ./cmd/parley/internal/chatfaults -run '^TestChats(Processes|Network)$$' -count=1 -v -timeout 40m -chats.rounds=26 -chats.seed=$$(date +%s)

mail: ## 10,000 e-mails through Postfix and Dovecot, which restart while nodes are killed; as root, with the Debian packages postfix and dovecot-imapd
	go test ./cmd/parley/internal/chatfaults -run '^TestChatsMail$$' -count=1 -v -timeout 60m -chats.mails=10000

repair: ## nodes of real processes lost, replaced, recovered and upgraded, three minutes
	PARLEY_PROOFS=1 go test ./cmd/parley -run '^Test(Repair|Upgrade)$$' -count=1 -v

privacy: ## a million frames of customers, searched for private data
	go test ./node/internal/apitest -run '^TestNothingPrivateReachesCustomers$$' -count=1 -v -timeout 2h -privacy.frames=1000000

release: ## programs, Debian packages, an image for containers, the npm package and checksums into release/
	tools/release.sh

ci: ## what a bare machine runs
	.ci/run
