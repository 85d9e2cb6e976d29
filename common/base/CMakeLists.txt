# What everything stands on. Every other target gets the include root and the language level from here.
gavel_library(gavel_base .)
add_library(gavel::base ALIAS gavel_base)
target_compile_features(gavel_base PUBLIC cxx_std_23)
target_compile_definitions(gavel_base INTERFACE ${steady_waits})
target_include_directories(gavel_base PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>
                                             $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/gavel>)
gavel_always_optimize(digest.cpp running_digest.cpp)
if(GAVEL_QUICK)
  target_sources(gavel_base PRIVATE ${PROJECT_SOURCE_DIR}/tools/cmake/strings.cpp)
  gavel_always_optimize(${PROJECT_SOURCE_DIR}/tools/cmake/strings.cpp)
endif()
