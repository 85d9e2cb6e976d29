# The quick tests of the Python package. Those that need a cluster are in tests/cluster.
add_executable(print_schemas ${PROJECT_SOURCE_DIR}/tools/python/print_schemas.cpp)
target_link_libraries(print_schemas PRIVATE gavel_requests)
set_target_properties(print_schemas PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
gavel_optimize_less(print_schemas -Og)
add_dependencies(quick-tests print_schemas)

function(gavel_add_python_test name)
  add_test(NAME "python: ${name}" COMMAND Python3::Interpreter -B ${ARGN} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties("python: ${name}" PROPERTIES LABELS unit TIMEOUT 120)
endfunction()

gavel_add_python_test("the generated messages are up to date" tools/python/write_messages.py --check $<TARGET_FILE:print_schemas>)
gavel_add_python_test("messages match the C++ vectors, and amounts are exact" tests/python/messages_test.py)
gavel_add_script_tests(python unit packaging_test.py ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/packaging_test.py)
gavel_add_python_test("the client sends each gateway what its level understands" tests/python/gateway_test.py)
