# Builds a service on the fetched sources without the auction house's messages, and then a program that needs them.
file(REMOVE_RECURSE ${SCRATCH})

function(run)
  execute_process(COMMAND ${ARGN} COMMAND_ERROR_IS_FATAL ANY)
endfunction()

run(${CMAKE_COMMAND} -S ${SOURCE}/tests/install/fetched -B ${SCRATCH} -G Ninja -DGAVEL=${SOURCE} -DGAVEL_CORE_ONLY=ON
    -DCMAKE_CXX_COMPILER=${COMPILER} "-DCMAKE_CXX_FLAGS=${FLAGS}")
run(${CMAKE_COMMAND} --build ${SCRATCH} --target service)
run(${SCRATCH}/service keygen ${SCRATCH}/key)
file(GLOB_RECURSE built ${SCRATCH}/libgavel_wire.a)
if(built)
  message(FATAL_ERROR "The auction house's messages were built despite GAVEL_CORE_ONLY")
endif()

# Released programs do not set the option, and need not link gavel::wire.
foreach(option IN ITEMS -DGAVEL_CORE_ONLY=ON -UGAVEL_CORE_ONLY)
  run(${CMAKE_COMMAND} ${option} ${SCRATCH})
  run(${CMAKE_COMMAND} --build ${SCRATCH} --target house)
  run(${SCRATCH}/house)
endforeach()
