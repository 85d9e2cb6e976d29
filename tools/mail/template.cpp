#include "tools/mail/template.hpp"

#include <algorithm>
#include <optional>

#include "common/base/escape.hpp"

namespace gavel::mail {
namespace {

constexpr std::size_t kNone = std::string_view::npos;

struct Tag {
  std::size_t begin = 0;
  std::size_t end = 0;  ///< kNone if the tag is not closed.
  char mark = 0;        ///< '#', '^', '/', or 0 for a value.
  std::string name = {};
};

std::optional<Tag> next_tag(std::string_view source, std::size_t from) {
  const auto begin = source.find("{{", from);
  if (begin == kNone) return {};
  const auto close = source.find("}}", begin);
  if (close == kNone) return Tag{begin, kNone};
  Tag tag{begin, close + 2, 0, std::string(source.substr(begin + 2, close - begin - 2))};
  std::erase(tag.name, ' ');
  if (tag.name.find_first_of("#^/") == 0) {
    tag.mark = tag.name.front();
    tag.name.erase(0, 1);
    if ((begin == 0 || source[begin - 1] == '\n') && source.substr(tag.end).starts_with('\n')) ++tag.end;
  }
  return tag;
}

struct Filler {
  std::string_view source;
  const Values& values;
  Markup markup;

  std::string value_of(const std::string& name, const Fields* lot) const {
    for (const Fields* fields : {lot, &values.fields})
      if (fields && fields->contains(name)) return fields->at(name);
    return {};
  }

  /// Appends the text from `at` to the end of the current section, and returns the position after that section.
  std::size_t fill_section(std::size_t at, const Fields* lot, std::string& out) const {
    while (const auto tag = next_tag(source, at)) {
      out += source.substr(at, tag->begin - at);
      at = tag->end;
      if (tag->mark == '/') return at;
      const std::string value = value_of(tag->name, lot);
      if (tag->mark == 0) {
        out += markup == Markup::html ? html_escaped(value, "<br>") : value;
      } else if (tag->mark == '#' && tag->name == "lots" && !values.lots.empty()) {
        for (const Fields& each : values.lots) at = fill_section(tag->end, &each, out);
      } else {
        const bool is_set = tag->name == "lots" ? !values.lots.empty() : !value.empty();
        std::string skipped;
        at = fill_section(at, lot, is_set == (tag->mark == '#') ? out : skipped);
      }
    }
    out += source.substr(at);
    return source.size();
  }
};

/// A table, because some mail programs ignore the padding of a link.
std::string button_markup(const std::string& address, const std::string& label) {
  return R"(<table role="presentation" style="margin:8px 0;border-spacing:0"><tr><td style="background:#222;padding:12px 24px">)"
         R"(<a class="button" style="display:block;color:#fff;font-weight:bold;text-decoration:none" href=")" +
         address + "\">" + label + "</a></td></tr></table>";
}

/// A message has one button. A link stays plain if a more important one follows or precedes it.
std::string link_markup(const std::string& address, const std::string& label, bool is_body) {
  std::string plain = "<a href=\"" + address + "\">" + label + "</a><br>";
  if (!is_body) return plain;
  const std::string rival = address == "{{lot_url}}" ? "several" : address == "{{documents_url}}" ? "pay_url" : "";
  if (rival.empty()) return button_markup(address, label);
  return "{{#" + rival + "}}" + plain + "{{/" + rival + "}}{{^" + rival + "}}" + button_markup(address, label) + "{{/" +
         rival + "}}";
}

/// It follows the lot's text, so that the button is on a phone's first screen.
constexpr std::string_view kLotPicture =
    R"({{#picture_url}}<img src="{{picture_url}}" alt="" width="{{#several}}120{{/several}}{{^several}}320{{/several}}" )"
    R"(style="display:block;max-width:100%;margin-top:8px">{{/picture_url}})";

}  // namespace

Result<std::set<std::string>> names_in(std::string_view source) {
  const auto at_line = [source](const Tag& tag, const std::string& what) {
    return fail("line " + std::to_string(std::ranges::count(source.substr(0, tag.begin), '\n') + 1) + ": " + what);
  };
  std::set<std::string> names;
  std::vector<Tag> open;
  for (auto tag = next_tag(source, 0); tag; tag = next_tag(source, tag->end)) {
    if (tag->end == kNone || tag->name.find_first_of("{\n") != kNone) return at_line(*tag, "{{ has no matching }}");
    names.insert(tag->name);
    if (tag->mark == '#' || tag->mark == '^') open.push_back(*tag);
    if (tag->mark != '/') continue;
    if (open.empty() || open.back().name != tag->name)
      return at_line(*tag, "{{/" + tag->name + "}} does not close the section that is open here");
    open.pop_back();
  }
  if (!open.empty()) return at_line(open.back(), "the section has no matching {{/" + open.back().name + "}}");
  return names;
}

std::string fill(std::string_view source, const Values& values, Markup markup) {
  std::string out;
  Filler{source, values, markup}.fill_section(0, values.lots.empty() ? nullptr : &values.lots.front(), out);
  return out;
}

std::string html_template_from(std::string_view text_source, bool is_body) {
  std::string out;
  while (!text_source.empty()) {
    const std::string_view line = text_source.substr(0, text_source.find('\n'));
    text_source.remove_prefix(std::min(text_source.size(), line.size() + 1));
    const auto first = next_tag(line, 0);
    const auto colon = line.rfind(": {{");
    if (first && first->mark != 0 && first->begin == 0 && first->end == line.size())
      out.append(line == "{{/lots}}" ? kLotPicture : "").append(line).append("\n");
    else if (colon != kNone && line.ends_with("_url}}") && line.rfind("{{") == colon + 2)
      out.append(link_markup(std::string(line.substr(colon + 2)), html_escaped(line.substr(0, colon)), is_body))
          .append("\n");
    else
      out.append(html_escaped(line)).append("<br>\n");
  }
  return out;
}

}  // namespace gavel::mail
