#include "client/house/pdf/block.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "client/house/pdf/pictures.hpp"

namespace gavel::pdf {
namespace {

constexpr double kRuleThickness = 0.6;
constexpr double kLineSpacing = 1.36;

/// Fontconfig finds another font for each character that these lack.
constexpr std::array kFonts{"Liberation Sans, DejaVu Sans, sans-serif",
                            "Liberation Sans, DejaVu Sans, sans-serif Bold",
                            "Liberation Serif, DejaVu Serif, serif",
                            "Liberation Serif, DejaVu Serif, serif Bold",
                            "Liberation Serif, DejaVu Serif, serif Italic",
                            "Liberation Sans Narrow, Liberation Sans, DejaVu Sans, sans-serif Bold Condensed"};

/// One context serves the whole process, so fonts are loaded once.
PangoContext* shared_context() {
  static PangoContext* const kContext = [] {
    PangoContext* context = pango_font_map_create_context(pango_cairo_font_map_get_default());
    cairo_font_options_t* options = cairo_font_options_create();
    cairo_font_options_set_hint_metrics(options, CAIRO_HINT_METRICS_OFF);
    cairo_font_options_set_hint_style(options, CAIRO_HINT_STYLE_NONE);
    pango_cairo_context_set_font_options(context, options);
    cairo_font_options_destroy(options);
    pango_context_set_round_glyph_positions(context, FALSE);
    return context;
  }();
  return kContext;
}

/// Replaces what no font can print: invalid UTF-8, control characters, and private or unassigned code points.
std::string printable(const std::string& text) {
  const std::unique_ptr<gchar, decltype(&g_free)> valid(g_utf8_make_valid(text.data(), std::ssize(text)), g_free);
  std::string result;
  for (const gchar* at = valid.get(); *at != '\0'; at = g_utf8_next_char(at)) {
    const GUnicodeType type = g_unichar_type(g_utf8_get_char(at));
    if (*at == '\r') continue;
    if (type == G_UNICODE_CONTROL && *at != '\n')
      result += ' ';
    else if (type == G_UNICODE_PRIVATE_USE || type == G_UNICODE_UNASSIGNED)
      result += "\ufffd";
    else
      result.append(at, static_cast<std::size_t>(g_utf8_next_char(at) - at));
  }
  return result;
}

void set_colour(cairo_t* cairo, std::uint32_t colour) {
  const auto part = [colour](unsigned shift) { return ((colour >> shift) & 0xffU) / 255.0; };
  cairo_set_source_rgb(cairo, part(16), part(8), part(0));
}

void draw_picture(cairo_t* cairo, const Mark& mark) {
  cairo_save(cairo);
  cairo_translate(cairo, mark.x, mark.y);
  cairo_scale(cairo, mark.width / cairo_image_surface_get_width(mark.picture),
              mark.height / cairo_image_surface_get_height(mark.picture));
  cairo_set_source_surface(cairo, mark.picture, 0, 0);
  cairo_paint(cairo);
  cairo_restore(cairo);
}

}  // namespace

double Block::width() const {
  double right = 0;
  for (const Mark& mark : marks) right = std::max(right, mark.x + mark.width);
  return right;
}

void Block::place(Block part, double x, double y) {
  for (Mark& mark : part.marks) {
    mark.x += x;
    mark.y += y;
    marks.push_back(std::move(mark));
  }
  height = std::max(height, y + part.height);
}

void Block::append(Block part, double gap) {
  if (!part.marks.empty()) place(std::move(part), 0, height + (height > 0 ? gap : 0));
}

void Block::append_rule(double width, std::uint32_t colour, double gap) {
  marks.push_back({0, height + gap, width, kRuleThickness, colour});
  height += gap + kRuleThickness;
}

Block Block::take_top(double room) {
  Block top;
  std::vector<Mark> rest;
  double shift = height;
  for (Mark& mark : marks) {
    const double bottom = mark.y + mark.height;
    if (bottom <= room) top.height = std::max(top.height, bottom);
    if (bottom > room) shift = std::min(shift, mark.y);
    (bottom <= room ? top.marks : rest).push_back(std::move(mark));
  }
  for (Mark& mark : rest) mark.y -= shift;
  marks = std::move(rest);
  height -= shift;
  return top;
}

void Block::draw(cairo_t* cairo) const {
  for (const Mark& mark : marks) {
    set_colour(cairo, mark.colour);
    if (mark.line) {
      cairo_move_to(cairo, mark.x, mark.y + mark.baseline);
      pango_cairo_show_layout_line(cairo, mark.line);
    } else if (mark.picture) {
      draw_picture(cairo, mark);
    } else {
      cairo_rectangle(cairo, mark.x, mark.y, mark.width, mark.height);
      cairo_fill(cairo);
    }
  }
}

void Typesetter::begin_document(const std::string& language) {
  language_ = language;
  layouts_.clear();
}

std::shared_ptr<PangoLayout> Typesetter::layout_of(const std::string& text, TextStyle style, int width) {
  std::shared_ptr<PangoLayout>& layout = layouts_[{text, style.face, style.size, width}];
  if (layout) return layout;
  layout.reset(pango_layout_new(shared_context()), g_object_unref);
  pango_layout_set_width(layout.get(), width);
  PangoFontDescription* font = pango_font_description_from_string(kFonts.at(static_cast<std::size_t>(style.face)));
  pango_font_description_set_absolute_size(font, style.size * PANGO_SCALE);
  pango_layout_set_font_description(layout.get(), font);
  pango_font_description_free(font);
  PangoAttrList* attributes = pango_attr_list_new();
  pango_attr_list_insert(attributes, pango_attr_language_new(pango_language_from_string(language_.c_str())));
  // An inserted hyphen would become part of an address or an account number.
  pango_attr_list_insert(attributes, pango_attr_insert_hyphens_new(FALSE));
  pango_layout_set_attributes(layout.get(), attributes);
  pango_attr_list_unref(attributes);
  pango_layout_set_wrap(layout.get(), PANGO_WRAP_WORD_CHAR);
  pango_layout_set_text(layout.get(), printable(text).c_str(), -1);
  replace_missing_characters(layout.get());
  return layout;
}

void Typesetter::replace_missing_characters(PangoLayout* layout) {
  if (pango_layout_get_unknown_glyphs_count(layout) == 0) return;
  for (const GSList* line = pango_layout_get_lines_readonly(layout); line; line = line->next)
    for (const GSList* run = static_cast<PangoLayoutLine*>(line->data)->runs; run; run = run->next) {
      const PangoGlyphString& glyphs = *static_cast<PangoGlyphItem*>(run->data)->glyphs;
      for (int i = 0; i < glyphs.num_glyphs; ++i)
        if ((glyphs.glyphs[i].glyph & PANGO_GLYPH_UNKNOWN_FLAG) != 0)
          missing_.insert(glyphs.glyphs[i].glyph & ~PANGO_GLYPH_UNKNOWN_FLAG);
    }
  std::string text;
  for (const char* at = pango_layout_get_text(layout); *at != '\0'; at = g_utf8_next_char(at)) {
    const std::string_view character(at, static_cast<std::size_t>(g_utf8_next_char(at) - at));
    text += missing_.contains(g_utf8_get_char(at)) ? "\ufffd" : character;
  }
  pango_layout_set_text(layout, text.c_str(), -1);
}

Block Typesetter::text(const std::string& text, TextStyle style, double width, Align align) {
  Block block;
  if (text.empty()) return block;
  const auto layout = layout_of(text, style, measure(text, style) <= width ? -1 : pango_units_from_double(width));
  for (const GSList* each = pango_layout_get_lines_readonly(layout.get()); each; each = each->next) {
    auto* line = static_cast<PangoLayoutLine*>(each->data);
    PangoRectangle box{};
    pango_layout_line_get_extents(line, nullptr, &box);
    const double line_width = pango_units_to_double(box.width);
    const double natural_height = pango_units_to_double(box.height);
    const double height = std::max(natural_height, style.size * kLineSpacing);
    block.marks.push_back({align == Align::right ? width - line_width : 0, block.height, line_width, height,
                           style.colour, layout, line, (height - natural_height) / 2 - pango_units_to_double(box.y)});
    block.height += height;
  }
  return block;
}

double Typesetter::measure(const std::string& text, TextStyle style) {
  if (text.empty()) return 0;
  int width = 0;
  pango_layout_get_size(layout_of(text, style).get(), &width, nullptr);
  return std::ceil(pango_units_to_double(width)) + 1;
}

Block Typesetter::picture(const Bytes& file, double width, double height) {
  if (file.empty()) return {};
  const auto [entry, is_new] = pictures_.try_emplace(file);
  if (is_new) entry->second = load_picture(entry->first);
  cairo_surface_t* surface = entry->second.get();
  if (!surface) return {};
  const double columns = cairo_image_surface_get_width(surface);
  const double rows = cairo_image_surface_get_height(surface);
  const double scale = std::min(width / columns, height / rows);
  return {{{.width = columns * scale, .height = rows * scale, .picture = surface}}, rows * scale};
}

}  // namespace gavel::pdf
