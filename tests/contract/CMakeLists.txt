# The C++ client and the library group that the contract's scenarios use.
add_executable(contract_driver driver.cpp ../install/partition.cpp)
target_link_libraries(contract_driver PRIVATE gavel_group gavel_group_client)
set_target_properties(contract_driver PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
gavel_optimize_less(contract_driver -Og)
add_dependencies(quick-tests contract_driver)

function(gavel_add_contract_test name script)
  add_test(NAME "contract: ${name}" COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${script})
  set_tests_properties("contract: ${name}" PROPERTIES LABELS cluster TIMEOUT 600 RESOURCE_LOCK cluster-patient
                       ENVIRONMENT GAVEL_CONTRACT_DRIVER=$<TARGET_FILE:contract_driver>)
endfunction()

gavel_add_contract_test("the C++ client and both Python clients pass every scenario" scenarios_test.py)
gavel_add_contract_test("the Python clients survive threads, forks, signals and cancellation" python_test.py)
gavel_allow_for_slow_programs()
gavel_label_areas(contract/)
