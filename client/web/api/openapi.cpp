#include "client/web/api/openapi.hpp"

#include "client/web/api/operations.hpp"
#include "client/web/files.hpp"
#include "client/web/office/tasks.hpp"
#include "common/base/check.hpp"
#include "common/base/version.hpp"
#include "common/wire/ledger/records.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/chat.hpp"

namespace gavel::web {
namespace {

Json reference(const std::string& to) { return {{"$ref", "#/components/" + to}}; }
Json holding(const Json& schema) { return {{"application/json", {{"schema", schema}}}}; }

std::string capitalized(std::string_view words) {
  std::string name;
  for (const auto word : split(words, '-'))
    name.append(1, static_cast<char>(word.front() - 'a' + 'A')).append(word.substr(1));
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
    GAVEL_CHECK(!schemas.contains(name) || schemas[name] == record, "a name in a scope stands for one shape");
    schemas[name] = record;
    return reference("schemas/" + name);
  }

  void add(const Operation& operation) {
    enter(operation.scope);
    Json reply = schema_of(operation.reply);
    if (operation.logs_in()) reply = reference("schemas/LoggedIn");
    Json about = begin(operation.path, operation.summary, reply);
    if (operation.manner == Manner::look || operation.manner == Manner::password) about["security"] = Json::array();
    if (operation.manner == Manner::command) about["parameters"].push_back(reference("parameters/Request"));
    if (operation.logs_in()) about["parameters"].push_back(reference("parameters/Token"));
    const Shape given = operation.given();
    const bool posts = operation.method() == "POST";
    if (posts) about["requestBody"]["content"] = holding(object_of(given));
    for (const Shape& part : given.parts)
      if (!posts)
        about["parameters"].push_back(
            {{"name", part.field}, {"in", "query"}, {"explode", false}, {"schema", schema_of(part)}});
    document_["paths"][operation.path][posts ? "post" : "get"] = about;
  }

  void add(const OfficeTask& task) {
    enter({task.path, {}});
    const std::string summary =
        std::string(task.summary) + (task.role == TaskRole::admin ? " (admins only)" : " (staff only)");
    Json about = begin(task.path, summary, task.reply ? schema_of(*task.reply) : Json());
    if (!task.reply)
      about["responses"]["200"]["content"] = {
          {"application/octet-stream", {{"schema", {{"type", "string"}, {"format", "binary"}}}}}};
    if (task.method == "POST") about["requestBody"]["content"] = holding(object_of(task.request));
    document_["paths"][std::string(task.path)][task.method == "POST" ? "post" : "get"] = about;
  }

  /// Adds a schema to which openapi.base.json refers.
  void add_schema(const Scope& scope, const Shape& shape) {
    enter(scope);
    schema_of(shape);
  }

  void add_sessions(const Scope& scope) {
    enter(scope);
    const std::string path = std::string(scope.path) + "/sessions";
    document_["paths"][path]["post"] =
        begin(path, "Open a session to use in the Gavel-Request header", reference("schemas/Session"));
  }

  /// Adds what all operations have in common, and returns the document.
  std::string finish() {
    Json& paths = document_["paths"];
    for (auto path = paths.begin(); path != paths.end(); ++path)
      for (auto operation = path->begin(); operation != path->end(); ++operation) {
        if (!operation->contains("operationId"))
          (*operation)["operationId"] = operation_id(operation.key(), path.key());
        // Some generators cannot read a range such as 4XX, or parse a picture as JSON if the errors are JSON.
        Json& responses = (*operation)["responses"];
        const bool is_json = responses["200"]["content"].contains("application/json");
        for (const char* status : {"400", "default"})
          responses[status] = reference(is_json ? "responses/Refused" : "responses/FileRefused");
      }
    return text_of(document_, 1);
  }

 private:
  void enter(const Scope& scope) { tag_ = capitalized(split(scope.path, '/')[1]); }

  Json begin(std::string_view path, std::string_view summary, const Json& reply) const {
    Json about{{"tags", Json::array({tag_})}, {"summary", summary}};
    for (const auto segment : split(path, '/'))
      if (segment.starts_with('{'))
        about["parameters"].push_back({{"name", segment.substr(1, segment.size() - 2)},
                                       {"in", "path"},
                                       {"required", true},
                                       {"schema", {{"type", "string"}}}});
    about["responses"]["200"] = {{"description", "Success"}, {"content", holding(reply)}};
    return about;
  }

  Json object_of(const Shape& record) {
    Json properties = Json::object();
    for (const Shape& part : record.parts) properties[std::string(part.field)] = schema_of(part);
    return {{"type", "object"}, {"properties", properties}};
  }

  Json document_;
  std::string tag_;
};

}  // namespace

std::string openapi_document(const std::string& base_path) {
  OpenApi api(base_path);
  for (const Shape& of_boards : {shape_of(sale::SaleView{}), shape_of(chat::Line{})}) api.schema_of(of_boards);
  for (const Operation& operation : operations()) api.add(operation);
  api.add_schema(kLedgerScope, shape_of(ledger::Statement{}));
  api.add_schema(kLedgerScope, shape_of(ledger::RoyaltyScale{}));
  // These come last, so that the schemas above keep their names.
  for (const Operation& operation : office_operations()) api.add(operation);
  for (const OfficeTask& task : office_tasks()) api.add(task);
  for (const Scope& scope : kScopes) api.add_sessions(scope);
  return api.finish();
}

}  // namespace gavel::web
