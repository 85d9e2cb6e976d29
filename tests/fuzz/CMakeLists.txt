# <subject>_fuzz.cpp here is a libFuzzer target (`int LLVMFuzzerTestOneInput(const std::uint8_t*, std::size_t)`), and
# corpus/<subject>/ what it starts from. Fuzzing runs under clang (`make fuzz`); every other build replays the corpora once.
set(GAVEL_FUZZ_SECONDS 600 CACHE STRING "How long each target is fuzzed")
if(GAVEL_FUZZ_MINUTES)
  math(EXPR GAVEL_FUZZ_SECONDS "60 * ${GAVEL_FUZZ_MINUTES}")
endif()

file(GLOB targets CONFIGURE_DEPENDS *_fuzz.cpp)
foreach(source IN LISTS targets)
  cmake_path(GET source STEM name)
  string(REGEX REPLACE "_fuzz$" "" subject ${name})
  set(corpus ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${subject})
  add_executable(${name} ${source})
  target_link_libraries(${name} PRIVATE gavel_wire)

  if(GAVEL_FUZZ)
    target_link_options(${name} PRIVATE -fsanitize=fuzzer)
    math(EXPR patience "${GAVEL_FUZZ_SECONDS} + 60")
    set(at_once 64)
    if(subject STREQUAL "files")  # zstd's window is up to 128 MB
      set(at_once 256)
    endif()
    # What fuzzing finds worth keeping goes to the first corpus; a failure leaves its input beside it.
    set(finds ${CMAKE_CURRENT_BINARY_DIR}/finds/${subject})
    file(MAKE_DIRECTORY ${finds})
    add_test(NAME "fuzz: ${subject} survives ${GAVEL_FUZZ_SECONDS} s"
             COMMAND ${name} -max_total_time=${GAVEL_FUZZ_SECONDS} -rss_limit_mb=1024 -malloc_limit_mb=${at_once} -max_len=65536
                     -print_final_stats=1 -artifact_prefix=${finds}- ${finds} ${corpus})
    set_tests_properties("fuzz: ${subject} survives ${GAVEL_FUZZ_SECONDS} s" PROPERTIES LABELS fuzz TIMEOUT ${patience})
  else()
    target_sources(${name} PRIVATE replay_corpus.cpp)
    gavel_unity(${name})
    add_dependencies(quick-tests ${name})
    set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
    add_test(NAME "fuzz: the corpus of ${subject} does no harm" COMMAND ${name} ${corpus})
    set_tests_properties("fuzz: the corpus of ${subject} does no harm" PROPERTIES LABELS unit)
  endif()
endforeach()

# Parts of programs, which a build for fuzzing does not have.
foreach(part IN ITEMS common/keys/key common/keys/key_text node/access/likeness tools/sniffer/capture/header tools/sniffer/capture/secrets
        tools/sniffer/message/public_fields tools/sniffer/message/schemas)
  target_sources(reader_fuzz PRIVATE ${PROJECT_SOURCE_DIR}/${part}.cpp)
endforeach()
target_link_libraries(reader_fuzz PRIVATE gavel_requests sodium icui18n icuuc)
if(GAVEL_FUZZ)
  file(GLOB importer CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/client/house/office/import/*.cpp ${PROJECT_SOURCE_DIR}/client/house/sheet/*.cpp)
  target_sources(text_fuzz PRIVATE ${importer})
  foreach(part IN ITEMS client/house/office/lot_fields client/house/office/rates client/house/office/books/sale_row common/unicode/unicode
          client/house/office/books/flat_row
          common/unicode/decoding common/unicode/names client/print/glyphs client/print/output client/print/paint client/print/times client/print/zones
          client/web/route client/web/api/request_routes client/web/api/shape client/web/http/exchange)
    target_sources(text_fuzz PRIVATE ${PROJECT_SOURCE_DIR}/${part}.cpp)
  endforeach()
  target_link_libraries(text_fuzz PRIVATE gavel_requests gavel_sale gavel_text gavel_store csv expat gumbo icui18n icuuc xlsxwriter zip sodium z)
  foreach(part IN ITEMS client/remote/interrupts tools/sniffer/capture/patient_io tools/sniffer/capture/recording
          tools/sniffer/capture/source)
    target_sources(files_fuzz PRIVATE ${PROJECT_SOURCE_DIR}/${part}.cpp)
  endforeach()
  target_link_libraries(files_fuzz PRIVATE gavel_store archive)
  gavel_unity(files_fuzz reader_fuzz)
  gavel_unity(text_fuzz)
else()
  target_link_libraries(files_fuzz PRIVATE gavel_sniffer gavel_store)
  target_link_libraries(text_fuzz PRIVATE gavel_books gavel_web gavel_store zip)
endif()
