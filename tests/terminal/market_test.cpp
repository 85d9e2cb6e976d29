// The marketplace's commands as people type them, in this process, against a gateway of the test's own.
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <sstream>

#include "client/cli/commands.hpp"
#include "client/cli/terminal/shell.hpp"
#include "client/print/advice.hpp"
#include "client/remote/shop_memory.hpp"
#include "client/remote/shop_purchases.hpp"
#include "client/remote/shop_rows.hpp"
#include "client/remote/state_place.hpp"
#include "tests/terminal/fake_shop.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace {
int synced_directories = 0;
}

/// Takes the place of the system's, to see what is made durable.
extern "C" int fsync(int fd) {
  struct stat about {};
  if (::fstat(fd, &about) == 0 && S_ISDIR(about.st_mode)) ++synced_directories;
  return static_cast<int>(::syscall(SYS_fsync, fd));
}

namespace gavel::cli {
namespace {

/// A state directory of the test's own.
class Home {
 public:
  Home() {
    if (const char* before = std::getenv("XDG_STATE_HOME")) before_ = before;
    ::setenv("XDG_STATE_HOME", directory_.path().c_str(), 1);
  }
  ~Home() { before_ ? ::setenv("XDG_STATE_HOME", before_->c_str(), 1) : ::unsetenv("XDG_STATE_HOME"); }
  std::string place() const { return directory_.file("gavel"); }

 private:
  store::Directory directory_;
  std::optional<std::string> before_;
};

class Redirected {
 public:
  Redirected(std::ostream& from, std::ostream& to) : from_(from), before_(from.rdbuf(to.rdbuf())) {}
  ~Redirected() { from_.rdbuf(before_); }
  Redirected(const Redirected&) = delete;
  Redirected& operator=(const Redirected&) = delete;

 private:
  std::ostream& from_;
  std::streambuf* before_;
};

struct Said {
  Exit code = Exit::ok;
  std::string out, err;
};

struct Market {
  Home home;
  shop::FakeShop gateway;

