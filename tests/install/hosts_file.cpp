// Replaces the system's resolver in a test program, so that it sends no DNS query. Names come from the file that
// GAVEL_TEST_HOSTS names, which has one "NAME ADDRESS" on each line.
#include <dlfcn.h>
#include <netdb.h>

#include <cstdlib>
#include <fstream>
#include <string>

extern "C" int getaddrinfo(const char* name, const char* service, const addrinfo* hints, addrinfo** found) {
  const auto original = reinterpret_cast<decltype(&getaddrinfo)>(::dlsym(RTLD_NEXT, "getaddrinfo"));
  addrinfo numeric = hints != nullptr ? *hints : addrinfo{};
  numeric.ai_flags |= AI_NUMERICHOST;
  const char* path = std::getenv("GAVEL_TEST_HOSTS");
  std::ifstream hosts(path != nullptr && name != nullptr ? path : "");
  for (std::string host, address; hosts >> host >> address;)
    if (host == name) return original(address.c_str(), service, &numeric, found);
  return original(name, service, &numeric, found);
}
