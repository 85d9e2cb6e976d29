// Converts HTML to plain text with Gumbo. A cell does not declare whether it is HTML, so whatever only resembles
// markup is escaped before the parser sees it.
#include <gumbo.h>

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "client/house/sheet/markup.hpp"
#include "client/house/sheet/text_file.hpp"

namespace gavel::sheet {
namespace {

constexpr std::string_view kHtmlNameLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789:-#";
constexpr std::string_view kBlockTags =
    "p div li ul ol dl dt dd h1 h2 h3 h4 h5 h6 hr table caption tr blockquote pre center address section article "
    "header footer aside nav main figure figcaption details summary";
constexpr std::string_view kInvisibleTags = "style script title iframe";
/// These are markup even without an attribute or an end tag. "<label>" and "<mark>" can be a cataloguer's words.
constexpr std::string_view kEvidentTags =
    "p div li ul ol h1 h2 h3 h4 hr br wbr b i u em strong span font sup sub small tr td th tbody html img";

std::string_view leading_html_name(std::string_view text) {
  return text.substr(0, text.find_first_not_of(kHtmlNameLetters));
}

/// `text` follows a '<'. `closed` has the names of all end tags in the cell.
bool begins_html_tag(std::string_view text, const std::set<std::string>& closed) {
  const std::string_view written = leading_html_name(text);
  const std::size_t end = text.find_first_of("<>");
  if (written.empty() || written.front() < 'A' || written.back() == ':' || end == std::string_view::npos) return false;
  const std::string_view rest = text.substr(written.size(), end - written.size());
  if (!rest.empty() && rest.find_first_of(" \n/") != 0) return false;
  if (text[end] == '<') return rest.find("=\"") != std::string_view::npos && text.find('>') != std::string_view::npos;
  const std::string name = bare_word(std::string(written));
  if (closed.contains(name) || rest.ends_with('/')) return true;
  if (rest.find('=') != std::string_view::npos) return gumbo_tag_enum(name.c_str()) != GUMBO_TAG_UNKNOWN;
  return rest.find_first_not_of(" \n") == std::string_view::npos && is_among(name, kEvidentTags);
}

/// `text` follows a '<'.
bool begins_html_comment(std::string_view text) {
  if (text.starts_with("!--")) return text.find("-->") != std::string_view::npos;
  return (text.starts_with("![") || text.starts_with("?xml") || text.starts_with("!DOCTYPE") ||
          text.starts_with("!doctype")) &&
         text.find('>') != std::string_view::npos;
}

/// Returns nothing if the text has no markup.
std::optional<std::string> prepared_html(std::string_view text) {
  std::set<std::string> closed;
  for (auto at = text.find("</"); at != std::string_view::npos; at = text.find("</", at + 2))
    closed.insert(bare_word(std::string(leading_html_name(text.substr(at + 2)))));
  std::string html;
  bool has_markup = false;
  for (auto at = text.find_first_of("<&"); at != std::string_view::npos; at = text.find_first_of("<&")) {
    const char sign = text[at];
    html += text.substr(0, at);
    text.remove_prefix(at + 1);
    const std::size_t slash = text.starts_with('/') ? 1 : 0;
    if (sign == '&' ? text.substr(leading_html_name(text).size()).starts_with(';') || text.starts_with("nbsp")
                    : begins_html_comment(text)) {
      html += sign;
      has_markup = true;
    } else if (sign == '<' && begins_html_tag(text.substr(slash), closed)) {
      html.append("<").append(slash, '/');
      text.remove_prefix(slash);
      has_markup = true;
      // Tags that do not affect the text become custom elements. Repairing misnested formatting takes the parser
      // quadratic memory, and some misplaced SVG makes it abort.
      const std::string name = bare_word(std::string(leading_html_name(text)));
      if (!is_among(name, kBlockTags) && !is_among(name, kInvisibleTags) &&
          !is_among(name, "br td th sup sub img input meta link embed source"))
        html += "x-";
    } else {
      html += sign == '<' ? "&lt;" : "&amp;";
    }
  }
  return has_markup ? std::optional(html.append(text)) : std::nullopt;
}

/// Listing tools hide keywords and tracking codes in a description.
bool is_hidden_element(const GumboElement& element) {
  const GumboAttribute* style = gumbo_get_attribute(&element.attributes, "style");
  return gumbo_get_attribute(&element.attributes, "hidden") != nullptr ||
         (style != nullptr && bare_word(style->value).find("displaynone") != std::string::npos);
}

bool is_struck_element(const GumboElement& element) {
  const std::string_view tag(element.original_tag.data, element.original_tag.length);
  return tag.starts_with("<x-") && is_among(bare_word(std::string(leading_html_name(tag.substr(3)))), "del s strike");
}

class PlainTextWriter {
 public:
  void write(const GumboNode& node) {
    if (node.type == GUMBO_NODE_TEXT || node.type == GUMBO_NODE_WHITESPACE) return write_text(node.v.text.text);
    if (node.type != GUMBO_NODE_ELEMENT) return;
    const GumboElement& element = node.v.element;
    const std::string name = gumbo_normalized_tagname(element.tag);
    if (is_among(name, kInvisibleTags) || is_hidden_element(element)) return;
    const bool is_block = is_among(name, kBlockTags);
    if (name == "br") out += '\n';
    if (is_block || name == "br") separate('\n');
    if (name == "td" || name == "th") separate(' ');
    const std::size_t begin = out.size();
    for (unsigned i = 0; i < element.children.length; ++i) {
      const auto& child = *static_cast<const GumboNode*>(element.children.data[i]);
      if (name != "tr" || child.type != GUMBO_NODE_WHITESPACE) write(child);
    }
    if (is_block) separate('\n');
    if (name == "sup") mark_superscript(begin, node);
    // Without its line, a retracted "gold" would describe the lot.
    if (out.size() > begin && is_struck_element(element)) out.insert(begin, "[deleted: ").append("]");
  }

