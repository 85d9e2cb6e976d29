// Checks vectors.json and the tables of WIRE.md against the code. `make generate` runs the test case "[.write]", which
// keeps the released vectors and generates all others.
#include <sodium.h>

#include <algorithm>
#include <array>
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>

#include "common/base/hex.hpp"
#include "common/base/print.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/services/auction_chain.hpp"
#include "tests/property/wire_grammar.hpp"
#include "tests/property/wire_messages.hpp"

namespace gavel::wire {
namespace {

struct Vector {
  std::string family;
  std::string kind;
  std::string text;
  Bytes bytes;

  std::string heading() const { return family + ' ' + kind + ' ' + text; }
};

std::filesystem::path in_checkout(const std::string& path) {
  return std::filesystem::path(__FILE__).parent_path() / "../.." / path;
}

std::filesystem::path vectors_file() { return in_checkout("common/wire/vectors.json"); }

std::vector<std::string> lines_in(const std::filesystem::path& path) {
  std::ifstream stream(path);
  INFO(path);
  REQUIRE(stream);
  std::vector<std::string> lines;
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

std::vector<std::string> lines_of_wire_md() { return lines_in(in_checkout("common/wire/WIRE.md")); }

/// The string that follows `"key": ` in a line of vectors.json.
std::string string_after(const std::string& line, const std::string& key) {
  const std::string opening = '"' + key + "\": \"";
  std::string out;
  for (std::size_t i = line.find(opening) + opening.size(); line.at(i) != '"'; ++i)
    out += line.at(line[i] == '\\' ? ++i : i);
  return out;
}

/// Reads the lines that vectors_json() writes. A JSON library would take longer to compile than this whole file.
std::vector<Vector> stored_vectors() {
  constexpr std::string_view kKindKey = "\"kind\": ";
  std::vector<Vector> out;
  for (const auto& line : lines_in(vectors_file())) {
    if (line.starts_with("{\"family\": ")) {
      const std::size_t start = line.find(kKindKey) + kKindKey.size();
      const std::string kind = line.substr(start, line.find(',', start) - start);
      out.push_back({string_after(line, "family"), kind == "null" ? "-" : kind, string_after(line, "message"), {}});
    } else if (line.starts_with(" \"hex\": ") && !out.empty()) {
      out.back().bytes = from_hex(string_after(line, "hex")).value();
    }
  }
  return out;
}

/// Identifies a vector in the lists of released vectors. tests/released/write_samples.py computes the same.
std::string fingerprint_of(const Vector& vector) {
  const std::string text = vector.heading() + ' ' + in_hex(vector.bytes);
  const std::vector<unsigned char> input(text.begin(), text.end());
  std::array<unsigned char, crypto_hash_sha256_BYTES> hash{};
  crypto_hash_sha256(hash.data(), input.data(), input.size());
  return in_hex(Bytes(hash.begin(), hash.begin() + 8)) + ' ' + vector.text.substr(0, vector.text.find('{'));
}

std::set<std::string> released_fingerprints() {
  std::set<std::string> out;
  for (const auto& folder : std::filesystem::directory_iterator(in_checkout("tests/released")))
    if (const auto list = folder.path() / "vectors.txt"; folder.is_directory() && std::filesystem::exists(list))
      for (const auto& line : lines_in(list)) out.insert(line);
  REQUIRE(!out.empty());
  return out;
}

std::string in_quotes(BytesView text) {
  std::string out = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') out += '\\';
    out += c;
  }
  return out + '"';
}

/// Numbers as strings, for JavaScript has no room for them; byte strings as {"hex": ...}.
std::string json_of(Value value) {
  if (value.is_nil()) return "null";
  if (const auto boolean = value.boolean()) return *boolean ? "true" : "false";
  if (const auto number = value.number()) return in_quotes(std::to_string(*number));
  if (const auto number = value.signed_number()) return in_quotes(std::to_string(*number));
  if (const auto bytes = value.bin()) return "{\"hex\": " + in_quotes(in_hex(*bytes)) + "}";
  std::string out;
  for (std::size_t i = 0; i < value.elements().value(); ++i) out += (i > 0 ? ", " : "") + json_of(value[i]);
  return "[" + out + "]";
}

std::string digest_json(Digest before, const Bytes& bytes) {
  return "{\"seed\": " + in_quotes(hex(before.value)) + ", \"hex\": " + in_quotes(in_hex(bytes)) +
         ", \"digest\": " + in_quotes(hex(digest_of(before, bytes).value)) + "}";
}

/// The audit chain of an auction with one bid.
std::vector<std::string> digests() {
  const Money start{2000, {}};
  const auction::Terms terms{.auction = "lot-7",
                             .item = "lot-7",
                             .title = "A lamp",
                             .seller = "eve",
                             .start_price = start,
                             .increment = {100, {}},
                             .start = {1'700'000'000'000'000},
                             .end = {1'700'000'300'000'000}};
  const auction::BidRecord bid{.ordinal = 1,
                               .slot = {8},
                               .time = {1'700'000'012'345'678},
                               .bidder = "ann",
                               .amount = {12050, {}},
                               .session = {0x700000},
                               .request = {1},
                               .chain = {}};
  const auction::Outcome outcome{
      .winner = "ann", .price = bid.amount, .bids = 1, .slot = {9}, .closed_at = terms.end, .chain = {}};
  const Digest first = auction::chain_start(terms);
  const Digest second = auction::chain_next(first, bid);
  REQUIRE(auction::chain_close(second, outcome) == digest_of(second, encode(outcome)));
  return {digest_json({}, encode(terms)), digest_json(first, encode(bid)), digest_json(second, encode(outcome))};
}

std::string vectors_json(const std::vector<Vector>& vectors) {
  std::string out = "{\n\"vectors\": [";
  std::string comma = "\n";
  for (const auto& vector : vectors) {
    const auto document = Document::parse(vector.bytes, kAtRest);
    REQUIRE(document);
    out += comma + "{\"family\": " + in_quotes(vector.family) +
           ", \"kind\": " + (vector.kind == "-" ? "null" : vector.kind) + ", \"message\": " + in_quotes(vector.text) +
           ",\n \"value\": " + json_of(document->root()) + ",\n \"hex\": " + in_quotes(in_hex(vector.bytes)) + "}";
    comma = ",\n";
  }
  out += "\n],\n\"digests\": [";
  comma = "\n";
  for (const auto& digest : digests()) out += std::exchange(comma, ",\n") + digest;
  return out + "\n]\n}\n";
}

std::string kind_of(const Message& message) { return message.kind == 0 ? "-" : std::to_string(message.kind); }

/// How the rows of WIRE.md's tables begin.
std::vector<std::string> rows() {
  std::vector<std::string (*)(Types&)> layouts;  // in the order of all_messages()
  const auto add = [&]<class... T>(std::type_identity<std::variant<T...>>) {
    layouts.insert(layouts.end(), {&layout_of<T>...});
  };
  for_each_family([&](std::string_view /*family*/, Form /*form*/, auto messages) { add(messages); });
  add(std::type_identity<Record>{});
  REQUIRE(layouts.size() == all_messages().size());

  Types types;
  std::vector<std::string> out;
  for (const auto& message : all_messages())
    out.push_back("| " + kind_of(message) + " | `" + std::string(message.name) + "` | `" + layouts[out.size()](types) +
                  "` |");
  for (const auto& [name, layout] : types) out.push_back("| `" + name + "` | `" + layout + "` |");
  return out;
}

const Message* message_of(const Vector& vector) {
  const auto name = vector.text.substr(0, vector.text.find('{'));
  const auto& all = all_messages();
  const auto it = std::find_if(all.begin(), all.end(),
                               [&](const Message& m) { return m.family == vector.family && m.name == name; });
  return it == all.end() ? nullptr : &*it;
}

/// Why the code no longer reads and writes a vector as it is stored, or nothing if it does.
std::string mismatch_of(const Vector& vector) {
  const Message* message = message_of(vector);
  if (message == nullptr) return "its message no longer exists";
  if (kind_of(*message) != vector.kind) return "its kind is now " + kind_of(*message);
  const auto specimen = message->read(vector.bytes);
  if (!specimen) return "it cannot be decoded: " + specimen.error().message;
  if (specimen->text != vector.text) return "it is now decoded as " + specimen->text;
  if (specimen->bytes != vector.bytes) return "it is now encoded as " + in_hex(specimen->bytes);
  return {};
}

/// The released vectors among `stored`. Fails if one of them is missing, was edited, or no longer matches the code.
Result<std::vector<Vector>> released_among(const std::vector<Vector>& stored, std::set<std::string> fingerprints) {
  std::vector<Vector> out;
  for (const auto& vector : stored) {
    if (fingerprints.erase(fingerprint_of(vector)) == 0) continue;
    if (const std::string why = mismatch_of(vector); !why.empty())
      return fail("the released vector '" + vector.heading() + "' would change: " + why +
                  ". Undo the change to the message. Add fields only at its end, behind an unreleased feature level");
    out.push_back(vector);
  }
  if (!fingerprints.empty())
    return fail("the released vector '" + *fingerprints.begin() +
                "' was edited or removed. Restore vectors.json from git, and run `make generate`");
  return out;
}

/// The released vectors, followed by one for each message whose current layout they do not show.
std::vector<Vector> current_vectors() {
  const auto released = released_among(stored_vectors(), released_fingerprints());
  if (!released) FAIL(released.error().message);
  std::vector<Vector> out = *released;
  std::set<std::pair<std::string, Bytes>> shown;  // A message can belong to several families.
  for (const auto& vector : out) shown.emplace(vector.text, vector.bytes);
  for (const auto& message : all_messages()) {
    CountingSource source;
    const Specimen specimen = message.make(source);
    if (shown.emplace(specimen.text, specimen.bytes).second)
      out.push_back({std::string(message.family), kind_of(message), specimen.text, specimen.bytes});
  }
  return out;
}

}  // namespace

TEST_CASE("each vector is decoded to its text, and encoded to the same bytes") {
  for (const auto& vector : stored_vectors()) {
    INFO(vector.heading());
    CHECK(mismatch_of(vector) == "");
  }
}

TEST_CASE("vectors.json has every released vector, a current one for each message, and the computed digests") {
  std::ifstream stream(vectors_file());
  const std::string written(std::istreambuf_iterator<char>(stream), {});
  INFO("Run `make generate`, and review the diff of vectors.json.");
  CHECK((written == vectors_json(current_vectors())));
}

TEST_CASE("the generator refuses to change a released vector, and drops an unreleased one") {
  const Vector intact = stored_vectors().front();
  Vector stale = intact;
  stale.bytes.pop_back();
  const auto failure = [](const Vector& stored, const Vector& released) {
    const auto kept = released_among({stored}, {fingerprint_of(released)});
    return kept ? std::string() : kept.error().message;
  };
  CHECK(failure(intact, intact) == "");
  CHECK_THAT(failure(stale, stale), Catch::Contains("would change"));
  CHECK_THAT(failure(stale, intact), Catch::Contains("was edited or removed"));
  CHECK(released_among({stale, intact}, {fingerprint_of(intact)}).value().size() == 1);
}

TEST_CASE("the example exchange of WIRE.md lists the first vectors") {
  const auto lines = lines_of_wire_md();
  const auto vectors = stored_vectors();
  auto line = std::ranges::find(lines, vectors.front().heading());
  REQUIRE(line != lines.end());
  for (std::size_t i = 0; line != lines.end() && *line != "```"; ++line, ++i) CHECK(*line == vectors.at(i).heading());
}

TEST_CASE("writes vectors.json", "[.write]") {
  const std::string json = vectors_json(current_vectors());  // A failure must leave the file as it is.
  std::ofstream stream(vectors_file());
  REQUIRE((stream << json << std::flush).good());
}

TEST_CASE("each message has a number of its own") {
  std::map<std::uint64_t, std::string_view> names;
  std::map<std::uint64_t, std::string> families;
  for (const auto& message : all_messages()) {
    if (message.kind == 0) continue;
    INFO(message.kind << " is " << message.name << " of " << message.family << " and of " << families[message.kind]);
    const auto [it, is_new] = names.emplace(message.kind, message.name);
    CHECK(it->second == message.name);
    const auto service = [](std::string_view family) { return family.substr(0, family.find('-')); };
    if (!is_new) CHECK(service(families[message.kind]) == service(message.family));
    families[message.kind] = message.family;
  }
}

TEST_CASE("each message has a number in the range of its service, and no two ranges overlap") {
  for (const auto& message : all_messages()) {
    if (message.kind == 0) continue;
    INFO(message.family << " " << message.name);
    const std::string_view service = message.family.substr(0, message.family.find('-'));
    const bool is_service = std::ranges::count(kServiceKinds, service, &ServiceKinds::service) > 0;
    CHECK(service_of_kind(message.kind) == (is_service ? service : "bus"));
  }
  for (std::uint64_t kind = 0; kind <= kKindLimit; ++kind)
    REQUIRE(std::ranges::count_if(kServiceKinds, [kind](const auto& one) { return one.contains(kind); }) <=
            (kind < kKindLimit ? 1 : 0));
}

TEST_CASE("the tables of WIRE.md have the layout of each message and of each type", "[tables]") {
  const auto lines = lines_of_wire_md();
  for (const auto& row : rows())
    if (std::ranges::none_of(lines, [&](const auto& line) { return line.starts_with(row); }))
      FAIL_CHECK("Add or update this row in WIRE.md, with a description:\n" << row);
  SUCCEED();
}

}  // namespace gavel::wire
