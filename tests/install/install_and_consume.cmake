# Installs the library of BUILD into a new prefix, then builds a consumer and the examples against it, and runs the consumer.
file(REMOVE_RECURSE ${SCRATCH})
set(options -G Ninja -DCMAKE_PREFIX_PATH=${SCRATCH}/prefix -DCMAKE_CXX_COMPILER=${COMPILER} "-DCMAKE_CXX_FLAGS=${FLAGS}")

function(run)
  execute_process(COMMAND ${ARGN} COMMAND_ERROR_IS_FATAL ANY)
endfunction()

run(${CMAKE_COMMAND} -D GAVEL_INSTALL_TEST=ON -D COMPONENT=library -D CMAKE_INSTALL_PREFIX=${SCRATCH}/prefix
    -P ${BUILD}/cmake_install.cmake)
file(GLOB_RECURSE documents ${SCRATCH}/prefix/share/doc/*)
foreach(document IN ITEMS LICENSE order/PROTOCOL.md wire/vectors.json examples/kv.cpp)
  if(NOT documents MATCHES "/${document}(;|$)")
    message(FATAL_ERROR "${document} was not installed")
  endif()
endforeach()
list(FILTER documents INCLUDE REGEX "\\.md$")
foreach(page IN LISTS documents)
  file(READ ${page} text)
  cmake_path(GET page PARENT_PATH folder)
  string(REPLACE "](" "<link>" text "${text}")  # a bracket would break CMake's lists
  string(REGEX MATCHALL "<link>[A-Za-z0-9_./-]+[#)]" links "${text}")
  foreach(link IN LISTS links)
    string(REGEX REPLACE "<link>(.*)." "\\1" link ${link})
    if(NOT EXISTS ${folder}/${link})
      message(SEND_ERROR "${page} links to ${link}, which was not installed")
    endif()
  endforeach()
endforeach()

file(GLOB_RECURSE bus ${SCRATCH}/prefix/libgavel_bus.a)
file(STRINGS ${bus} symbols REGEX "epoll_pwait2")
if(symbols)
  message(FATAL_ERROR "The library calls epoll_pwait2, which glibc 2.34 lacks")
endif()

run(${CMAKE_COMMAND} -S ${SOURCE}/tests/install/consumer -B ${SCRATCH}/consumer ${options}
    -DPROTOCOL=${SCRATCH}/prefix/share/doc/Gavel/order/PROTOCOL.md)
run(${CMAKE_COMMAND} --build ${SCRATCH}/consumer)
run(${SCRATCH}/consumer/consumer)
include(${CMAKE_CURRENT_LIST_DIR}/steady_waits.cmake)
check_steady_waits(${SCRATCH}/consumer/consumer)
run(${CMAKE_COMMAND} -S ${SOURCE}/common/examples -B ${SCRATCH}/examples ${options})
run(${CMAKE_COMMAND} --build ${SCRATCH}/examples --target kv locks service)
