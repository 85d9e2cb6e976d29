// The OpenAPI document: what openapi.base.json says, and the operations with their shapes.
#pragma once

#include <string>

namespace gavel::web {

std::string openapi_document(const std::string& base_path);

}  // namespace gavel::web
