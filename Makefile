# The everyday commands. How things are built is in CMakeLists.txt and CMakePresets.json, how a cluster is run on this
# machine in tools/cluster/.

JOBS    ?= $(shell nproc)
SEEDS   ?= 1..2000
MINUTES ?= 10
RUNS    ?= 2
PREFIX  ?= /usr/local

packages = $(sort $(shell sed 's/\#.*//' $(1)))
until    = $(sort $(shell sed '/^\# to $(1)/,$$d; s/\#.*//' tools/packages.txt))
sources  = $(shell find common node client tools tests -name node_modules -prune -o -name '*.[ch]pp' -print)
slow     = ^(sim|cluster|fuzz)$$
cluster  = tools/cluster/cluster
compile  = cmake --preset $(1) >/dev/null && cmake --build --preset $(1) -j $(JOBS)
ctest    = ctest --test-dir $(1) -j $(JOBS) --output-on-failure --no-tests=error \
           --output-junit $(CURDIR)/build/results/$@-$(notdir $(1)).xml

# Those of the list that are missing.
install  = have=$$(dpkg-query -W -f '$${db:Status-Status}\n' $(1) 2>/dev/null | grep -cx installed); \
           if [ "$$have" != $(words $(1)) ]; then \
             $$([ $$(id -u) = 0 ] || echo sudo) sh -ec 'export DEBIAN_FRONTEND=noninteractive; \
               apt-get update -q; apt-get install -y -q --no-install-recommends $(1)'; \
           fi

help: ## list the targets
	@sed -nE 's|^([a-z -]+):.*## |\1\t|p' Makefile | expand -t 18

deps: ## install missing Debian packages (tools/packages.txt)
	@$(call install,$(call packages,tools/packages.txt))

# What the tests of the pages and of client/js need from npm.
modules = client/js/node_modules tests/web/node_modules
$(modules): %/node_modules: %/package-lock.json | deps
	@command -v npm >/dev/null || { $(call install,nodejs npm); }
	@cd $* && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error && touch node_modules

deps-peers: ## install the systems that bench-peers compares (tools/bench/peers/packages.txt)
	@$(call install,$(call packages,tools/bench/peers/packages.txt))

build: deps ## build the programs into build/bin/
	@$(call compile,release) --target gavel-node gavel gavel-web gavel-payment gavel-sniff gavel-sim gavel-bench

house: deps
	@$(call compile,release) --target gavel-node gavel gavel-sniff

all: deps $(modules) ## build the programs and the tests
	@$(call compile,release)

demo: ## run an auction on five nodes, kill two leaders, and check that no bid is lost
	@$(call install,$(call until,test))
	@[ -x build/bin/gavel ] || echo "Building Gavel. The first build takes about five minutes on two cores."
	@cmake --preset release >/dev/null
	@NINJA_STATUS='[%p, %es] ' cmake --build --preset release -j $(JOBS) --target gavel-node gavel gavel-web
	@$(cluster) demo

up: house ## start a local cluster of N nodes (default 5)
	@$(cluster) up $(N)

shop: deps ## start a local cluster with a payment service, and print example commands
	@$(call compile,release) --target gavel-node gavel gavel-payment
	@$(cluster) shop $(N)

sale: deps ## start a local cluster and the web server with the sample sale open
	@$(call compile,release) --target gavel-node gavel gavel-payment gavel-web
	@$(cluster) sale

web: deps ## serve the web UI of the local cluster at http://127.0.0.1:7480 until Ctrl-C
	@$(call compile,release) --target gavel-web
	@$(cluster) web

down: ## stop the local cluster
	@$(cluster) down

status: ## show its nodes, groups and leaders
	@$(cluster) status

kill-leader: ## kill the leader of a running auction, or else the metadata leader
	@$(cluster) kill-leader

kill: ## kill node N (make kill N=3)
	@$(cluster) kill $(N)

partition: ## split the network between two sets of nodes (make partition A=1,2 B=3,4,5)
	@$(cluster) partition A=$(A) B=$(B)

slow: ## delay a node's disk and network by MS milliseconds (make slow NODE=2 MS=200)
	@$(cluster) slow $(NODE) $(if $(MS),--ms $(MS))

drop: ## drop a share of a node's incoming peer messages (make drop NODE=2 PERCENT=30)
	@$(cluster) drop $(NODE) $(PERCENT)

heal: ## remove all injected faults
	@$(cluster) heal

rolling-restart: ## restart the nodes one at a time, without downtime
	@$(cluster) rolling-restart

