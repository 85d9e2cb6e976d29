// The parts of the web server that need no connection: header syntax, search, escaping and the cache of files.
#include <catch2/catch.hpp>

#include "client/web/http/address_range.hpp"
#include "client/web/http/headers.hpp"
#include "client/web/photos/file_cache.hpp"
#include "client/web/storefront/html.hpp"
#include "client/web/storefront/search_index.hpp"

namespace gavel::web {

TEST_CASE("an address range contains exactly the addresses with its prefix") {
  const auto contains = [](const char* range, const char* address) {
    return AddressRange::parse(range).value().contains(address);
  };
  CHECK(contains("172.16.0.0/12", "172.31.255.255"));
  CHECK_FALSE(contains("172.16.0.0/12", "172.32.0.0"));
  CHECK(contains("172.16.0.0/12", "::ffff:172.16.0.1"));
  CHECK(contains("10.0.0.1", "10.0.0.1:4000"));
  CHECK_FALSE(contains("10.0.0.1", "10.0.0.2"));
  CHECK(contains("0.0.0.0/0", "192.0.2.1"));
  CHECK_FALSE(contains("0.0.0.0/0", "2001:db8::1"));
  CHECK_FALSE(contains("0.0.0.0/0", "unknown"));
  CHECK(contains("fc00::/7", "[fd00::1]:443"));
  CHECK_FALSE(contains("fc00::/7", "fe00::1"));
  for (const char* wrong : {"", "/8", "10.0.0.0/", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.0/8x", "::/129", "10.0.0"})
    CHECK_FALSE(AddressRange::parse(wrong));
}

TEST_CASE("an HTTP date has the format of RFC 9110") { CHECK(http_date(784111777) == "Sun, 06 Nov 1994 08:49:37 GMT"); }

TEST_CASE("search ignores case, accents and plurals, and ranks the number and the heading first") {
  using Lots = std::vector<std::string>;
  SearchIndex index;
  index.add("1", "Case for a violin", "By DÜRER, plate 7.");
  index.add("2", "Bow", "For violins. Œuvre of Søren, Łódź.");
  index.add("7", "Violin; a study and a knife", "青花瓷瓶");
  index.add("7.1", "Ваза", "A lot of 2 ﬁne glasses.");
  CHECK(index.find("violins") == Lots{"1", "7", "2"});
  CHECK(index.find("viol CASE") == Lots{"1"});
  CHECK(index.find("durer") == Lots{"1"});
  CHECK(index.find("Du\xCC\x88rer") == Lots{"1"});
  CHECK(index.find("oeuvre soren lodz") == Lots{"2"});
  CHECK(index.find("studies knives") == Lots{"7"});
  CHECK(index.find("花瓷") == Lots{"7"});
  CHECK(index.find("ВАЗА fine") == Lots{"7.1"});
  CHECK(index.find("7") == Lots{"7", "1"});
  CHECK(index.find("Lot 7") == Lots{"7"});
  CHECK(index.find("lot no. 7.1") == Lots{"7.1"});
  CHECK(index.find("lot of glass") == Lots{"7.1"});
  CHECK(index.find("iolin") == Lots{"1", "7", "2"});
  CHECK(index.find("io").empty());
  CHECK(index.find("\xFF bow") == Lots{"2"});
  CHECK(index.find("").size() == 4);
  index.add("8", "O’Brien's harp", "Ex d'Öttingen and Mu\xCC\x88ller.");
  CHECK(index.find("duerer") == Lots{"1"});
  for (const char* typed : {"obrien", "o'brien", "brien", "doettingen", "dottingen", "oettingen", "mueller", "muller"})
    CHECK(index.find(typed) == Lots{"8"});
}

TEST_CASE("a page's placeholders are filled once, and an excerpt ends between characters") {
  CHECK(filled_in("{{a}} {{b}} {{c}} {{", {{"a", "{{b}}"}, {"b", "2"}}) == "{{b}} 2 {{c}} {{");
  CHECK(script_escaped(R"("</script>")") == R"("\u003c/script>")");
  CHECK(excerpt_of(" a\n\n b") == "a b");
  std::string euros;
  for (int i = 0; i < 100; ++i) euros += "€";
  CHECK(excerpt_of(euros) == euros.substr(0, 198) + "…");
}

TEST_CASE("the file cache evicts the least recently used files, and never exceeds its size") {
  FileCache cache(10);
  cache.add("a", share(Bytes(4, 'a')));
  cache.add("b", share(Bytes(4, 'b')));
  REQUIRE(cache.find("a"));
  cache.add("c", share(Bytes(4, 'c')));
  cache.add("d", share(Bytes(11, 'd')));
  CHECK(cache.find("a"));
  CHECK_FALSE(cache.find("b"));
  CHECK(cache.find("c"));
  CHECK_FALSE(cache.find("d"));
}

}  // namespace gavel::web
