// Collects the data download of one person from the groups that hold parts of it.
#include "client/cli/person/person_commands.hpp"
#include "client/cli/sale/rows.hpp"
#include "client/office/people/person_json.hpp"

namespace gavel::cli {

void export_person(Context& context, const people::Person& person, bool /*own*/, const std::string& file) {
  const Row data{{"person", office::person_json(person)}};
  if (file.empty()) {
    std::cout << data.dump(2) << '\n';
    return;
  }
  save_file(file, data.dump(2) + '\n');
  context.output().record({{"file", file}}, "written to " + harmless(file));
}

}  // namespace gavel::cli
