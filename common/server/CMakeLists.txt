# A complete main for a service. Only its own header is installed, so the parts that it links stay private.
gavel_library(gavel_server .)
add_library(gavel::server ALIAS gavel_server)
target_link_libraries(gavel_server PUBLIC gavel_group
                                   PRIVATE gavel_args gavel_group_client gavel_keys gavel_process_parts
                                           $<BUILD_INTERFACE:nlohmann_json::nlohmann_json>)

if(GAVEL_INSTALL)
  foreach(part IN ITEMS args threads process_parts server)
    set_target_properties(gavel_${part} PROPERTIES EXPORT_NAME ${part})
    install(TARGETS gavel_${part} EXPORT GavelTargets COMPONENT library)
  endforeach()
  install(FILES server.hpp DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/gavel/common/server COMPONENT library)
endif()
