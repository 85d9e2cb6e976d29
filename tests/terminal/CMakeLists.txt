# What the program `gavel` prints, says and returns: its parts, and the real binary at a real terminal.
gavel_add_test(terminal_parts LABEL unit SOURCES advice_test.cpp archive_test.cpp chatting_test.cpp cluster_result_test.cpp health_findings_test.cpp
               healing_test.cpp internal_failures_test.cpp names_test.cpp printing_test.cpp reading_test.cpp ring_test.cpp survivor_test.cpp
               typed_call_test.cpp typed_words_test.cpp callbacks_test.cpp gaps_test.cpp LIBRARIES gavel_cli)
gavel_add_test(terminal_market LABEL unit SOURCES market_test.cpp market_archive_test.cpp LIBRARIES gavel_cli gavel_shop)
gavel_add_test(terminal_bid_screen LABEL unit SOURCES bid_screen_test.cpp LIBRARIES gavel_cli)
gavel_add_test(terminal_backup LABEL unit SOURCES backup_checks_test.cpp LIBRARIES gavel_cli gavel_serve gavel_process)
target_compile_definitions(terminal_backup PRIVATE GAVEL_RELEASED_BACKUP="${PROJECT_SOURCE_DIR}/tests/released/format-2/house.gavel")

set(python Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR})
gavel_add_script_tests("terminal: usage" unit usage_test.py ${python}/usage_test.py $<TARGET_FILE:gavel>)
gavel_add_script_tests("terminal: shell" unit shell_test.py ${python}/shell_test.py $<TARGET_FILE:gavel>)

add_test(NAME "terminal: commands are NOUN VERB, and every released option still works"
         COMMAND ${python}/grammar_test.py $<TARGET_FILE:gavel>)
set_tests_properties("terminal: commands are NOUN VERB, and every released option still works" PROPERTIES LABELS unit TIMEOUT 300)

if(TARGET gavel-node)
  gavel_add_script_tests("terminal: console" unit console_test.py ${python}/console_test.py $<TARGET_FILE:gavel-node>)
  add_test(NAME "terminal: a node is configured by flags, environment and file, and checks them"
           COMMAND ${python}/config_test.py $<TARGET_FILE:gavel-node>)
  set_tests_properties("terminal: a node is configured by flags, environment and file, and checks them"
                       PROPERTIES LABELS unit TIMEOUT 120)
  add_test(NAME "terminal: every command against three real nodes"
           COMMAND ${python}/commands_test.py $<TARGET_FILE:gavel>
                   $<TARGET_FILE:gavel-node>)
  set_tests_properties("terminal: every command against three real nodes" PROPERTIES LABELS cluster TIMEOUT 240
                       RESOURCE_LOCK cluster-timed)
  add_test(NAME "terminal: a cluster that was restored says what it has not"
           COMMAND ${python}/restored_test.py $<TARGET_FILE:gavel>
                   $<TARGET_FILE:gavel-node>)
  set_tests_properties("terminal: a cluster that was restored says what it has not" PROPERTIES LABELS cluster TIMEOUT 120
                       RESOURCE_LOCK cluster-timed)
  add_test(NAME "terminal: three people talk while the node that leads the lobby dies"
           COMMAND ${python}/chat_test.py $<TARGET_FILE:gavel>)
  set_tests_properties("terminal: three people talk while the node that leads the lobby dies" PROPERTIES LABELS cluster
                       TIMEOUT 300 RESOURCE_LOCK cluster-timed)
endif()

if(TARGET gavel-sniff)
  gavel_add_script_tests("terminal: gavel-sniff" unit sniff_usage_test.py ${python}/sniff_usage_test.py $<TARGET_FILE:gavel-sniff>)
endif()

if(TARGET gavel-bench AND TARGET gavel-node)
  add_test(NAME "terminal: gavel-bench names what is typed wrong"
           COMMAND ${python}/bench_usage_test.py $<TARGET_FILE:gavel-bench>)
  set_tests_properties("terminal: gavel-bench names what is typed wrong" PROPERTIES LABELS sim TIMEOUT 120)
  # Lanes as in tests/cluster/.
  add_test(NAME "terminal: gavel-bench measures clusters of its own, and leaves nothing behind"
           COMMAND ${python}/bench_test.py $<TARGET_FILE:gavel-bench> Bench)
  set_tests_properties("terminal: gavel-bench measures clusters of its own, and leaves nothing behind" PROPERTIES LABELS cluster
                       TIMEOUT 300 RESOURCE_LOCK cluster-timed)
  add_test(NAME "terminal: gavel-bench measures the goals of its page"
           COMMAND ${python}/bench_test.py $<TARGET_FILE:gavel-bench> Goals)
  set_tests_properties("terminal: gavel-bench measures the goals of its page" PROPERTIES LABELS cluster
                       TIMEOUT 300 RESOURCE_LOCK cluster-patient)
endif()

add_test(NAME "terminal: the commands, flags, targets and links of the manual are there"
         COMMAND ${python}/manual_test.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties("terminal: the commands, flags, targets and links of the manual are there" PROPERTIES LABELS unit TIMEOUT 120)
set(name "terminal: gavel-bench and gavel-sim have the commands and flags that the manual names")
add_test(NAME ${name} COMMAND ${python}/manual_test.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} --tools)
set_tests_properties(${name} PROPERTIES LABELS sim TIMEOUT 120)

gavel_allow_for_slow_programs()
gavel_label_areas(terminal/)
