# Tries each way to install BUILD, which has injected bugs.
file(REMOVE_RECURSE ${SCRATCH})
foreach(component IN ITEMS "" "--component;programs" "--component;library")
  execute_process(COMMAND ${CMAKE_COMMAND} --install ${BUILD} --prefix ${SCRATCH} ${component}
                  RESULT_VARIABLE failed ERROR_VARIABLE error)
  if(NOT failed OR NOT error MATCHES "Cannot install this build" OR EXISTS ${SCRATCH})
    message(FATAL_ERROR "cmake --install ${component} was not refused: ${error}")
  endif()
endforeach()
