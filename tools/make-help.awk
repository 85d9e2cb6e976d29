# Prints `make help`: the Makefile's targets that have a "## description", in groups.

function group(title, targets,    names, count, i, lines) {
  count = split(targets, names, " ")
  for (i = 1; i <= count; i++) {
    if (names[i] in line) lines = lines line[names[i]]
    delete line[names[i]]
  }
  if (lines != "") printf "%s%s:\n%s", (groups++ ? "\n" : ""), title, lines
}

/^[a-z][a-z -]*:.*## / {
  rule = substr($0, 1, index($0, ":") - 1)
  split(rule, words, " ")
  line[words[1]] = sprintf("  %-17s %s\n", rule, substr($0, index($0, "## ") + 3))
  all = all " " words[1]
}

END {
  group("Everyday", "bid sniff kill-leader status down demo test test-bus help")
  group("Local cluster", "up add restart rolling-restart logs sale shop web")
  group("Faults (name a node with N=2 or NODE=2)", "kill partition slow drop heal")
  group("Build and install", "serve build quick bus all install install-lib package image deps clean")
  group("Checks", "check lint tidy format generate sim chaos field fuzz asan tsan trials serve-trials house-trials sniffer-trials check-package check-image release-check")
  group("Benchmarks", "bench bench-limits bench-peers deps-peers")
  group("Other", all)
}
