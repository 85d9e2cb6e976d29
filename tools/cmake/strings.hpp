// Each translation unit compiles its own copy of std::string. The quick build's tests would spend a third of
// their time in those unoptimized copies, so its precompiled headers refer to the optimized one in strings.cpp.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#ifdef __GLIBCXX__
extern template class std::basic_string<char>;
extern template class std::basic_string_view<char>;
extern template class std::vector<std::string>;
#endif