chaos soak: house ## inject random faults (chaos) or check for resource leaks (soak) for MINUTES (default 10; SEED=)
	@$(if $(filter soak,$@),$(call compile,release) --target gavel-web gavel-payment)
	@$(cluster) $@ --minutes $(MINUTES) $(if $(SEED),--seed $(SEED))

field: house ## test network outages of up to a minute under load (ten minutes; needs root)
	@GAVEL_BIN=build/bin python3 tests/cluster/run.py --field

bench: bench-programs ## run the main benchmarks on this machine (RUNS, default 2: about 90 seconds)
	@build/bin/gavel-bench goals --runs $(RUNS)

bench-limits: bench-programs ## compare bid rates with raw ZeroMQ messages and raw disk syncs
	@build/bin/gavel-bench limits

bench-programs: deps
	@$(call compile,release) --target gavel-node gavel-bench

logs: ## follow the logs of the local cluster
	@$(cluster) logs

bench-peers: deps ## compare Gavel with the systems from deps-peers (ARGS="--only etcd --runs 1")
	@cmake --preset release -D GAVEL_BENCH_PEERS=ON >/dev/null
	@cmake --build --preset release -j $(JOBS) --target gavel-node gavel-payment gavel-bench gavel-bench-peers
	@build/bin/gavel-bench-peers $(ARGS)

test: all ## run the quick tests: unit, property, trace, architecture, installation
	@$(call ctest,build) -LE '$(slow)'

long-tests: all
	@$(call ctest,build) -L '$(slow)'

check: long-tests ## run the long tests: 2,000 simulator seeds, real clusters with faults, a browser, fuzzing
	@$(MAKE) --no-print-directory fuzz SECONDS=20

sim: build ## run the simulator over SEEDS (default 1..2000)
	@build/bin/gavel-sim --seeds $(SEEDS) --jobs $(JOBS)

fuzz-programs: deps
	@cmake --preset fuzz -U GAVEL_FUZZ_MINUTES -D GAVEL_FUZZ_SECONDS=$(or $(SECONDS),$$((60 * $(MINUTES)))) >/dev/null && cmake --build --preset fuzz -j $(JOBS)

fuzz: fuzz-programs ## fuzz each parser for MINUTES (default 10) or SECONDS
	@$(call ctest,build/fuzz)

tsan: export TSAN_OPTIONS = ignore_noninstrumented_modules=1:halt_on_error=1
asan tsan: deps $(modules) ## run the quick tests and a few seeds under AddressSanitizer and UBSan, or ThreadSanitizer
	@$(call compile,$@)
	@$(call ctest,build/$@) -LE '^(cluster|fuzz|lint)$$'

lint: tidy ## check formatting, architecture and new files (LINT_TIDY=1 runs clang-tidy on all files)
	@clang-format --dry-run -Werror $(sources)
	@python3 tests/lint/architecture.py
	@$(if $(LINT_TIDY),$(call compile,dev) && run-clang-tidy -quiet -p build/dev '$(CURDIR)/(common|node|client|tools)/')

tidy: deps $(modules) ## check the files that are not in tests/lint/released.txt: clang-tidy, flake8, mypy, ESLint, tsc (ONLY="common/wire node")
	@cmake --preset release >/dev/null
	@python3 tests/lint/new_files.py build $(ONLY)
	@$(if $(ONLY),,npm run --silent --prefix tests/web lint)

format: deps ## reformat all sources
	@clang-format -i $(sources)

install: install-lib deps ## install the programs and the library under PREFIX (default /usr/local)
	@$(call compile,release) --target gavel-node gavel gavel-web gavel-payment gavel-sniff gavel-bench
	@cmake --install build --prefix $(PREFIX) --component programs

install-lib: ## install only the library under PREFIX (tools/docs/how-to/use-the-library.md)
	@$(call install,$(call until,demonstrate))
	@$(call compile,library)
	@cmake --install build/library --prefix $(PREFIX) --component library

package: ## build the Debian packages into build/package/ (REVISION=2 for a rebuild that upgrades them)
	@$(call install,$(call until,test) debhelper build-essential)
	@$(call compile,release) --target gavel-node gavel gavel-web gavel-payment gavel-sniff gavel-bench gavel_group
	@tools/package/build $(REVISION)

check-package: package ## install, use, upgrade and remove the packages in Debian 12 containers (five minutes; needs root)
	@$(call install,debootstrap systemd-container iproute2)
	@tests/install/packages_test

clean: ## remove all build output
	@rm -rf build $(modules)

.PHONY: help deps deps-peers build house all demo up shop sale web down status kill-leader kill partition slow drop heal rolling-restart chaos soak field bench bench-limits bench-peers bench-programs logs test long-tests check sim fuzz-programs fuzz asan tsan lint tidy format install install-lib package check-package clean
