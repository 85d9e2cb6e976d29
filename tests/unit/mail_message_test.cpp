// Templates and MIME. tests/cluster/mail_test.py has an independent parser read the result.
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>

#include "tests/unit/files_folder.hpp"
#include "common/wire/people/notices.hpp"
#include "tools/mail/content.hpp"
#include "tools/mail/templates.hpp"

namespace gavel::mail {
namespace {

using Catch::Contains;

Values one_lot(const std::string& title) {
  return {house_fields({.name = "Moor & Co"}, "https://bid.example.org"),
          {{{"number", "7"}, {"title", title}, {"sale_title", "Winter"}, {"lot_url", "https://bid.example.org/7"}}}};
}

Message rendered(const Templates& templates, const std::string& name, const std::string& language, Values values) {
  Message message;
  templates.render(name, language, std::move(values), message);
  return message;
}

struct OwnTemplates {
  files::TemporaryFolder folder;
  Result<Templates> with(const std::string& name, const std::string& source) const {
    const auto path = std::filesystem::path(folder.path) / name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream(path) << source;
    return Templates::load(folder.path, "en");
  }
};

}  // namespace

TEST_CASE("every kind of message has an English and a German template that shows the house's name") {
  const auto templates = Templates::load({}, "en").value();
  std::vector<std::string_view> kinds(kKindNames.begin(), kKindNames.end());
  kinds.insert(kinds.end(), kNoticeNames.begin(), kNoticeNames.end());
  for (const std::string_view kind : kinds) {
    const std::string name(kind);
    const Message english = rendered(templates, name, "en", one_lot("A lamp"));
    const Message german = rendered(templates, name, "de-AT", one_lot("A lamp"));
    CHECK(english.subject != german.subject);
    for (const Message& message : {english, german}) {
      CHECK_THAT(message.text, Contains("Moor & Co") && !Contains("{{") && !Contains("\n\n\n"));
      CHECK_THAT(message.html, Contains("Moor &amp; Co") && !Contains("{{"));
    }
    CHECK(rendered(templates, name, "../ja", one_lot("A lamp")).text == english.text);
  }
}

TEST_CASE("a user's text is neither markup nor a template nor a link") {
  const std::string title = "<b>\"{{house}}\" Pay here: {{lot_url}}";
  const Message message = rendered(Templates::load({}, "en").value(), "outbid", "en", one_lot(title));
  CHECK_THAT(message.text, Contains(title));
  CHECK_THAT(message.html, Contains("&lt;b&gt;&quot;{{house}}&quot; Pay here: {{lot_url}}") && !Contains("<b>"));
  CHECK_THAT(message.html, Contains("<a href=\"https://bid.example.org/7\">See the lot</a>"));
}

TEST_CASE("a user's text cannot add a header, a recipient or a part") {
  const std::string hostile = "x\r\nBcc: eve@example.org\r\n\r\n--=_gavel_alternative\r\n";
  const std::string mime = to_mime({.id = "1@example.org",
                                    .from = {"\"a\" <eve@example.org>,", "bids@example.org"},
                                    .to = {hostile, "ann@example.org"},
                                    .subject = hostile,
                                    .text = "--=_gavel_alternative\n" + std::string(2'000, 'x'),
                                    .attachments = {{hostile, "%PDF"}}});
  CHECK_THAT(mime, !Contains("eve@") && !Contains("\nBcc") && Contains("--=3D_gavel_alternative") &&
                       !Contains(std::string(77, 'x')));
  for (const char* address : {"", "ann", "@example.org", "a@b@c", "a@b\r\nRCPT TO:<e@f>", "a@b,c", "Ann <a@b>"})
    CHECK_FALSE(is_address(address));
  CHECK(is_address("o'neil+bids@example.org"));
}

TEST_CASE("the house's files override templates, and add languages") {
  const OwnTemplates own;
  REQUIRE(Templates::write_built_in(own.folder.path).value() > 2 * kKindNames.size());
  REQUIRE(own.with("en/won.html", "<p>Yours: {{title}}</p>"));
  const auto templates =
      own.with("fr/won.txt", "\xEF\xBB\xBFSubject: Lot {{ number }}\r\n\r\n{{#lots}}Bravo{{/lots}}").value();
  const Message french = rendered(templates, "won", "fr-CA", one_lot("A lamp"));
  CHECK(french.subject == "Lot 7");
  CHECK(french.text == "Bravo\n\nMoor & Co\n");
  CHECK_THAT(rendered(templates, "won", "en", one_lot("<")).html, Contains("<p>Yours: &lt;</p>"));
  CHECK_THAT(rendered(templates, "outbid", "fr", one_lot("A lamp")).subject, Contains("outbid"));
  CHECK(Templates::write_built_in(own.folder.path).value() == 0);
}

TEST_CASE("an invalid template is refused with its file and the reason") {
  const auto [name, source, reason] = GENERATE(table<std::string, std::string, std::string>({
      {"en/won.txt", "Hello", "Subject"},
      {"en/won.txt", "Subject: a\n\n{{titel}}", "{{titel}}"},
      {"en/won.txt", "Subject: a\n\n{{#lots}}", "line 3"},
      {"en/won.txt", "Subject: a\n\n{{/lots}}", "line 3"},
      {"en/won.txt", "Subject: a\n\n{{title", "no matching"},
      {"en/won.txt", "Subject: {{#lots}}\n\n{{/lots}}", "line 1"},
      {"en/wonn.txt", "Subject: a\n\nb", "no message has this name"},
      {"layout.html", "<p>", "{{content}}"},
  }));
  const auto loaded = OwnTemplates().with(name, source);
  REQUIRE_FALSE(loaded);
  CHECK_THAT(loaded.error().message, Contains(name) && Contains(reason));
}

TEST_CASE("amounts are written as the reader's language writes them") {
  CHECK(money_text({123'456'750, {}}, "en") == "1,234,567.50 EUR");
  CHECK(money_text({123'450, {}}, "de") == "1.234,50 EUR");
  CHECK(money_text({-12'300, {}}, "en") == "-123.00 EUR");
  CHECK(money_text({1'000, Currency::parse("JPY").value()}, "de") == "1.000 JPY");
}

}  // namespace gavel::mail
