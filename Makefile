# The everyday commands. How things are built is in CMakeLists.txt and CMakePresets.json, how a cluster is run on this
# machine in tools/cluster/.

JOBS    ?= $(shell tools/cmake/default-jobs 1500)
SEEDS   ?= 1..2000
MINUTES ?= 10
RUNS    ?= 2
PREFIX  ?= /usr/local
HOUSE   ?= $(HOME)/.local/share/gavel-house

sources  = $(shell find common node client tools tests -name node_modules -prune -o -name '*.[ch]pp' -print)
slow     = ^(sim|cluster|fuzz|toolchain)$$
listed   = "$$(grep '^[[:alnum:]^]' tests/$(1)_tests.txt | paste -sd '|')"
shipped  = gavel-node gavel gavel-web gavel-payment gavel-mail gavel-pdf gavel-sniff gavel-bench
served   = $(filter-out gavel-sniff gavel-bench,$(shipped))
bus      = gavel-node gavel gavel-sniff
cluster  = tools/cluster/cluster
install  = tools/install-packages tools/packages.txt
ctest    = ctest --test-dir $(1) -j $(or $(2),$(JOBS)) --output-on-failure --no-tests=error \
           --output-junit "$(CURDIR)/build/results/$@-$(notdir $(1)).xml"

# The cluster's variables, each with the targets that use it, and with its option if $(options) passes it on to $(cluster).
use.N         = up shop restart kill freeze thaw isolate slow drop logs
use.NODE      = $(filter-out up shop,$(use.N))
use.AUCTION   = kill-leader freeze isolate --auction
use.A         = partition
use.B         = partition
use.ONE_WAY   = partition
use.MS        = slow
use.DISK      = slow
use.NET       = slow
use.PERCENT   = drop
use.BIDDER    = lab bid
use.WEB       = demo shop
use.FIRST     = node --first
use.NAME      = node --name
use.INTERFACE = node --interface
use.KEY       = node --key
use.CLUSTER   = node bid sniff --cluster
use.JOIN      = node bid sniff --join
use.ARGS      = node serve bench-features bench-peers bench-python --args
use.HOUSE     = serve
use.SEED      = chaos soak
use.MINUTES   = chaos soak fuzz fuzz-programs

# Only the command line counts here, because names such as KEY and NAME are common in the environment.
typed   := $(foreach name,$(patsubst use.%,%,$(filter use.%,$(.VARIABLES))),$(if $(filter command line,$(origin $(name))),$(name)))
options  = $(foreach name,$(typed),$(if $(filter $@,$(use.$(name))),$(addsuffix ="$$$(name)",$(filter --%,$(use.$(name))))))

# A variable that no named target uses is a mistake. A sub-make inherits variables that were meant for its parent.
ifeq ($(MAKELEVEL),0)
$(foreach name,$(typed),$(if $(filter $(MAKECMDGOALS),$(use.$(name))),,\
  $(error "make $(or $(MAKECMDGOALS),help)" does not use $(name)=. Omit it, or name a target that does: $(filter-out --%,$(use.$(name))))))
endif

# Many tests wait for timers, so more jobs than cores keep the machine busy. Locks limit the cluster tests further.
busy   = $$(($(JOBS) + 1))
busier = $$(($(JOBS) + 2))

# Only the demo and the lab run in a container. CONTAINER counts only on the command line, because it is common in the environment.
ifneq ($(shell uname -s),Linux)
container_only = This target needs Linux
else ifeq ($(origin CONTAINER),command line)
container_only = $(if $(filter-out 0,$(CONTAINER)),This target does not support CONTAINER=1)
endif

