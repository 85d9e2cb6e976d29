# Jobs with an effect outside their group, which the group's leader delivers.
gavel_library(gavel_outbox .)
target_link_libraries(gavel_outbox PUBLIC gavel_service)
gavel_quick_to_build(gavel_outbox)
target_link_libraries(gavel_outbox PRIVATE gavel_unicode)