  std::string out;

 private:
  void separate(char separator) {
    if (!out.empty() && out.back() != '\n' && out.back() != separator) out += separator;
    after_separator_ = true;
  }

  /// Line breaks stay, because cells mix typed lines with a few tags. Those after a tag that ends a line do not.
  void write_text(std::string_view text) {
    for (const char c : text) {
      after_separator_ = after_separator_ && (c == ' ' || c == '\n');
      if (!after_separator_ && (static_cast<unsigned char>(c) >= ' ' || c == '\n' || c == '\t')) out += c;
    }
  }

  static bool precedes_slash(const GumboNode& node) {
    const GumboVector& siblings = node.parent->v.element.children;
    if (node.index_within_parent + 1 >= siblings.length) return false;
    const auto* next = static_cast<const GumboNode*>(siblings.data[node.index_within_parent + 1]);
    while (next->type == GUMBO_NODE_ELEMENT && next->v.element.children.length > 0)
      next = static_cast<const GumboNode*>(next->v.element.children.data[0]);
    const std::string text = next->type == GUMBO_NODE_TEXT ? tidied(next->v.text.text, ' ') : "";
    return text.starts_with('/') || text.starts_with("⁄");
  }

  /// Keeps raised digits apart from the number before them: "5 1/2" and "10³".
  void mark_superscript(std::size_t begin, const GumboNode& node) {
    constexpr std::array kRaised{"⁰", "¹", "²", "³", "⁴", "⁵", "⁶", "⁷", "⁸", "⁹"};
    const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
    if (!is_digit(out[begin])) return;
    const std::string raised = out.substr(begin);
    if (std::ranges::all_of(raised, is_digit) && !precedes_slash(node)) {
      out.resize(begin);
      for (const char digit : raised) out += kRaised.at(static_cast<std::size_t>(digit - '0'));
    } else if (begin > 0 && is_digit(out[begin - 1])) {
      out.insert(begin, " ");
    }
  }

  bool after_separator_ = false;
};

}  // namespace

Result<std::string> html_to_text(std::string text) {
  constexpr std::ptrdiff_t kMostTags = 10'000;  // Bounds the depth of the recursion.
  if (text.find('<') == std::string::npos && text.find('&') == std::string::npos) return text;
  if (std::ranges::count(text, '<') > kMostTags)
    return fail(phrase("the text has more than {0} HTML tags; paste it as plain text", kMostTags));
  if (text.find("<![CDATA[") != std::string::npos)
    for (const char* wrapper : {"<![CDATA[", "]]>"}) replace_all(text, wrapper, "");
  const auto html = prepared_html(text);
  if (!html) return text;
  GumboOptions options = kGumboDefaultOptions;
  options.max_errors = 0;
  GumboOutput* const document = gumbo_parse_with_options(&options, html->data(), html->size());
  PlainTextWriter writer;
  writer.write(*document->root);
  gumbo_destroy_output(&options, document);
  return std::move(writer.out);
}

}  // namespace gavel::sheet
