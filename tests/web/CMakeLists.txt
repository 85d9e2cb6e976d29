# Each *.test.js here is a test of ctest, named by the claim in its first line. `make all` installs what they need from npm.
file(GLOB tests CONFIGURE_DEPENDS *.test.js)
# `make asan` runs the tests that mainly exercise the server. The others spend most of their time in the browser.
set(server_tests api_examples bank bid_path exports freshness interface office_import office_payouts office_roles same_rules
    office_caches search selective_feed signals site_api zeromq)
list(JOIN server_tests "|" server_tests)
foreach(test IN LISTS tests)
  file(STRINGS ${test} claim LIMIT_COUNT 1)
  string(REGEX REPLACE "^// (.*)\\.$" "web: \\1" name "${claim}")
  add_test(NAME ${name} COMMAND node ${test})
  set_tests_properties(${name} PROPERTIES LABELS unit TIMEOUT 300 ENVIRONMENT GAVEL_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  if(NOT test MATCHES "/(words|story|openapi|failover)\\.")
    set_tests_properties(${name} PROPERTIES LABELS cluster RESOURCE_LOCK "cluster-timed;cluster-patient;cluster-idle")
    if(GAVEL_SANITIZE STREQUAL "asan" AND test MATCHES "/(${server_tests})\\.test\\.js$")
      set_tests_properties(${name} PROPERTIES LABELS services COST 2)  # They run one at a time, so they start first.
    elseif(TARGET threads-tests AND test MATCHES "/(${threaded_web_tests})\\.test\\.js$")
      set_tests_properties(${name} PROPERTIES LABELS "cluster;threads")
    endif()
    get_filename_component(module ${test} NAME_WE)
    gavel_label_areas(web/${module} ${name})
  endif()
endforeach()
gavel_allow_for_slow_programs()
gavel_label_areas(web/)
