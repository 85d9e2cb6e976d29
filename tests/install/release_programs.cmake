# Searches the programs of BUILD for the paths of this checkout, and for the switches of the injected bugs.
file(GLOB programs ${BUILD}/bin/gavel*)
if(NOT programs)
  message(FATAL_ERROR "${BUILD}/bin has no programs")
endif()
execute_process(COMMAND grep -lF -e ${SOURCE}/common -e ${SOURCE}/node -e ${SOURCE}/client -e ${SOURCE}/tools -e ${BUILD}
                        -e active_mistake ${programs}
                RESULT_VARIABLE result OUTPUT_VARIABLE found)
if(NOT result EQUAL 1)
  message(FATAL_ERROR "These programs contain a path of the build or an injected bug:\n${found}")
endif()
