#include "client/web/api/openapi.hpp"

#include <algorithm>
#include <set>

#include "client/web/files.hpp"
#include "client/web/route.hpp"
#include "common/base/ascii.hpp"
#include "common/base/version.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/chat.hpp"
#include "common/wire/shop/listings.hpp"

namespace gavel::web {
namespace {

Json reference(const std::string& to) { return {{"$ref", "#/components/" + to}}; }

std::string capitalized(std::string_view words) {
  std::string name;
  for (const auto word : split(words, '-')) name.append(1, ascii_upper(word.front())).append(word.substr(1));
  return name;
}

/// Generators name their functions after it. GET /api/sales/{sale}/lots/{lot} is getSalesLotsByLot.
std::string operation_id(std::string method, std::string_view path) {
  const auto segments = split(path.substr(std::string_view("/api").size()), '/');
  for (const auto segment : segments)
    if (!segment.starts_with('{')) method += capitalized(segment);
  const auto last = segments.back();
  return last.starts_with('{') ? method + "By" + capitalized(last.substr(1, last.size() - 2)) : method;
}

/// Says who may call a route, from the role that the router or the gateway enforces.
std::string_view role_suffix(const Route& route) {
  using requests::Role;
  const Role role = route.row ? route.row->permission.role : Role::everybody;
  if (route.access == Access::admin || role == Role::house || role == Role::managers) return " (admins only)";
  if (route.access == Access::clerk || role == Role::clerk || role == Role::staff) return " (staff only)";
  if (role == Role::cashier) return " (admins and cashiers)";
  return role == Role::seller ? " (admins and sellers)" : "";
}

Shape accepted_fields(const Route& route) {
  Shape shape = *route.request.shape;
  std::erase_if(shape.parts, [&](const Shape& part) { return !route.accepts(part.field); });
  return shape;
}

Json parameter_json(const Parameter& parameter, bool in_path) {
  Json json;
  json["name"] = parameter.name;
  json["in"] = in_path ? "path" : "query";
  if (in_path || parameter.required) json["required"] = true;
  if (!parameter.description.empty()) json["description"] = parameter.description;
  json["schema"] = Json::parse(parameter.schema);
  return json;
}

class OpenApi {
 public:
  explicit OpenApi(const std::string& base_path) : document_(Json::parse(embedded_file("api/openapi.base.json"))) {
    document_["info"]["version"] = kVersion;
    document_["servers"][0]["url"] = base_path.empty() ? "/" : base_path;
  }

  Json schema_of(const Shape& shape) {
    switch (shape.form) {
      case Form::boolean:
        return {{"type", "boolean"}};
      case Form::number:
        return {{"type", "integer"}};
      case Form::id:
        return reference("schemas/Id");
      case Form::time:
        return reference("schemas/Time");
      case Form::duration:
        return reference("schemas/Duration");
      case Form::text:
        return {{"type", "string"}};
      case Form::bytes:
        return reference("schemas/Bytes");
      case Form::phrase:
        return reference("schemas/Phrase");
      case Form::word:
        return {{"type", "string"}, {"enum", shape.words}};
      case Form::optional:
        return {{"oneOf", Json::array({schema_of(shape.parts.front()), {{"type", "null"}}})}};
      case Form::wrapper:
        return schema_of(shape.parts.front());
      case Form::list:
        return {{"type", "array"}, {"items", schema_of(shape.parts.front())}};
      case Form::record:
        break;
    }
    Json record = object_of(shape);
    for (const Shape& part : shape.parts) record["required"].push_back(part.field);
    // Services have messages of the same name: the later one is told apart by its scope.
    Json& schemas = document_["components"]["schemas"];
    std::string name(shape.type);
    if (schemas.contains(name) && schemas[name] != record) name.insert(0, tag_);
    const std::string stem = name;
    for (int number = 2; schemas.contains(name) && schemas[name] != record; ++number)
      name = stem + std::to_string(number);
    schemas[name] = record;
    return reference("schemas/" + name);
  }

  void add(const Route& route) {
    tag_ = route.tag.empty() ? capitalized(split(route.path, '/')[1]) : std::string(route.tag);
    const std::string method = route.method == "POST" ? "post" : "get";
    Json about;
    about["tags"].push_back(tag_);
    about["summary"] = std::string(route.summary).append(role_suffix(route));
    if (!route.description.empty()) about["description"] = route.description;
    about["operationId"] =
        route.operation_id.empty() ? operation_id(method, route.path) : std::string(route.operation_id);
    if (route.access == Access::anyone) about["security"] = Json::array();
    about["responses"] = responses_of(route);
    if (Json parameters = parameters_of(route); !parameters.empty()) about["parameters"] = std::move(parameters);
    if (method == "post" && !route.request.media_types.empty()) about["requestBody"] = request_body_of(route);
    document_["paths"][std::string(route.path)][method] = std::move(about);
  }

