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

deps: ## install the Debian packages that are missing (tools/packages.txt)
	@$(call install,$(call packages,tools/packages.txt))

# What the tests of the pages and of client/js need from npm.
modules = client/js/node_modules tests/web/node_modules
$(modules): %/node_modules: %/package-lock.json | deps
	@command -v npm >/dev/null || { $(call install,nodejs npm); }
	@cd $* && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error && touch node_modules

deps-peers: ## install the systems to compare with, for bench-peers (tools/bench/peers/packages.txt)
	@$(call install,$(call packages,tools/bench/peers/packages.txt))

build: deps ## build the programs: gavel-node, gavel, gavel-web, gavel-payment, gavel-sniff, gavel-sim and gavel-bench land in build/bin/
	@$(call compile,release) --target gavel-node gavel gavel-web gavel-payment gavel-sniff gavel-sim gavel-bench

house: deps
	@$(call compile,release) --target gavel-node gavel gavel-sniff

all: deps $(modules) ## build everything, the tests too
	@$(call compile,release)

demo: ## five nodes, one auction, two of its leaders killed: watch nothing get lost
	@$(call install,$(call until,test))
	@[ -x build/bin/gavel ] || echo "Gavel is compiled first: it takes five to nine minutes on two cores, and seconds the next time."
	@cmake --preset release >/dev/null
	@NINJA_STATUS='[%p, %es] ' cmake --build --preset release -j $(JOBS) --target gavel-node gavel gavel-web
	@$(cluster) demo

up: house ## start a local cluster of N nodes (default 5)
	@$(cluster) up $(N)

shop: deps ## the same with a payment service, for sellers and buyers: says what they type
	@$(call compile,release) --target gavel-node gavel gavel-payment
	@$(cluster) shop $(N)

sale: deps ## start a local cluster and the web server with the sample sale open
	@$(call compile,release) --target gavel-node gavel gavel-payment gavel-web
	@$(cluster) sale

web: deps ## serve its pages at http://127.0.0.1:7480, with the cluster's picture, until Ctrl-C
	@$(call compile,release) --target gavel-web
	@$(cluster) web

down: ## stop it
	@$(cluster) down

status: ## show its nodes, roles, leaders and positions
	@$(cluster) status

kill-leader: ## SIGKILL the node that leads an auction, else the idle node manager
	@$(cluster) kill-leader

kill: ## SIGKILL node N (make kill N=3)
	@$(cluster) kill $(N)

partition: ## nodes A and nodes B hear nothing of each other (make partition A=1,2 B=3,4,5)
	@$(cluster) partition A=$(A) B=$(B)

slow: ## node NODE's disk and network are slow, by MS milliseconds (make slow NODE=2 MS=200)
	@$(cluster) slow $(NODE) $(if $(MS),--ms $(MS))

drop: ## node NODE loses PERCENT of what other nodes send (make drop NODE=2 PERCENT=30)
	@$(cluster) drop $(NODE) $(PERCENT)

heal: ## no faults any more
	@$(cluster) heal

rolling-restart: ## restart every node, one after the other, while the cluster serves
	@$(cluster) rolling-restart

chaos soak: house ## break a cluster at random for MINUTES (default 10; SEED=), or run one and see that nothing grows
	@$(if $(filter soak,$@),$(call compile,release) --target gavel-web gavel-payment)
	@$(cluster) $@ --minutes $(MINUTES) $(if $(SEED),--seed $(SEED))

field: house ## silence networks of real nodes for up to a minute, under load, and kill a node after that (ten minutes; root)
	@GAVEL_BIN=build/bin python3 tests/cluster/run.py --field

bench: bench-programs ## measure Gavel here and now, beside what is wanted of it (RUNS, default 2: a minute and a half)
	@build/bin/gavel-bench goals --runs $(RUNS)

bench-limits: bench-programs ## measure bids beside raw ZeroMQ messages and raw syncs of this machine
	@build/bin/gavel-bench limits

bench-programs: deps
	@$(call compile,release) --target gavel-node gavel-bench

logs: ## follow what its nodes print
	@$(cluster) logs

bench-peers: deps ## compare with the systems of deps-peers that are installed (ARGS="--only etcd --runs 1")
	@cmake --preset release -D GAVEL_BENCH_PEERS=ON >/dev/null
	@cmake --build --preset release -j $(JOBS) --target gavel-node gavel-payment gavel-bench gavel-bench-peers
	@build/bin/gavel-bench-peers $(ARGS)

test: all ## the quick tests: unit, property, trace, architecture, installation
	@$(call ctest,build) -LE '$(slow)'

long-tests: all
	@$(call ctest,build) -L '$(slow)'

check: long-tests ## the long ones: 2,000 simulated seeds, real processes under real faults, a browser, some fuzzing
	@$(MAKE) --no-print-directory fuzz SECONDS=20

sim: build ## run the simulator over SEEDS (default 1..2000)
	@build/bin/gavel-sim --seeds $(SEEDS) --jobs $(JOBS)

fuzz-programs: deps
	@cmake --preset fuzz -U GAVEL_FUZZ_MINUTES -D GAVEL_FUZZ_SECONDS=$(or $(SECONDS),$$((60 * $(MINUTES)))) >/dev/null && cmake --build --preset fuzz -j $(JOBS)

fuzz: fuzz-programs ## fuzz what reads messages, files and typed words for MINUTES each (default 10), or SECONDS
	@$(call ctest,build/fuzz)

tsan: export TSAN_OPTIONS = ignore_noninstrumented_modules=1:halt_on_error=1
asan tsan: deps $(modules) ## the quick tests and a few seeds under AddressSanitizer and UBSan, or ThreadSanitizer
	@$(call compile,$@)
	@$(call ctest,build/$@) -LE '^(cluster|fuzz|lint)$$'

lint: tidy ## check format and architecture, and the new files; with LINT_TIDY=1 run clang-tidy on all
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

install-lib: ## install the library alone, for projects that build on it (tools/docs/how-to/use-the-library.md)
	@$(call install,$(call until,demonstrate))
	@$(call compile,library)
	@cmake --install build/library --prefix $(PREFIX) --component library

package: ## write the Debian packages into build/package/ (tools/docs/how-to/install.md; REVISION=2 for later ones)
	@$(call install,$(call until,test) debhelper build-essential)
	@$(call compile,release) --target gavel-node gavel gavel-web gavel-payment gavel-sniff gavel-bench gavel_group
	@tools/package/build $(REVISION)

check-package: package ## install, use, upgrade and remove them on three fresh Debian 12 with systemd (root; five minutes)
	@$(call install,debootstrap systemd-container iproute2)
	@tests/install/packages_test

clean: ## remove everything that was built
	@rm -rf build $(modules)

.PHONY: help deps deps-peers build house all demo up shop sale web down status kill-leader kill partition slow drop heal rolling-restart chaos soak field bench bench-limits bench-peers bench-programs logs test long-tests check sim fuzz-programs fuzz asan tsan lint tidy format install install-lib package check-package clean
