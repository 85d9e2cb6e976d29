#include "tools/cmake/strings.hpp"

#ifdef __GLIBCXX__
template class std::basic_string<char>;
template class std::basic_string_view<char>;
template class std::vector<std::string>;
#endif
