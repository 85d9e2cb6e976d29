#include <catch2/catch.hpp>

#include "common/base/phrase.hpp"

namespace gavel {
namespace {

TEST_CASE("a phrase keeps its code and values, and never reads a value as a placeholder") {
  const Phrase remark = phrase("{1} has {0}", "{1}", phrase("line {0}", 7));
  CHECK(remark.text() == "line 7 has {1}");
  CHECK(remark.code() == "{1} has {0}");
  CHECK(remark.values().at(0).code().empty());
  CHECK(remark.values().at(1).code() == "line {0}");
}

TEST_CASE("appended phrases form a flat sequence without empty parts") {
  Phrase list;
  list.append({}).append(Phrase::field("title")).append({}).append(Phrase("b"), ", ").append(phrase("c {0}", 1));
  CHECK(list.text() == "title, b; c 1");
  CHECK(list.code().empty());
  REQUIRE(list.values().size() == 5);
  CHECK(list.values().front().code() == "field");
  CHECK(list.values().back().code() == "c {0}");
}

TEST_CASE("an error keeps its phrase until its message is changed") {
  Error error = fail("too_long"_code, phrase("line {0}", 7)).value();
  CHECK(error.message == "line 7");
  CHECK(error.refusal == "too_long");
  CHECK(Phrase(error).code() == "line {0}");
  error.message += " of the file";
  CHECK(Phrase(error).text() == "line 7 of the file");
  CHECK(Phrase(error).code().empty());
}

}  // namespace
}  // namespace gavel
