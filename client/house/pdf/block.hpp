// Text, rules and pictures with their positions, before they are assigned to pages. Lengths are in points.
#pragma once

#include <pango/pangocairo.h>

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "common/base/bytes.hpp"

namespace gavel::pdf {

inline constexpr double kMillimetre = 72 / 25.4;

/// Colours, as 0xRRGGBB.
inline constexpr std::uint32_t kInk = 0x15211f;
inline constexpr std::uint32_t kQuietInk = 0x505d59;
inline constexpr std::uint32_t kFaintInk = 0xcfd6d3;

enum class Face : std::uint8_t { sans, sans_bold, serif, serif_bold, serif_italic, figures };
enum class Align : bool { left, right };

struct TextStyle {
  Face face = Face::sans;
  double size = 9.5;
  std::uint32_t colour = kInk;
};

/// One line of text, a picture, or else a horizontal rule. A page never breaks within a mark.
struct Mark {
  double x = 0;
  double y = 0;
  double width = 0;
  double height = 0;
  std::uint32_t colour = kInk;
  std::shared_ptr<PangoLayout> layout = {};
  PangoLayoutLine* line = nullptr;     ///< Belongs to `layout`.
  double baseline = 0;                 ///< Measured from `y`.
  cairo_surface_t* picture = nullptr;  ///< Belongs to the Typesetter.
};

/// Marks whose positions are relative to the block's top left corner.
struct Block {
  std::vector<Mark> marks = {};
  double height = 0;

  double width() const;
  void place(Block part, double x, double y);
  /// Adds a block below the present contents.
  void append(Block part, double gap = 0);
  void append_rule(double width, std::uint32_t colour, double gap = 0);
  /// Removes and returns the marks that end within `room`. The others move up.
  Block take_top(double room);
  void draw(cairo_t* cairo) const;
};

/// Makes blocks from text and pictures, for one PDF file.
class Typesetter {
 public:
  /// The language chooses between the regional forms of characters, and the rules for line breaks.
  void begin_document(const std::string& language);

  /// Wraps the text to `width`. Each paragraph has the direction of its own script.
  Block text(const std::string& text, TextStyle style, double width, Align align = Align::left);
  /// The width that the text needs without wrapping.
  double measure(const std::string& text, TextStyle style);
  /// Scales a JPEG or PNG file to fit into a box. The block is empty for any other file.
  Block picture(const Bytes& file, double width, double height);

  /// The characters for which no font is installed. Each was printed as U+FFFD.
  const std::set<gunichar>& missing_characters() const { return missing_; }

 private:
  /// `width` is in Pango's units. With -1, the text does not wrap.
  std::shared_ptr<PangoLayout> layout_of(const std::string& text, TextStyle style, int width = -1);
  void replace_missing_characters(PangoLayout* layout);

  std::string language_ = "en";
  /// By text, face, size and width. Most cells of a long table repeat, and shaping them is the main cost.
  std::map<std::tuple<std::string, Face, double, int>, std::shared_ptr<PangoLayout>> layouts_;
  std::map<Bytes, std::shared_ptr<cairo_surface_t>>
      pictures_;  ///< Cairo embeds a surface once, however often it is used.
  std::set<gunichar> missing_;
};

}  // namespace gavel::pdf
