// Templates and MIME. tests/cluster/mail_test.py has an independent parser read the result.
#include <catch2/catch.hpp>
#include <filesystem>
#include <fstream>

#include "common/wire/people/notices.hpp"
#include "tests/unit/node/files/files_folder.hpp"
#include "tools/mail/content.hpp"
#include "tools/mail/greeting.hpp"
#include "tools/mail/refusals.hpp"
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
  kinds.insert(kinds.end(), {"restored", "returning_guest", "existing_account"});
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

TEST_CASE("a message has the person's language, or else the configured one, or else that of the house") {
  const auto usual = Templates::load({}, {}).value();
  CHECK(usual.language_for("outbid", "", "de-CH") == "de");
  CHECK(usual.language_for("outbid", "fr", "de") == "de");
  CHECK(usual.language_for("outbid", "en-GB", "de") == "en");
  CHECK(usual.language_for("outbid", "", "fr") == "en");
  CHECK(Templates::load({}, "en").value().language_for("outbid", "", "de") == "en");
}

TEST_CASE("a user's text is neither markup nor a template nor a link") {
  const std::string title = "<b>\"{{house}}\" Pay here: {{lot_url}}";
  const Message message = rendered(Templates::load({}, "en").value(), "outbid", "en", one_lot(title));
  CHECK_THAT(message.text, Contains(title));
  CHECK_THAT(message.html, Contains("&lt;b&gt;&quot;{{house}}&quot; Pay here: {{lot_url}}") && !Contains("<b>"));
  CHECK_THAT(message.html, Contains(" href=\"https://bid.example.org/7\">See the lot</a>"));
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
      {"en/won.txt", "Subject: a\n\nGr\xfc\xdf Gott", "line 3 is not UTF-8"},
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

TEST_CASE("a message has the logo, each lot's picture and one button") {
  const auto templates = Templates::load({}, "en").value();
  const auto button_in = [&](const std::string& name, const Values& values) {
    const std::string html = rendered(templates, name, "de", values).html;
    const auto at = html.find("class=\"button\"");
    REQUIRE(at != std::string::npos);
    CHECK(at == html.rfind("class=\"button\""));
    return html.substr(at, html.find('>', at) - at);
  };
  Values values = one_lot("A lamp");
  CHECK_THAT(rendered(templates, "won", "en", values).html, !Contains("<img"));
  for (const std::string name : {"logo", "sale", "documents"}) values.fields[name + "_url"] = "/" + name;
  values.lots.front()["picture_url"] = "/lamp";
  CHECK_THAT(rendered(templates, "won", "en", values).html, Contains("src=\"/logo\"") && Contains("src=\"/lamp\""));
  CHECK_THAT(button_in("won", values), Contains("bid.example.org/7"));
  const std::string outbid = rendered(templates, "outbid", "en", values).html;
  CHECK(outbid.find("class=\"button\"") < outbid.find("/lamp"));
  values.lots.push_back({{"number", "8"}});
  values.fields["several"] = "yes";
  for (const char* name : {"won", "outbid", "closing", "withdrawn", "offered"})
    CHECK_THAT(button_in(name, values), Contains("/sale"));
  CHECK_THAT(button_in("invoice", values), Contains("/documents"));
  values.fields.insert({{"amount_due", "5,00 EUR"}, {"pay_url", "/pay"}});
  for (const char* name : {"invoice", "reminder"}) CHECK_THAT(button_in(name, values), Contains("/pay"));
}

TEST_CASE("a refusal is judged by its step and its words") {
  using enum SmtpStep;
  const auto check = [](Scope scope, SmtpStep step, std::initializer_list<const char*> responses) {
    for (const char* response : responses) {
      INFO(response);
      CHECK(judge_refusal(step, response).scope == scope);
    }
  };
  check(Scope::account, greeting, {"554 no service", "421 too busy"});
  check(Scope::account, login, {"535 5.7.8 no", "454 4.7.0 later"});
  check(Scope::account, sender, {"553 not yours", "451 later", "552 daily quota used up"});
  for (const SmtpStep step : {data, confirmation})
    check(Scope::account, step,
          {"550-5.4.5 See 550 5.4.5 our help", "454 Throttling failure", "554 5.2.252 denied",
           "554 5.2.0 SubmissionQuotaExceededException", "554 Address is not verified", "550 5.7.1 Relaying denied"});
  check(Scope::unclear, recipient,
        {"550 5.4.5 used up", "554 5.7.1 Relay access denied", "530 log in", "451 later", "550 no",
         "550 5.1.0 <a@b.example>: Sender address rejected: User unknown"});
  check(Scope::unclear, confirmation, {"554 5.7.1 this looks like spam", "554 <daily.quota@sender.example> refused"});
  check(Scope::message, sender, {"552 5.3.4 too much"});
  check(Scope::message, recipient,
        {"550 5.1.1 <sender@quota.example>: User unknown in relay recipient table", "550 No such user",
         "452 4.2.2 over quota", "450 4.1.2 Domain not found"});
  check(Scope::message, confirmation, {"552 message too large", "553 5.6.7 not ASCII", "550 virus found"});
  check(Scope::unclear, confirmation, {"554 5.6.0 malformed", "550 5.6.11 invalid characters", "550 no MX record"});
  check(Scope::message, recipient,
        {"556 no", "550-Mailbox unavailable 550 invalid DNS MX record", "550 5.4.4 Unable to route",
         "553 Invalid domain name"});
  check(Scope::unclear, recipient,
        {"550 Sender has no MX record", "550 Your domain does not resolve", "550 Invalid domain in MAIL FROM",
         "553 that domain isn't in my list of allowed rcpthosts"});
  CHECK(judge_refusal(recipient, "550 5.1.1 gone").outcome == Outcome::rejected);
  CHECK(judge_refusal(recipient, "452 4.2.2 full").outcome == Outcome::deferred);
  CHECK(without_address("554 <Ann@xn--mller-kva.example>: no", "ann@müller.example") == "554 <recipient>: no");
}

TEST_CASE("trouble with the sender's host, domain or mailbox is not blamed on a recipient") {
  using enum SmtpStep;
  for (const auto& [step, response] :
       {std::pair(recipient, "550 5.7.1 <bid>: Helo command rejected: Host not found"),
        {recipient, "550 SPF record not found"},
        {confirmation, "550 Domain does not exist"},
        {confirmation, "550 5.2.1 Account disabled"},
        {confirmation, "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException"},
        {sender, "552 5.7.1 Sender rejected"}}) {
    INFO(response);
    CHECK(judge_refusal(step, response).scope != Scope::message);
  }
}

TEST_CASE("the advice distinguishes a provider that refuses all passwords from a wrong password") {
  for (const char* response : {"550 5.7.30 Not supported", "535 5.7.139 Basic authentication is disabled here",
                               "535 5.7.139 SmtpClientAuthentication is disabled"})
    CHECK_THAT(judge_refusal(SmtpStep::login, response).reason, Contains("a relay or another provider"));
  CHECK_THAT(judge_refusal(SmtpStep::login, "535 5.7.139 Wrong credentials").reason, Contains("check --smtp-user"));
}

TEST_CASE("international domains are sent in ASCII form") {
  Message message{
      .from = {"", "bids@straße.example"}, .to = {"Ann", "Ann@MÜLLER.example"}, .reply_to = "a@bücher.example"};
  CHECK_THAT(to_mime(message), Contains("From: bids@xn--strae-oqa.example") &&
                                   Contains("<Ann@xn--mller-kva.example>") &&
                                   Contains("Reply-To: a@xn--bcher-kva.example"));
  CHECK_FALSE(needs_smtputf8(message));
  message.to.address = "jörg@example.org";
  CHECK(needs_smtputf8(message));
  CHECK_FALSE(is_address("ann@example.org\uff1e"));
}

TEST_CASE("a name for EHLO in the server's URL is kept") {
  CHECK(with_greeting_name("smtp://127.0.0.1:25/bid.example.org") == "smtp://127.0.0.1:25/bid.example.org");
}

}  // namespace gavel::mail
