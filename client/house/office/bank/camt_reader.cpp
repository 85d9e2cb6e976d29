// CAMT.053 of any version. An account report, CAMT.052, has the same entries.
#include <algorithm>
#include <charconv>
#include <map>
#include <utility>

#include "client/house/office/bank/readers.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/sheet/zipped_xml.hpp"

namespace gavel::bank {
namespace {

/// The texts inside an element, by paths such as "/BookgDt/Dt". The texts of a repeated element are joined.
class CamtElement {
 public:
  void add(const std::string& path, std::string_view text) {
    constexpr std::size_t kMaxPaths = 500;
    if (texts_.size() < kMaxPaths) append_text(texts_[path], text);
  }
  /// The first text that exists.
  std::string get(std::initializer_list<std::string_view> paths) const {
    for (const std::string_view path : paths)
      if (const auto found = texts_.find(path); found != texts_.end()) return found->second;
    return {};
  }
  std::optional<Money> money(const std::string& path) const {
    const auto currency = Currency::parse(get({path + "@Ccy"}));
    const auto minor = currency ? parse_amount(get({path}), *currency, '.') : std::nullopt;
    return minor ? std::optional(Money{std::abs(*minor), *currency}) : std::nullopt;
  }
  int sign() const { return sign_of_marker(get({"/CdtDbtInd"})); }

 private:
  std::map<std::string, std::string, std::less<>> texts_;
};

std::string party_name(const CamtElement& details, const std::string& role) {
  return details.get({"/RltdPties/" + role + "/Nm", "/RltdPties/" + role + "/Pty/Nm"});
}

/// Adds a transaction's details to the line of its entry.
Line with_details(Line line, const CamtElement& details) {
  line.is_return = line.is_return || !details.get({"/RtrInf/Rsn/Cd", "/RtrInf/Rsn/Prtry", "/RtrInf/AddtlInf"}).empty();
  const std::string debtor = details.get(
      {"/RltdPties/Dbtr/Nm", "/RltdPties/Dbtr/Pty/Nm", "/RltdPties/UltmtDbtr/Nm", "/RltdPties/UltmtDbtr/Pty/Nm"});
  const std::string creditor = party_name(details, "Cdtr");
  // Most banks give a return the parties of the original transfer.
  line.name = (line.amount.minor > 0) != line.is_return ? debtor : creditor;
  if (line.name.empty() && line.is_return) line.name = debtor + creditor;
  for (const char* path : {"/RmtInf/Ustrd", "/RmtInf/Strd/CdtrRefInf/Ref", "/RmtInf/Strd/RfrdDocInf/Nb",
                           "/RmtInf/Strd/AddtlRmtInf", "/Refs/EndToEndId", "/AddtlTxInf"})
    append_text(line.text, details.get({path}));
  append_text(line.reference, details.get({"/Refs/AcctSvcrRef"}));
  return line;
}

/// The reversal flag and the reason are optional, so the transaction code or the bank's wording may be the only mark.
bool describes_return(const CamtElement& element, const Line& line) {
  return sheet::is_among(element.get({"/BkTxCd/Domn/Fmly/SubFmlyCd"}),
                         "RRTN RPCR ARET AREV UPCQ CQRV UPDD PRDD RCDD") ||
         (line.amount.minor < 0 && (element.get({"/BkTxCd/Prtry/Cd"}).starts_with("NRTI") ||
                                    mentions_return(element.get({"/AddtlNtryInf", "/AddtlTxInf"}))));
}

/// Banks differ in whether a bounce has the buyer as its debtor or as its creditor.
void add_other_party(Line& bounce, const CamtElement& details) {
  for (const char* role : {"Dbtr", "Cdtr"})
    if (const std::string name = party_name(details, role); name != bounce.name) append_text(bounce.extra_text, name);
}

/// A charge may also be booked separately, or be borne by the payee. So it counts only if it explains the difference
/// between the ordered amount and the debit.
void separate_fee(Line& debit, const CamtElement& entry, const CamtElement& details) {
  auto ordered = details.money("/AmtDtls/InstdAmt/Amt");
  if (!ordered) ordered = details.money("/AmtDtls/TxAmt/Amt");
  if (!ordered || ordered->minor == 0 || ordered->currency != debit.amount.currency) return;
  const Money fee{-debit.amount.minor - ordered->minor, debit.amount.currency};
  for (const char* path : {"/Chrgs/TtlChrgsAndTaxAmt", "/Chrgs/Rcrd/Amt", "/Chrgs/Amt"})
    if (entry.money(path) == fee || details.money(path) == fee) debit.fee = fee.minor;
  debit.amount.minor += debit.fee;
}

/// Returns nothing unless the parts add up to what has moved.
std::vector<Line> parts_of_batch(const Line& whole, const std::vector<CamtElement>& transactions) {
  for (const char* path : {"/Amt", "/AmtDtls/TxAmt/Amt", "/AmtDtls/CntrValAmt/Amt", "/AmtDtls/InstdAmt/Amt"}) {
    std::vector<Line> parts;
    std::int64_t sum = 0;
    for (const CamtElement& details : transactions) {
      const auto amount = details.money(path);
      if (!amount || amount->currency != whole.amount.currency) break;
      Line part = whole;
      part.amount.minor =
          (details.sign() != 0 ? details.sign() : whole.amount.minor) < 0 ? -amount->minor : amount->minor;
      sum += part.amount.minor;
      parts.push_back(with_details(std::move(part), details));
    }
    if (parts.size() == transactions.size() && sum == whole.amount.minor) return parts;
  }
  return {};
}

class CamtHandler final : public sheet::XmlHandler {
 public:
  CamtHandler(StatementFile& file, std::size_t& lines_left) : file_(file), lines_left_(lines_left) {}

