# The C++ client and the library group that the contract's scenarios use.
add_executable(contract_driver driver.cpp)
target_link_libraries(contract_driver PRIVATE gavel_group gavel_group_client)
set_target_properties(contract_driver PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
gavel_optimize_less(contract_driver -O0)
add_dependencies(quick-tests contract_driver)