  /// `password`: the next line of the input.
  Said type(std::vector<std::string> words, const std::string& password = {}) {
    std::ostringstream out, err;
    Said said;
    {
      const Redirected to_out(std::cout, out), to_err(std::cerr, err);
      Context context;
      args::Command app("", "gavel");
      app.require_subcommand(1);
      app.fallthrough();
      add_global_options(app, context.settings);
      add_commands(app, context);
      context.next_line = [&] { return password.empty() ? std::nullopt : std::optional(password); };
      said.code = parse(app, std::move(words));
      context.settings.cluster = shop::FakeShop::kCluster;
      context.settings.nodes = {gateway.node()};
      context.settings.as_given = !context.settings.as.empty();
      if (said.code == Exit::ok) try {
          context.action();
        } catch (const Failure& failure) {
          said.code = failure.code;
          err << failure.message;
        }
    }
    said.out = out.str();
    said.err = err.str();
    return said;
  }
  Said typed_well(std::vector<std::string> words, const std::string& password = {}) {
    auto said = type(std::move(words), password);
    INFO(said.err);
    REQUIRE(said.code == Exit::ok);
    return said;
  }
  Row data(std::vector<std::string> words) {
    words.insert(words.end(), {"-o", "json"});
    return Row::parse(typed_well(std::move(words)).out);
  }
  void enter(const std::string& name) {
    typed_well({"account", "create", name}, "a good password");
    typed_well({"account", "login", name}, "a good password");
  }
  /// sue sells three lamps at 25.00, ann is logged in as well, and later.
  void open() {
    enter("sue");
    typed_well(
        {"shop", "add", "A lamp", "--category", "Lamps", "--keywords", "red,brass", "--price", "25", "--units", "3"});
    enter("ann");
  }
};

}  // namespace

TEST_CASE("market: a seller's and a buyer's day") {
  Market market;
  market.open();
  CHECK(market.typed_well({"shop", "price", "1", "22,50", "--as", "sue"}).out.find("22.50 EUR") != std::string::npos);
  CHECK(market.data({"shop", "units", "1", "+5", "--as", "sue"})["units"] == 8);
  CHECK(market.data({"shop", "units", "1", "-2", "--as", "sue"})["units"] == 6);
  CHECK(market.data({"shop", "units", "1", "10", "--as", "sue"})["units"] == 10);

  CHECK(market.data({"shop", "search"})[0]["category"] == "lamps");
  const auto found = market.data({"shop", "search", "lamps", "red", "blue"});
  REQUIRE(found.size() == 1);
  CHECK(found[0]["matches"] == 1);
  CHECK(found[0]["price_minor"] == 2250);
  CHECK(market.data({"shop", "cart", "add", "1", "2"})[0]["available"] == true);
  const auto bought = market.data({"shop", "buy"});
  CHECK(bought["state"] == "done");
  CHECK(bought["total"] == "45.00 EUR");
  CHECK(market.data({"shop", "cart"}).empty());
  CHECK(market.data({"shop", "purchases"}).size() == 1);

  market.typed_well({"shop", "feedback", "1", "up"});
  CHECK(market.type({"shop", "feedback", "1", "up"}).code == Exit::rejected);
  CHECK(market.data({"shop", "rating", "sue"})["thumbs_up"] == 1);
  const auto sold = market.typed_well({"shop", "sales", "--as", "sue"}).out;
  CHECK(sold.find("buyers paid for your items: 45.00 EUR") != std::string::npos);
}

TEST_CASE("market: what is refused has its exit code, and says what would be right") {
  Market market;
  const auto refused = [&](std::vector<std::string> words, Exit code, const std::string& says,
                           const std::string& password = {}) {
    const auto said = market.type(std::move(words), password);
    INFO(said.err);
    CHECK(said.code == code);
    CHECK(said.err.find(says) != std::string::npos);
  };
  refused({"shop", "cart"}, Exit::not_authorised, "gavel login NAME");
  refused({"account", "create", "ann"}, Exit::usage, "8 to 256 bytes", "short");
  refused({"account", "create", "ann"}, Exit::usage, "standard input");
  market.open();
  refused({"account", "create", "ann"}, Exit::rejected, "already", "another password");
  refused({"account", "login", "ann"}, Exit::not_authorised, "gavel account create", "a wrong password");
  refused({"shop", "cart", "--as", "bob"}, Exit::not_authorised, "gavel login bob");
  refused({"shop", "show", "9"}, Exit::not_found, "no item 9");
  refused({"shop", "cart", "add", "1", "4"}, Exit::rejected, "3 units left");
  refused({"shop", "buy"}, Exit::not_found, "cart is empty");
  refused({"shop", "search", "lamps", std::string(33, 'w')}, Exit::usage, "1 to 32");
  refused({"shop", "feedback", "1", "down"}, Exit::rejected, "did not buy item 1");
  refused({"shop", "price", "1", "20"}, Exit::not_authorised, "1");
  refused({"shop", "price", "1", "1,234"}, Exit::usage, "1,234");
  refused({"shop", "units", "1", "many"}, Exit::usage, "+5 for five more");
  refused({"shop", "buy", "1", "--as", "sue"}, Exit::rejected, "own");
}

TEST_CASE("market: a declined payment is said, buys nothing, and the next try is a new purchase") {
  Market market;
  market.open();
  market.gateway.declines = true;
  const auto said = market.type({"shop", "buy", "1"});
  CHECK(said.code == Exit::rejected);
  CHECK(said.err.find(": nothing was charged") != std::string::npos);
  CHECK(market.data({"shop", "show", "1"})["units"] == 3);
  market.gateway.declines = false;
  CHECK(market.data({"shop", "buy", "1"})["purchase"] == 2);
}

TEST_CASE("market: a purchase whose end nobody heard goes on when it is said again, and is paid once") {
  Market market;
  market.open();
  market.typed_well({"shop", "cart", "add", "1", "2"});
  const shop::Caller ann = (*ShopMemory(shop::FakeShop::kCluster, state_file("")).logged_in("ann")).value();
  market.gateway.swallows = true;
  const auto cut_off = market.type({"shop", "buy", "--timeout", "0.3"});
  CHECK(cut_off.code == Exit::unknown);
  CHECK(cut_off.err.find("to find out: gavel shop purchases") != std::string::npos);
  const auto again = market.typed_well({"shop", "buy"});
  CHECK(again.err.find("resuming your interrupted purchase") != std::string::npos);
  CHECK(market.data({"shop", "purchases"}).size() == 1);
  CHECK(market.data({"shop", "show", "1"})["units"] == 1);
  CHECK_FALSE(need(ShopMemory(shop::FakeShop::kCluster, state_file("")).begun(ann.account, {})));
}

TEST_CASE("market: a purchase whose end nobody heard goes on after others were made, in whatever order it is typed") {
  Market market;
  market.open();
  for (const char* name : {"A desk", "A vase"})
    market.typed_well({"shop", "add", name, "--category", "Lamps", "--price", "9", "--units", "3", "--as", "sue"});
  market.gateway.swallows = true;
  CHECK(market.type({"shop", "buy", "1", "2", "--timeout", "0.3"}).code == Exit::unknown);
  market.typed_well({"shop", "buy", "3"});
  CHECK(market.typed_well({"shop", "buy", "2", "1"}).err.find("resuming your interrupted purchase") !=
        std::string::npos);
  CHECK(market.data({"shop", "purchases"}).size() == 2);
  CHECK(market.data({"shop", "show", "1"})["units"] == 2);
}

TEST_CASE("market: a whole cart whose end nobody heard goes on when one of its items is bought, and is paid once") {
  Market market;
  market.open();
  market.typed_well({"shop", "add", "A desk", "--category", "Desks", "--price", "9", "--as", "sue"});
  market.typed_well({"shop", "cart", "add", "1"});
  market.typed_well({"shop", "cart", "add", "2"});
  market.gateway.swallows = true;
  CHECK(market.type({"shop", "buy", "--timeout", "0.3"}).code == Exit::unknown);
  const auto again = market.typed_well({"shop", "buy", "1"});
  CHECK(again.err.find("resuming your interrupted purchase") != std::string::npos);
  CHECK(market.data({"shop", "purchases"}).size() == 1);
  CHECK(market.data({"shop", "cart"}).empty());
  CHECK(market.typed_well({"shop", "buy", "1"}).err.empty());
  CHECK(market.data({"shop", "purchases"}).size() == 2);
}

TEST_CASE("market: one item whose purchase nobody heard the end of is not bought again with the whole cart") {
  Market market;
  market.open();
  market.typed_well({"shop", "add", "A desk", "--category", "Desks", "--price", "9", "--as", "sue"});
  market.typed_well({"shop", "cart", "add", "1"});
  market.typed_well({"shop", "cart", "add", "2"});
  market.gateway.swallows = true;
  CHECK(market.type({"shop", "buy", "1", "--timeout", "0.3"}).code == Exit::unknown);
  CHECK(market.typed_well({"shop", "buy"}).err.find("resuming your interrupted purchase") != std::string::npos);
  CHECK(market.data({"shop", "show", "1"})["units"] == 2);
  CHECK(market.data({"shop", "cart"}).size() == 1);
  market.typed_well({"shop", "buy"});
  CHECK(market.data({"shop", "show", "1"})["units"] == 2);
  CHECK(market.data({"shop", "show", "2"})["units"] == 0);
}

TEST_CASE("market: a purchase that had not arrived buys nothing when it does, once another has taken its place") {
  Market market;
  market.open();
  market.typed_well({"shop", "add", "A desk", "--category", "Desks", "--price", "9", "--as", "sue"});
  market.typed_well({"shop", "cart", "add", "1"});
  market.typed_well({"shop", "cart", "add", "2"});
  market.gateway.delays = true;
  CHECK(market.type({"shop", "buy", "--timeout", "0.3"}).code == Exit::unknown);
  CHECK(market.data({"shop", "buy", "1"})["total"] == "25.00 EUR");
  CHECK(market.data({"shop", "purchases"}).size() == 1);
  CHECK(market.data({"shop", "show", "2"})["units"] == 1);
}

TEST_CASE("market: a damaged record of a purchase is said with what finds out, and nothing is bought before") {
  Market market;
  market.open();
  market.typed_well({"shop", "cart", "add", "1"});
  market.gateway.swallows = true;
  CHECK(market.type({"shop", "buy", "--timeout", "0.3"}).code == Exit::unknown);
  for (const auto& entry : std::filesystem::directory_iterator(market.home.place()))
    if (entry.path().filename().string().starts_with("purchase-")) std::ofstream(entry.path()) << "torn";
  const auto said = market.type({"shop", "buy", "1"});
  INFO(said.err);
  CHECK(said.code == Exit::unknown);
  CHECK(said.err.find("damaged") != std::string::npos);
  CHECK(said.err.find("to find out: gavel shop purchases") != std::string::npos);
  CHECK(market.data({"shop", "purchases"}).size() == 1);
  market.typed_well({"shop", "buy", "1"});  // whoever has looked may want one more
  CHECK(market.data({"shop", "purchases"}).size() == 2);
}

TEST_CASE("market: a purchase goes on when it is said again after an answer that nobody could read") {
  Market market;
  market.open();
  market.gateway.garbles = true;
  const auto said = market.type({"shop", "buy", "1"});
  CHECK(said.code == Exit::unknown);
  CHECK(said.err.find("to find out: gavel shop purchases") != std::string::npos);
  CHECK(market.typed_well({"shop", "buy", "1"}).err.find("resuming your interrupted purchase") != std::string::npos);
  CHECK(market.data({"shop", "purchases"}).size() == 1);
}

TEST_CASE("market: once a purchase has begun, whatever fails leaves its outcome unknown") {
  Market market;
  market.open();
  market.gateway.hides_ends = true;
  const auto said = market.type({"shop", "buy", "1"});
  INFO(said.err);
  CHECK(said.code == Exit::unknown);
  CHECK(said.err.find("outcome unknown: purchase 1 ") != std::string::npos);
  CHECK(said.err.find("gavel login ann") != std::string::npos);
  CHECK(said.err.find("to find out: gavel shop purchases") != std::string::npos);
  market.gateway.hides_ends = false;
  market.typed_well({"account", "login", "ann"}, "a good password");
  market.gateway.silent_minutes = 6;
  CHECK(market.type({"shop", "buy", "1"}).code == Exit::unknown);
  market.typed_well({"account", "login", "ann"}, "a good password");
  market.typed_well({"shop", "buy", "1"});
  CHECK(market.data({"shop", "purchases"}).size() == 1);
}

TEST_CASE("market: a cart that was changed is success, also when its items cannot be shown") {
  Market market;
  market.open();
  market.gateway.hides_items = true;
  for (const std::vector<std::string>& words :
       {std::vector<std::string>{"add", "1", "3"}, {"remove", "1", "1"}, {"save"}}) {
    std::vector<std::string> command{"shop", "cart"};
    command.insert(command.end(), words.begin(), words.end());
    command.insert(command.end(), {"-o", "json"});
    const auto said = market.typed_well(command);
    CHECK(said.err.find("the cart was updated, but") != std::string::npos);
    const auto cart = Row::parse(said.out);
    REQUIRE(cart.size() == 1);
    CHECK(cart[0]["item"] == 1);
    CHECK(cart[0]["units"] == (words[0] == "add" ? 3 : 2));
    CHECK(cart[0]["available"].is_null());
  }
  market.typed_well({"shop", "cart", "clear"});
  market.gateway.hides_items = false;
  CHECK(market.data({"shop", "cart"}).empty());
}

TEST_CASE("market: whoever pays for an item's auction means the newest that they won") {
  Market market;
  market.open();
  market.gateway.settle("lot-7", "ann");
  market.gateway.settle("lot-7.2", "ann");
  market.gateway.settle("lot-7.3", "sue");
  CHECK(market.data({"shop", "pay", "lot-7"})["key"] == "auction:lot-7.2");
  CHECK(market.data({"shop", "pay", "lot-7.1"})["key"] == "auction:lot-7");
  CHECK(market.type({"shop", "pay", "lot-7.3"}).code == Exit::not_found);
  CHECK(market.type({"shop", "pay", "lot-8"}).code == Exit::not_found);
}

TEST_CASE("market: what is kept is durable with its name, before anything is sent") {
  const Home home;
  std::filesystem::create_directories(home.place());
  synced_directories = 0;
  REQUIRE(ShopMemory("here", home.place()).keep("ann", {7}, {"a-key-of-ann", {}}));
  CHECK(synced_directories == 1);
}

TEST_CASE("market: the session ends with the log-out or in silence, and is forgotten then") {
  Market market;
  market.open();
  CHECK(market.data({"account"})["account"] == "ann");
  market.gateway.silent_minutes = 6;
  CHECK(market.type({"shop", "cart"}).err.find("gavel login ann") != std::string::npos);
  market.typed_well({"login", "ann"}, "a good password");
  market.typed_well({"login", "ann"}, "a good password");
  CHECK(market.data({"logout", "--everywhere"})["sessions"] == 2);
  CHECK(market.type({"shop", "cart", "--as", "ann"}).code == Exit::not_authorised);
}

TEST_CASE("market: a session is kept where only its owner reads it, for each cluster and account") {
  const Home home;
  std::filesystem::create_directories(home.place());
  const ShopMemory here("here", home.place());
  const shop::Caller ann{"ann", {Bytes(shop::kSessionKeyBytes, 'a')}};
  const shop::Caller sue{"sue", {Bytes(shop::kSessionKeyBytes, 's')}};
  REQUIRE(here.keep(ann, {1}));
  REQUIRE(here.keep(sue, {2}));
  CHECK((*here.logged_in())->account == "sue");
  CHECK((*here.logged_in("ANN"))->session == ann.session);
  CHECK_FALSE(*ShopMemory("there", home.place()).logged_in());
  CHECK_FALSE(*ShopMemory("here", home.place(), "another key").logged_in());
  for (const auto& entry : std::filesystem::directory_iterator(home.place())) {
    struct stat about {};
    REQUIRE(::stat(entry.path().c_str(), &about) == 0);
    CHECK((about.st_mode & 0777U) == 0600U);
  }
  here.forget(sue);
  CHECK((*here.logged_in())->account == "ann");
}

TEST_CASE("market: the shell completes the commands below a command") {
  Context context;
  args::Command app;
  add_commands(app, context);
  CHECK(commands_under(app, {"shop", "cart"}) == std::vector<std::string>{"add", "remove", "save", "clear", "show"});
  CHECK(commands_under(app, {"auction", "item"}) == std::vector<std::string>{"add", "list", "show"});
  CHECK(commands_under(app, {"bid"}).empty());
  CHECK(commands_under(app, {"nothing"}).empty());
}

TEST_CASE("market: what a cart cannot have is said, and is not in its total") {
  products::ShopItem lamp;
  lamp.id = 1;
  lamp.price = *parse_money("25.00 EUR");
  lamp.units = 2;
  const auto cart = rows_of_cart({{1, 2}, {2, 1}}, {lamp});
  CHECK(total_of(cart) == "50.00 EUR");
  const auto rows = cart_section(cart).rows;
  CHECK(rows[0]["state"] == "available");
  CHECK(rows[1]["state"] == "gone");
  CHECK(cart_section(rows_of_cart({{1, 3}}, {lamp})).rows[0]["state"] == "only 2 left");
}

}  // namespace gavel::cli