  void open(const sheet::XmlElement& element) override {
    if (!outcome_) return;
    const std::string_view name = element.name;
    text_.clear();
    if (scopes_.empty()       ? name == "Stmt" || name == "Rpt" || name == "GrpHdr"
        : scopes_.size() == 1 ? name == "Ntry" || name == "Bal"
                              : scopes_.size() == 2 && name == "TxDtls") {
      scopes_.emplace_back();
    } else if (!scopes_.empty()) {
      Scope& scope = scopes_.back();
      scope.path.append("/").append(name);
      if (scope.path.size() > kMaxPathBytes) outcome_ = fail("the XML is nested too deeply for a bank statement");
      if (name == "Amt" && outcome_) scope.element.add(scope.path + "@Ccy", element.attribute("Ccy"));
    }
  }

  void text(std::string_view piece) override {
    if (!text_.empty() || piece.find_first_not_of(" \t\n") != std::string_view::npos) text_ += piece;
  }

  void close(std::string_view name, std::size_t /*depth*/) override {
    if (scopes_.empty() || !outcome_) return;
    Scope& scope = scopes_.back();
    if (!scope.path.empty()) {
      if (!text_.empty()) scope.element.add(scope.path, text_);
      text_.clear();
      scope.path.resize(scope.path.size() - name.size() - 1);
      return;
    }
    if (name == "TxDtls")
      transactions_.push_back(std::move(scope.element));
    else if (name == "Ntry")
      outcome_ = add_entry(scope.element, std::exchange(transactions_, {}));
    else if (name == "Bal")
      add_balance(scope.element);
    else if (name == "GrpHdr")
      message_ = std::move(scope.element);
    else
      end_statement(scope.element);
    scopes_.pop_back();
    if (std::max(transactions_.size(), file_.statements.size()) > kMaxFileLines) outcome_ = too_many_lines();
  }

  bool is_done() const override { return !outcome_; }
  const Result<void>& outcome() const { return outcome_; }

 private:
  static constexpr std::size_t kMaxPathBytes = 400;
  struct Scope {
    std::string path = {};
    CamtElement element = {};
  };

  Result<void> add_entry(const CamtElement& entry, const std::vector<CamtElement>& transactions) {
    const std::string which = "entry " + std::to_string(++entries_);
    if (const std::string status = entry.get({"/Sts", "/Sts/Cd", "/Sts/Prtry"}); !status.empty() && status != "BOOK") {
      ++file_.pending;
      return {};
    }
    const auto amount = entry.money("/Amt");
    const auto day = parse_day(entry.get({"/BookgDt/Dt", "/BookgDt/DtTm", "/ValDt/Dt", "/ValDt/DtTm"}).substr(0, 10));
    if (!amount || !day || entry.sign() == 0)
      return fail(which + " has no valid " +
                  (!amount ? "amount and currency"
                   : !day  ? "booking date"
                           : "credit or debit mark") +
                  ". Download the statement again, or use CSV");
    Line whole{.day = *day,
               .amount = {entry.sign() * amount->minor, amount->currency},
               .reference = entry.get({"/AcctSvcrRef"}),
               .is_return = sheet::is_among(entry.get({"/RvslInd"}), "true 1")};
    const bool is_reversal = whole.is_return || (entry.sign() > 0 && entry.get({"/Amt"}).starts_with('-'));
    std::vector<Line> lines;
    if (transactions.size() > 1) lines = parts_of_batch(whole, transactions);
    if (lines.empty()) {
      for (const CamtElement& details : transactions) whole = with_details(std::move(whole), details);
      if (transactions.size() > 1) whole.name.clear();
      for (const char* path : {"/AddtlNtryInf", "/NtryDtls/Btch/PmtInfId"}) append_text(whole.text, entry.get({path}));
      lines.push_back(std::move(whole));
    }
    // These marks must not affect the choice of the name, which is part of the stored key.
    for (std::size_t i = 0; i < lines.size(); ++i) {
      if (is_reversal) reversals_.push_back(statement_.lines.size() + i);
      if (is_reversal || describes_return(entry, lines[i]) ||
          (lines.size() == transactions.size() && describes_return(transactions[i], lines[i])))
        lines[i].is_return = true;
      if (lines[i].amount.minor >= 0 || lines.size() != transactions.size()) continue;
      if (lines[i].is_return)
        add_other_party(lines[i], transactions[i]);
      else
        separate_fee(lines[i], entry, transactions[i]);
    }
    if (lines.size() > lines_left_) return too_many_lines();
    lines_left_ -= lines.size();
    std::ranges::move(lines, std::back_inserter(statement_.lines));
    return {};
  }

