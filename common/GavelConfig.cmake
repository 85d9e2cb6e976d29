# Finds what the libraries stand on, too, and says what is missing.
include(CMakeFindDependencyMacro)
find_dependency(Threads)
find_dependency(tl-expected)  # on Debian: libexpected-dev
find_library(GAVEL_ZMQ zmq)
find_library(GAVEL_URING uring)
mark_as_advanced(GAVEL_ZMQ GAVEL_URING)
if(NOT GAVEL_ZMQ OR NOT GAVEL_URING)
  set(${CMAKE_FIND_PACKAGE_NAME}_FOUND FALSE)
  set(${CMAKE_FIND_PACKAGE_NAME}_NOT_FOUND_MESSAGE
      "It needs libzmq (found: ${GAVEL_ZMQ}) and liburing (found: ${GAVEL_URING}); on Debian: apt install libzmq3-dev cppzmq-dev liburing-dev")
  return()
endif()

include(${CMAKE_CURRENT_LIST_DIR}/GavelTargets.cmake)
# target_link_libraries() would refuse a target that a parent directory has imported.
set_property(TARGET gavel::base APPEND PROPERTY INTERFACE_LINK_LIBRARIES tl::expected)
cmake_path(GET GAVEL_ZMQ PARENT_PATH directory)
target_link_directories(gavel::bus INTERFACE ${directory})
cmake_path(GET GAVEL_URING PARENT_PATH directory)
target_link_directories(gavel::store INTERFACE ${directory})

# Only a program that links gavel::keys needs libsodium.
find_library(GAVEL_SODIUM sodium)
mark_as_advanced(GAVEL_SODIUM)
if(TARGET gavel::keys AND GAVEL_SODIUM)
  set(${CMAKE_FIND_PACKAGE_NAME}_keys_FOUND TRUE)
  cmake_path(GET GAVEL_SODIUM PARENT_PATH directory)
  target_link_directories(gavel::keys INTERFACE ${directory})
elseif(${CMAKE_FIND_PACKAGE_NAME}_FIND_REQUIRED_keys)
  set(${CMAKE_FIND_PACKAGE_NAME}_FOUND FALSE)
  set(${CMAKE_FIND_PACKAGE_NAME}_NOT_FOUND_MESSAGE
      "gavel::keys needs libsodium. Install it (on Debian: apt install libsodium-dev), and then install Gavel's library again.")
endif()
unset(directory)

# Only a program that links gavel::server needs these. They are linked as files, so that no target clashes with yours.
find_library(GAVEL_SPDLOG spdlog)
find_library(GAVEL_FMT fmt)  # Some builds of spdlog contain it.
find_library(GAVEL_MICROHTTPD microhttpd)
mark_as_advanced(GAVEL_SPDLOG GAVEL_FMT GAVEL_MICROHTTPD)
if(TARGET gavel::server AND GAVEL_SODIUM AND GAVEL_SPDLOG AND GAVEL_MICROHTTPD)
  set(${CMAKE_FIND_PACKAGE_NAME}_server_FOUND TRUE)
  set_property(TARGET gavel::process_parts APPEND PROPERTY INTERFACE_LINK_LIBRARIES
               ${GAVEL_SPDLOG} $<$<BOOL:${GAVEL_FMT}>:${GAVEL_FMT}> ${GAVEL_MICROHTTPD})
elseif(${CMAKE_FIND_PACKAGE_NAME}_FIND_REQUIRED_server)
  set(${CMAKE_FIND_PACKAGE_NAME}_FOUND FALSE)
  set(${CMAKE_FIND_PACKAGE_NAME}_NOT_FOUND_MESSAGE
      "gavel::server needs more packages. Install them (on Debian: apt install libsodium-dev libspdlog-dev libmicrohttpd-dev \
libcli11-dev nlohmann-json3-dev), and then install Gavel's library again.")
endif()
