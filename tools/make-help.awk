# Prints `make help`: the Makefile's targets that have a "## description", in groups.

function group(title, targets,    names, count, i, lines) {
  count = split(targets, names, " ")
  for (i = 1; i <= count; i++) {
    if (names[i] in line) lines = lines line[names[i]]
    delete line[names[i]]
  }
  if (lines != "") printf "%s%s:\n%s", (groups++ ? "\n" : ""), title, lines
}

# Fits a description into 80 columns. It breaks before a parenthesis if it can, and otherwise between words.
function folded(text,    start) {
  if (length(text) <= 60) return text
  start = substr(text, 1, 61)
  if (!match(start, / \(/) && !match(start, / [^ ]*$/)) return text
  start = substr(text, 1, RSTART - 1)
  return sprintf("%s\n%20s%s", start, "", folded(substr(text, length(start) + 2)))
}

/^[a-z][a-z -]*:.*## / {
  rule = substr($0, 1, index($0, ":") - 1)
  split(rule, words, " ")
  line[words[1]] = sprintf("  %-17s %s\n", rule, folded(substr($0, index($0, "## ") + 3)))
  all = all " " words[1]
}

END {
  group("Everyday", "lab bid sniff kill-leader status down demo test test-bus help")
  group("Local cluster", "up add restart rolling-restart logs sale shop web")
  group("Several machines", "node")
  group("Faults (name a node with N=2 or NODE=2)", "kill freeze thaw isolate partition slow drop heal")
  group("Build and install", "serve build quick bus all install install-lib package image deps clean")
  group("Checks", "check model lint tidy format generate sim chaos field fuzz asan tsan trials serve-trials house-trials sniffer-trials check-package check-image check-lab-image check-arm64 release-check")
  group("Benchmarks", "bench bench-features bench-limits bench-peers bench-python deps-peers")
  group("Other", all)
}
