// The two formats behind read_workbook().
#pragma once

#include "client/house/sheet/sheet_builder.hpp"
#include "client/house/sheet/zipped_xml.hpp"

namespace gavel::sheet {

Result<void> read_xlsx(ZippedXml& archive, SheetBuilder& builder);
Result<void> read_ods(ZippedXml& archive, SheetBuilder& builder);

}  // namespace gavel::sheet