  /// Sorts the schemas, so that generated types do not change with the order of the routes.
  std::string finish() {
    Json& schemas = document_["components"]["schemas"];
    std::set<std::string> names;
    for (auto schema = schemas.begin(); schema != schemas.end(); ++schema) names.insert(schema.key());
    Json sorted;
    for (const std::string& name : names) sorted[name] = std::move(schemas[name]);
    schemas = std::move(sorted);
    return text_of(document_, 1);
  }

 private:
  Json content_of(const Payload& payload) {
    Json content;
    for (const std::string_view type : split(payload.media_types, ',')) {
      Json& schema = content[std::string(type)]["schema"];
      if (payload.shape) {
        schema = schema_of(*payload.shape);
      } else if (!payload.schema.empty()) {
        schema = reference(std::string("schemas/").append(payload.schema));
      } else if (type == kJson) {
        schema["type"] = "object";
      } else {
        schema["type"] = "string";
        if (!type.starts_with("text/")) schema["format"] = "binary";
      }
    }
    return content;
  }

  Json responses_of(const Route& route) {
    Json responses;
    responses["200"]["description"] = "Success";
    responses["200"]["content"] = content_of(route.logs_in() ? json_body("LoggedIn") : route.reply);
    // Some generators cannot read a range such as 4XX. They also parse a picture as JSON if the errors are declared as
    // application/json, so FileRefused declares its body as application/*.
    for (const char* status : {"400", "default"})
      responses[status] = reference(route.reply.media_types == kJson ? "responses/Refused" : "responses/FileRefused");
    return responses;
  }

  Json request_body_of(const Route& route) {
    Json body;
    if (route.request.shape)
      body["content"][std::string(kJson)]["schema"] = object_of(accepted_fields(route));
    else
      body["content"] = content_of(route.request);
    if (route.request.media_types == kAnyFile.media_types) body["required"] = true;
    return body;
  }

  Json parameters_of(const Route& route) {
    Json all = Json::array();
    for (const std::string_view segment : split(route.path, '/')) {
      if (!segment.starts_with('{')) continue;
      const std::string_view name = segment.substr(1, segment.size() - 2);
      const auto declared = std::ranges::find(route.parameters, name, &Parameter::name);
      all.push_back(parameter_json(declared == route.parameters.end() ? Parameter{name} : *declared, true));
    }
    for (const Parameter& parameter : route.parameters)
      if (!route.is_in_path(parameter.name)) all.push_back(parameter_json(parameter, false));
    if (route.row && route.row->route.manner == requests::Manner::command)
      all.push_back(reference("parameters/Request"));
    if (route.logs_in()) all.push_back(reference("parameters/Token"));
    if (route.method != "GET" || !route.request.shape) return all;
    for (const Shape& part : accepted_fields(route).parts) {
      Json& parameter = all.emplace_back(parameter_json({part.field}, false));
      parameter["explode"] = false;
      parameter["schema"] = schema_of(part);
    }
    return all;
  }

  Json object_of(const Shape& record) {
    Json properties = Json::object();
    for (const Shape& part : record.parts) properties[std::string(part.field)] = schema_of(part);
    for (const FieldNote& note : record.notes) properties.at(std::string(note.field))["description"] = note.text;
    return {{"type", "object"}, {"properties", properties}};
  }

  Json document_;
  std::string tag_;
};

}  // namespace

std::string openapi_document(const std::string& base_path) {
  OpenApi api(base_path);
  // If types share a name, the first one keeps it, and generated clients depend on that. So the owners of the shared
  // names come first, and the requests of each level after 3 follow those of the level before it.
  for (const auto shape : {default_shape<sale::SaleView>, default_shape<sale::Done>, default_shape<sale::Payment>,
                           default_shape<chat::Line>, default_shape<products::Delivery>, default_shape<wire::Doubt>})
    api.schema_of(shape());
  for (Level level = 3; level <= kLevel; ++level)
    for (const Route& route : all_routes())
      if (!route.summary.empty() && level == std::max<Level>(route.row ? route.row->since : 0, 3)) api.add(route);
  return api.finish();
}

}  // namespace gavel::web
