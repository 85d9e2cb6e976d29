// The category under which the shop lists a lot.
#pragma once

#include <string>

#include "common/base/utf8.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::products {

/// A sale allows longer categories than the shop.
inline std::string category_for_lot(std::string category) {
  std::size_t characters = 0;
  for (std::size_t i = 0; i < category.size(); ++i)
    if (!is_continuation_byte(category[i]) && ++characters > kMaxCategory) category.resize(i);
  category.erase(category.find_last_not_of(' ') + 1);
  return category.empty() ? "Other" : category;
}

}  // namespace gavel::products
