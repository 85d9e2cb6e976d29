// The OpenAPI document. It describes all_routes(). openapi.base.json adds the schemas that have no C++ type.
#pragma once

#include <string>

namespace gavel::web {

std::string openapi_document(const std::string& base_path);

}  // namespace gavel::web
