add_test(NAME "lint: the tree keeps to the architecture"
         COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/architecture.py ${PROJECT_SOURCE_DIR})
add_test(NAME "lint: each rule of the architecture fires on what breaks it"
         COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/architecture_test.py)
add_test(NAME "lint: what is run on new files fires on theirs, and on no other's, faults"
         COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/new_files_test.py)
set_tests_properties("lint: the tree keeps to the architecture"
                     "lint: each rule of the architecture fires on what breaks it" PROPERTIES LABELS lint)
set_tests_properties("lint: what is run on new files fires on theirs, and on no other's, faults" PROPERTIES LABELS toolchain)
add_test(NAME "lint: each refusal has a documented code"
         COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/refusal_codes_test.py)
set_tests_properties("lint: each refusal has a documented code" PROPERTIES LABELS lint)

set(name "lint: every cluster and browser test has a subject")
add_test(NAME ${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/areas_test.py)
set_tests_properties(${name} PROPERTIES LABELS lint)
