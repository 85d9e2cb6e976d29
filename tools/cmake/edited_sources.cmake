# In the quick build, an edited source leaves its translation unit, so that each further edit recompiles only that file.
# `edited_sources` lists these files. The cache remembers them, because each commit would otherwise recompile their units.

option(GAVEL_WHOLE_UNITS "Keep edited sources in their units, which finds clashes of file-local names" OFF)

# Each separate file instantiates its templates again, so more than these would slow down an edit to a header.
set(max_edited_sources 30)

# Lists the sources that git reports as changed or new. Without git or outside a repository, the list is empty.
function(gavel_uncommitted_sources result)
  execute_process(COMMAND git --no-optional-locks -c status.relativePaths=true -c color.status=false
                          status --short --no-branch --no-renames --untracked-files=all -- common node client tools
                  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE status ERROR_QUIET)
  string(REGEX MATCHALL "[^\n]+" sources "${status}")
  list(FILTER sources INCLUDE REGEX "^[^D][^D] .*\\.cpp$")
  list(TRANSFORM sources REPLACE "^...(.*)$" "${PROJECT_SOURCE_DIR}/\\1")
  set(${result} "${sources}" PARENT_SCOPE)
endfunction()

set(edited_sources "")
if(GAVEL_QUICK AND NOT GAVEL_WHOLE_UNITS)
  gavel_uncommitted_sources(uncommitted)
  set(edited_sources ${GAVEL_EDITED_SOURCES} ${uncommitted})
  list(REMOVE_DUPLICATES edited_sources)
  list(LENGTH edited_sources remembered_count)
  list(LENGTH uncommitted uncommitted_count)
  if(uncommitted_count GREATER max_edited_sources)
    set(edited_sources "")
  elseif(remembered_count GREATER max_edited_sources)
    set(edited_sources ${uncommitted})
  endif()
endif()
set(GAVEL_EDITED_SOURCES "${edited_sources}" CACHE INTERNAL "The sources that are compiled outside their units")