# Every target that compiles first installs its packages, so this stops all of them.
ifneq ($(container_only),)
install = $(error $(container_only). Only "make demo" and "make lab" run in a container, and the lab has a shell for the cluster's targets. For an auction house, run "make image")
cluster = $(install)
endif

# The quick build prefers clang, which is faster without optimization. Each build directory remembers its compiler, WERROR and UNITS.
chosen_cxx     = $(filter-out default undefined,$(origin CXX))
quick_compiler = $(if $(chosen_cxx),,quick-compiler)
compiler_quick = $(if $(chosen_cxx),,CXX=$$(command -v clang++-22 || echo c++))

# Builds other than the quick one need more memory for each compiler. A JOBS that the user sets applies to all of them.
compilers = $(if $(filter-out file,$(origin JOBS))$(filter quick,$(1)),$(JOBS),$(shell tools/cmake/default-jobs 2500))

# $(call configure,PRESET,OPTIONS) and $(call compile,PRESET,OPTIONS)
configure = $(compiler_$(1)) cmake --preset $(1) $(2) $(if $(WERROR),-D GAVEL_WERROR=$(WERROR)) $(if $(UNITS),-D GAVEL_UNITS=$(UNITS)) \
            -D GAVEL_WHOLE_UNITS=$(if $(filter-out 0,$(WHOLE_UNITS)),ON,OFF) \
            $(if $(and $(OPTIMIZE_CORE),$(filter quick,$(1))),-D GAVEL_OPTIMIZE_CORE=$(OPTIMIZE_CORE)) >/dev/null \
            || { echo 'Gavel needs GCC 16, CMake 4.4 and the packages in tools/packages.txt. If this system lacks them, add CONTAINER=1 to "make demo" or "make lab", or run "make image". See tools/docs/how-to/install.md.' >&2; exit 1; }
compile   = $(configure) && $(progress) cmake --build --preset $(1) -j $(compilers)

# $(call targets,PRESET,TARGETS,OPTIONS) builds in build/PRESET, and links the programs among TARGETS into build/bin.
# A build starts without the tests. Once a target adds them they stay, because Ninja would otherwise recompile them.
with_tests = -D GAVEL_TESTS=ON
targets    = $(call compile,$(1),$(if $(wildcard build/$(1)/CMakeCache.txt),,-D GAVEL_TESTS=OFF) $(3)) \
             --target $(2) $(if $(KEEP_GOING),-- -k 0) && mkdir -p build/bin \
             $(foreach program,$(filter $(shipped) gavel-sim gavel-bench-peers,$(2)),&& ln -f build/$(1)/bin/$(program) build/bin/)

# The lab's image has the programs of the bus, but not their build directory.
ifdef IN_LAB_IMAGE
install = true
targets = $(if $(filter-out $(bus),$(2)),$(error The lab's container has only the node, the client and the sniffer. For the rest, see tools/docs/how-to/install.md),true)
endif

help: ## list the targets
	@awk -f tools/make-help.awk Makefile

deps: ## install all packages for development (tools/packages.txt)
	@$(install) programs $(quick_compiler) photos documents test-libraries quick-tests lab long-tests lint model

deps-programs:
	@$(install) programs

deps-quick:
	@$(install) programs $(quick_compiler)

deps-tests:
	@$(install) programs $(quick_compiler) photos documents test-libraries quick-tests

# What the tests of the pages and of client/js need from npm.
modules = client/js/node_modules tests/web/node_modules
$(modules): %/node_modules: %/package-lock.json | deps-tests
	@cd $* && npm ci --engine-strict --ignore-scripts --no-audit --no-fund --loglevel=error && touch node_modules
modules: $(modules)

deps-peers: ## install the systems that bench-peers compares
	@tools/install-packages tools/bench/peers/packages.txt

build: ## build the optimized programs into build/bin/
	@$(install) programs photos documents test-libraries
	@$(call targets,release,$(shipped) gavel-sim,$(with_tests))

quick: deps-tests ## build unoptimized programs, or TARGETS="gavel unit_sale"
	@$(call targets,quick,$(or $(TARGETS),$(shipped) contract_driver),$(with_tests))

.PHONY: bus test-bus
bus: deps-quick ## build only the node, the client and the sniffer
	@$(call targets,quick,$(bus))

all: deps modules ## build the programs and all tests
	@$(call targets,quick,quick-tests,$(with_tests))
	@$(call targets,release,$(shipped) gavel-sim sim-tests,$(with_tests))

.PHONY: lab deps-lab
deps-lab:
	@$(install) programs $(quick_compiler) lab

ifeq ($(container_only),)
demo: progress = tools/cmake/progress.py
demo: deps-quick ## kill two leaders during an auction (WEB=1 adds a web page)
	@$(call targets,quick,gavel-node gavel $(if $(filter-out 0,$(WEB)),gavel-web))
	@$(cluster) demo

lab: deps-lab bus ## open the sniffer, the bidding screen and a shell together
	@$(cluster) lab $(if $(BIDDER),--as "$$BIDDER")
else
demo:
	$(if $(filter-out 0,$(WEB)),$(error WEB=1 does not work in a container, because the demo's image has no web server. Run the demo without it. For the web site, run "make image", and see tools/docs/how-to/install.md))
	@exec tools/package/run-in-container demo

lab:
	@exec tools/package/run-in-container lab --as "$${BIDDER:-$$(id -un)}"
endif

up: bus ## start a local cluster of N nodes (default 5)
	@$(install) photos
	@$(cluster) up $(N)

shop: deps-quick ## start a cluster with a shop (WEB=4 adds four web servers)
	@$(install) photos
	@$(call targets,quick,gavel-node gavel gavel-payment $(if $(WEB),gavel-web))
	@$(cluster) shop $(N) $(if $(WEB),--web $(WEB))

serve: ## run an auction house in folder HOUSE (ARGS="--listen ...")
	@$(install) programs photos documents
	@$(call targets,release,$(served))
	@exec build/release/bin/gavel serve $(HOUSE) $(ARGS)

sale: ## start a cluster and a web server with the sample sale
	@$(install) programs $(quick_compiler) photos documents
	@$(call targets,quick,gavel-node gavel gavel-payment gavel-web gavel-mail gavel-pdf)
	@$(cluster) sale

web: deps-quick ## serve the local cluster's web UI at http://127.0.0.1:7480
	@$(install) photos
	@$(call targets,quick,gavel-web)
	@$(cluster) web

# The node that a target acts on. NODE counts only on the command line, because npm sets it in the environment.
node = $(or $(if $(filter NODE,$(typed)),$(NODE)),$(N))
required_node = $(or $(node),$(error Name the node with N=, as in "make $@ N=$(firstword $(filter-out $@,$(MAKECMDGOALS)) 3)"))

.PHONY: bid sniff restart add

bid: bus ## open the bidding screen on a sample auction (BIDDER=ann)
	@$(cluster) bid $(if $(BIDDER),--as "$$BIDDER") $(options)

sniff: bus ## open the sniffer, which shows requests and diagnoses faults
	@$(cluster) sniff $(options)

.PHONY: node
node: bus ## run a node on your network (NAME=ann; the first: FIRST=1)
	@exec $(cluster) node $(options)

restart: ## restart node N or a service with its data (make restart N=3)
	@$(cluster) restart $(required_node)

add: ## add a node to the local cluster
	@$(cluster) add

down: ## stop the local cluster
	@$(cluster) down

status: ## show the local cluster's nodes, groups and leaders
	@$(cluster) status

# These targets choose a node themselves, so "make freeze 3" and "make kill-leader vase" must not act on another one.
stray         = $(firstword $(filter-out $(shell sed -n 's/^\([a-z][a-z -]*\):.*/\1/p' Makefile),$(MAKECMDGOALS)))
optional_node = $(if $(filter 1% 2% 3% 4% 5% 6% 7% 8% 9% n1% n2% n3% n4% n5% n6% n7% n8% n9%,$(MAKECMDGOALS)),$(required_node),$(node))
auction       = $(if $(stray),$(error There is no target "$(stray)". To name an auction, run "make $@ AUCTION=$(stray)"),$(options))

kill-leader: ## kill the leader of a running auction, or of AUCTION=vase
	@$(cluster) kill-leader $(auction)

kill: ## kill node N, or N=payment, web, web2, supervisor or mail
	@$(cluster) kill $(required_node)

.PHONY: freeze thaw isolate

freeze: ## freeze node N, or the leader as in kill-leader (AUCTION=)
	@$(cluster) freeze $(optional_node) $(auction)

thaw: ## resume node N (default: all that are frozen)
	@$(cluster) thaw $(optional_node)

isolate: ## cut off node N, or the leader with a pending bid (AUCTION=)
	@$(cluster) isolate $(optional_node) $(auction)

partition: ## split the network: A=1,2 B=3,4,5 (ONE_WAY=1: only A to B)
	$(if $(and $(A),$(B)),,$(error Name both sides, as in "make partition A=1,2 B=3,4,5"))
	@$(cluster) partition A=$(A) B=$(B) $(if $(ONE_WAY),--one-way)

slow: ## delay node N by MS milliseconds, or only its DISK or NET
	@$(cluster) slow $(required_node) $(if $(MS),--ms $(MS)) $(if $(DISK),--disk $(DISK)) $(if $(NET),--net $(NET))

drop: ## drop PERCENT of the messages that node N gets from its peers
	@$(cluster) drop $(required_node) $(PERCENT)

heal: ## remove all injected faults, and resume frozen nodes
	@$(cluster) heal

rolling-restart: ## restart the nodes one at a time, without downtime
	@$(cluster) rolling-restart

chaos soak: deps-programs ## inject random faults, or look for leaks (MINUTES=10, SEED=)
	@$(call targets,release,gavel-node gavel gavel-sniff $(if $(filter soak,$@),gavel-web gavel-payment))
	@$(cluster) $@ --minutes $(MINUTES) $(if $(SEED),--seed $(SEED))

field: deps-programs ## test network outages under load (ten minutes; needs root)
	@$(call targets,release,gavel-node gavel gavel-sniff)
	@GAVEL_BIN="$(CURDIR)/build/release/bin" python3 tests/cluster/run.py --field

bench: bench-programs ## run the main benchmarks (RUNS=2: about 90 seconds)
	@build/bin/gavel-bench goals --runs $(RUNS)

bench-limits: bench-programs ## compare bid rates with raw ZeroMQ messages and disk syncs
	@build/bin/gavel-bench limits

bench-features: deps modules ## time each feature at two sizes (ARGS="--only checkout")
	@$(if $(GAVEL_BIN),,$(call targets,release,$(served) gavel-sniff))
	@tools/bench/features/main.py $(ARGS)

bench-programs: deps-programs
	@$(call targets,release,gavel-node gavel-bench)

logs: ## follow the logs of the local cluster, or of node N
	@$(cluster) logs --follow $(node)

bench-peers: deps-programs ## compare with other systems (ARGS="--only etcd --runs 1")
	@$(call targets,release,gavel-node gavel-payment gavel-bench gavel-bench-peers,-D GAVEL_BENCH_PEERS=ON)
	@build/bin/gavel-bench-peers $(ARGS)

bench-python: deps-programs ## compare the Python client with etcd's (ARGS="--runs 1")
	@$(call targets,release,gavel-node gavel)
	@tools/bench/peers/python_clients.py $(ARGS)

test: test-programs ## run the quick tests
	@GAVEL_FEWER_CASES=1 $(call ctest,build/quick,$(busy)) -LE '$(slow)' -E $(call listed,slow)

test-bus: ## run only the quick tests of the bus, without npm
	@$(install) programs $(quick_compiler) test-libraries
	@$(call targets,quick,bus-tests,$(with_tests))
	@GAVEL_FEWER_CASES=1 $(call ctest,build/quick,$(busy)) -L '^bus$$' -E $(call listed,slow)

test-programs: deps-tests tests/web/node_modules
	@$(call targets,quick,quick-tests $(filter-out gavel-bench,$(shipped)),$(with_tests))

# AREA counts only on the command line, so that a variable in the environment cannot skip tests.
area  = $(if $(filter command line,$(origin AREA)),$(AREA))
areas = $(sort $(shell grep -o '^[a-z]*' tests/areas.txt))

check long-tests: ## run all tests, or AREA=bus, sale, books, serve or web
	$(if $(filter-out $(areas),$(area))$(word 2,$(area)),$(error Unknown AREA "$(area)". Choose one of: $(areas)))
	@$(MAKE) --no-print-directory --keep-going -j1 $(if $(area),quick-cluster-tests,WHOLE_UNITS=1 thorough-tests cluster-tests sim-tests)

# The parts of check.
thorough-tests: test-programs
	@$(call ctest,build/quick) -LE '$(slow)'

cluster-tests: deps modules build
	@$(install) webkit
	@cmake --build --preset release -j $(call compilers,release) --target contract_driver
	@$(call ctest,build/release,$(busier)) -L '^cluster$$'

sim-tests: deps build
	@cmake --build --preset release -j $(call compilers,release) --target sim-tests
	@$(call ctest,build/release) -L '^(sim|toolchain)$$'

# What .ci/run adds to test. None of it needs the optimized build.
.PHONY: slow-tests quick-cluster-tests quick-sim-tests
slow-tests: test-programs
	@GAVEL_FEWER_CASES=1 $(call ctest,build/quick,$(busy)) -LE '$(slow)' -R $(call listed,slow)

quick-cluster-tests: deps modules quick
	@GAVEL_FEWER_CASES=1 $(call ctest,build/quick,$(busier)) -L '^cluster$$' $(if $(area),-L '^area-$(area)$$') -E $(call listed,speed)

quick-sim-tests: deps quick
	@$(call targets,quick,gavel-sim sim-tests,$(with_tests))
	@$(call ctest,build/quick) -L '^(sim|toolchain)$$' -E $(call listed,speed)

release-check: ## run or resume the checks for a release (hours; needs root)
	@test -x "$$GAVEL_RELEASED_BIN/gavel-web" -a -x "$$GAVEL_RELEASED_BIN/service" || \
	  { echo "Cannot test the upgrade. Set GAVEL_RELEASED_BIN to a folder with the programs and the example service of the previous release." >&2; exit 1; }
	@tools/make-parts build/release-check lintian check-package check-image serve-trials upgrade-trials \
	  --ignore-manual check-arm64 model 'house-trials SEEDS=$(SEEDS)' 'fuzz SECONDS=$(or $(SECONDS),120)' asan tsan

trials: serve-trials house-trials ## run serve-trials and house-trials (SEEDS=1..2000)

house-trials: deps-tests ## run the model test of the whole house over SEEDS
	@$(call targets,quick,property_house,$(with_tests))
	@GAVEL_HOUSE_SEEDS=$(SEEDS) build/quick/tests/property_house '[seeds]'

.PHONY: upgrade-trials
upgrade-trials: build ## mix today's nodes with those in GAVEL_RELEASED_BIN
	@GAVEL_BIN="$(CURDIR)/build/release/bin" python3 tests/cluster/run.py rolling_upgrade_trial
	@$(call targets,quick,example_service versioned_service,$(with_tests))
	@/usr/bin/python3 -B tests/install/upgrade_trial.py "$(CURDIR)/build/quick/tests/example_service"
	@/usr/bin/python3 -B tests/install/versions_test.py build/quick/tests/versioned_service

.PHONY: sniffer-trials
sniffer-trials: build ## check the diagnosis of random faults (five minutes)
	@GAVEL_BIN="$(CURDIR)/build/release/bin" python3 tests/cluster/run.py diagnosis_trial

serve-trials: deps modules ## test gavel serve on three machines and upgraded (needs root)
	@$(call targets,release,$(served))
	@GAVEL_BIN="$(CURDIR)/build/release/bin" python3 tests/cluster/run.py serve_trial trouble_trial alerts_trial upgrade_trial
	@GAVEL_BIN="$(CURDIR)/build/release/bin" node tests/web/serve.trial.js

screenshots: deps modules ## take the screenshots of the README and the manual again
	@$(install) screenshots
	@$(call targets,release,$(served) gavel-sniff)
	@python3 -B tests/cluster/screens_picture.py tools/docs/screens.svg
	@for test in tutorial sample bank office_payouts gala; do SCREENSHOTS=tools/docs node tests/web/$$test.test.js || exit; done

lintian: package
	@$(install) lintian
	@lintian --allow-root --fail-on error,warning build/package/*.deb

sim: build ## run the simulator over SEEDS (default 1..2000)
	@build/bin/gavel-sim --seeds $(SEEDS) --jobs $(JOBS)
	@build/bin/gavel-sim --seeds $(SEEDS) --jobs $(JOBS) --mode slow

.PHONY: model
model: ## check the protocol with Spin (QUICK=1: only small models)
	@$(install) model
	@python3 -B tests/model/check_test.py
	@python3 -B tests/model/check.py --jobs $(JOBS) $(if $(filter-out 0,$(QUICK)),--quick)

fuzz-programs:
	@$(install) programs fuzz
	@$(call compile,fuzz,-U GAVEL_FUZZ_MINUTES -D GAVEL_FUZZ_SECONDS=$(or $(SECONDS),$$((60 * $(MINUTES)))))

fuzz: fuzz-programs ## fuzz each parser for MINUTES (default 10) or SECONDS
	@$(call ctest,build/fuzz)

# These slow tests add little under a sanitizer: they check the help and the manual, or search for injected bugs.
asan: omitted = commands are NOUN VERB|links of the manual|it is noticed if|injected bugs|deliberate mistake
asan: export LSAN_OPTIONS = suppressions=$(CURDIR)/tests/leaks.supp:print_suppressions=0
asan: deps modules ## run tests under AddressSanitizer and UBSan
	@$(install) fuzz
	@$(call compile,$@) --target quick-tests gavel-pdf gavel-sim
	@build/$@/bin/gavel-sim --seeds 1..20 --jobs $(JOBS)
	@GAVEL_FEWER_CASES=1 tests/sanitized build/$@/reports $(call ctest,build/$@) -LE '$(slow)|^lint$$' -E '$(omitted)'

tsan: export TSAN_OPTIONS = ignore_noninstrumented_modules=1:halt_on_error=1:atexit_sleep_ms=0
tsan: deps modules ## run the tests of code with threads under ThreadSanitizer
	@$(call compile,$@) --target threads-tests
	@tests/sanitized build/$@/reports $(call ctest,build/$@) -L '^threads$$'

lint: slow_checks = clang-analyzer-*,performance-unnecessary-value-param
lint: tidy ## check format, layers and new files (LINT_TIDY=1: all files)
	@clang-format --dry-run -Werror $(sources)
	@python3 tests/lint/architecture.py
	@$(if $(LINT_TIDY),$(call compile,dev) && run-clang-tidy-22 -quiet -p build/dev \
	  -checks='$(slow_checks)' '$(CURDIR)/(common|node|client|tools)/')

tidy: deps modules ## run the linters on new files (ONLY="common/wire node")
	@$(call configure,quick,$(with_tests))
	@python3 tests/lint/new_files.py build/quick $(ONLY)
	@$(if $(ONLY),,npm run --silent --prefix tests/web lint)

# The check of WIRE.md's tables comes last, so that a missing row leaves no other file out of date.
generate: deps-tests tests/web/node_modules ## rewrite the generated files (tools/docs/contributing.md)
	@git diff --exit-code --stat --diff-filter=M HEAD -- 'tests/released/format-*' || \
	  { echo "Released samples must not change. Restore the files above with git restore." >&2; exit 1; }
	@$(call targets,quick,property_wire print_schemas unit_admission trace_scenarios gavel gavel-node gavel-sniff gavel-web,$(with_tests))
	@build/quick/tests/property_wire '[.write]'
	@/usr/bin/python3 -B tools/python/write_messages.py build/quick/tests/print_schemas
	@GAVEL_REWRITE_VERDICTS=1 build/quick/tests/unit_admission
	@build/quick/tests/trace_scenarios '[.write]'
	@GAVEL_BIN="$(CURDIR)/build/quick/bin" npm run --silent --prefix tests/web types
	@python3 -B tools/package/manual_tables.py build/quick/bin
	@build/quick/tests/property_wire '[tables]'

format: deps ## reformat all sources
	@clang-format -i $(sources)

install: install-lib ## install the programs and the library (PREFIX=/usr/local)
	@$(install) programs photos documents
	@$(call targets,release,$(shipped))
	@cmake --install build/release --prefix $(PREFIX) --component programs

install-lib: ## install only the library under PREFIX
	@$(install) library
	@$(call compile,library)
	@cmake --install build/library --prefix $(PREFIX) --component library

package: ## build Debian packages into build/package/ (REVISION=2)
	@$(install) programs documents package
	@$(call targets,release,$(shipped) gavel_group gavel_group_client gavel_server)
	@tools/package/build $(REVISION)

check-package: package ## test the packages in containers (five minutes; needs root)
	@$(install) check-package
	@tests/install/packages_test

.PHONY: image check-image check-lab-image check-arm64
image: ## build the container image localhost/gavel (BASE=IMAGE)
	@tools/package/build-image

check-image: check-lab-image package ## test both images and both Compose files (needs root)
	@$(install) check-image
	@tests/install/check_image

check-lab-image: ## build the lab's image, and run the demo in it (needs root)
	@$(install) check-lab-image
	@tests/install/check_image lab

check-arm64: bus ## test an emulated arm64 node among x86 nodes (needs root)
	@$(install) quick-compiler check-arm64
	@tests/install/arm64_sysroot
	@$(call compile,arm64) --target $(bus)
	@python3 -B tests/install/arm64_test.py

# This avoids $(cluster), which is an error outside Linux. A state file that cannot be read must not prevent the removal.
clean: ## stop the local cluster, and remove all build output
	@test ! -f build/cluster/cluster.json || tools/cluster/cluster down || true
	@rm -rf build $(modules)

.PHONY: generate thorough-tests house-trials help screenshots serve serve-trials quick test-programs release-check lintian trials deps-quick deps deps-programs deps-tests modules deps-peers build all demo up shop sale web down status kill-leader kill partition slow drop heal rolling-restart chaos soak field bench bench-features bench-limits bench-peers bench-python bench-programs logs test long-tests cluster-tests sim-tests check sim fuzz-programs fuzz asan tsan lint tidy format install install-lib package check-package clean
