// The terms that a new sale starts with.
#pragma once

#include "client/house/office/import/cell_values.hpp"

namespace gavel::office {

inline sale::Terms usual_terms(Currency currency) {
  sale::Terms terms;
  terms.limit.currency = currency;
  terms.steps =
      parse_steps("1 20:2 50:5 100:10 200:20 500:50 1000:100 2000:200 5000:500 10000:1000 50000:5000", currency)
          .value();
  terms.factor = 10;
  terms.patience = 30s;
  return terms;
}

}  // namespace gavel::office
