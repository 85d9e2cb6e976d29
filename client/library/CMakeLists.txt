# The installed client of a library group. Only its own header is installed, so the core's interface stays private.
gavel_library(gavel_group_client .)
add_library(gavel::group_client ALIAS gavel_group_client)
target_link_libraries(gavel_group_client PUBLIC gavel_base PRIVATE gavel_client gavel_bus)

if(GAVEL_INSTALL)
  set_target_properties(gavel_client PROPERTIES EXPORT_NAME client_core)
  set_target_properties(gavel_group_client PROPERTIES EXPORT_NAME group_client)
  install(TARGETS gavel_client gavel_group_client EXPORT GavelTargets COMPONENT library)
  install(FILES client.hpp DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/gavel/client/library COMPONENT library)
endif()