  void add_balance(const CamtElement& balance) {
    const auto amount = balance.money("/Amt");
    const std::string type = balance.get({"/Tp/CdOrPrtry/Cd", "/Tp/Cd"});
    if (amount && type == "ITBD")
      interim_.push_back({balance.sign() < 0 ? -amount->minor : amount->minor, amount->currency});
    if (!amount || !sheet::is_among(type, "OPBD PRCD CLBD") || (type == "PRCD" && statement_.opening)) return;
    if (!statement_.opening) statement_.currency = amount->currency;
    (type == "CLBD" ? statement_.closing : statement_.opening) = balance.sign() < 0 ? -amount->minor : amount->minor;
  }

  /// Interim balances stand at the breaks between pages.
  void use_interim_balances(std::vector<Money> interim) {
    if (interim.empty()) return;
    if (!statement_.opening && (statement_.page > 1 || interim.size() > 1)) {
      statement_.opening = interim.front().minor;
      statement_.currency = interim.front().currency;
      interim.erase(interim.begin());
    }
    if (!statement_.closing && !interim.empty()) statement_.closing = interim.back().minor;
  }

  void read_page(const CamtElement& element, const std::string& path) {
    const std::string page = element.get({path + "/PgNb"});
    if (page.empty()) return;
    std::from_chars(page.data(), page.data() + page.size(), statement_.page);
    statement_.is_last_page = !sheet::is_among(element.get({path + "/LastPgInd"}), "false 0");
  }

  /// Some banks give a reversal the sign of the entry that it undoes. Only the balances can prove that.
  void correct_reversals(const std::vector<std::size_t>& reversals) {
    if (statement_.difference().value_or(0) == 0) return;
    const auto invert = [&] {
      for (const std::size_t i : reversals) statement_.lines[i].amount.minor *= -1;
    };
    invert();
    if (statement_.difference() != 0) invert();
  }

  void end_statement(const CamtElement& head) {
    statement_.account = head.get({"/Acct/Id/IBAN", "/Acct/Id/Othr/Id"});
    statement_.id = head.get({"/Id"});
    read_page(message_, "/MsgPgntn");
    for (const char* path : {"/StmtPgntn", "/RptPgntn"}) read_page(head, path);
    use_interim_balances(std::exchange(interim_, {}));
    for (Line& line : statement_.lines) identify_line(line, statement_.account);
    correct_reversals(std::exchange(reversals_, {}));
    file_.statements.push_back(std::exchange(statement_, {}));
  }

  StatementFile& file_;
  std::size_t& lines_left_;
  std::vector<Scope> scopes_;  ///< The open statement, entry or balance, and transaction.
  std::string text_;
  std::vector<CamtElement> transactions_;
  CamtElement message_;
  std::vector<Money> interim_;
  AccountStatement statement_;
  std::vector<std::size_t> reversals_;  ///< Positions in its lines.
  std::size_t entries_ = 0;
  Result<void> outcome_;
};

}  // namespace

std::string declared_encoding(BytesView xml) {
  xml.remove_prefix(std::min(xml.find_first_not_of(" \t\r\n"), xml.size()));
  if (!xml.starts_with("<?xml")) return {};
  const auto words = sheet::split_at(xml.substr(0, std::min<std::size_t>(xml.find("?>"), 200)), " =\"'\r\n");
  for (std::size_t i = 1; i < words.size(); ++i)
    if (words[i - 1] == "encoding" && letters_in(words[i]) != "utf") return words[i];
  return {};
}

Result<void> read_camt(std::string text, StatementFile& file, std::size_t& lines_left) {
  text.erase(0, text.find('<'));
  CamtHandler handler(file, lines_left);
  const auto read = sheet::read_xml(text, handler);
  if (read || !handler.outcome()) return handler.outcome();
  const std::size_t end = text.find("Document>", text.find("</"));
  if (end != std::string::npos && text.find("Document", end + 1) != std::string::npos)
    return fail("the file contains several XML documents. Save each as its own file, and import them in one ZIP file");
  return fail(read.error().message + ". Download the statement again");
}

}  // namespace gavel::bank
