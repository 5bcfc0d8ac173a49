using Microsoft.EntityFrameworkCore.Storage;

namespace SimGraph.SqlServerStandIn.Schema;

// EF Core reads [Column(TypeName = "timestamp")] before the model is translated, and skips a property whose type cannot be stored so.
/// <summary>Accepts <c>timestamp</c> as the older name of <c>rowversion</c>.</summary>
internal sealed class RowVersionMapping : IRelationalTypeMappingSourcePlugin
{
    public RelationalTypeMapping? FindMapping(in RelationalTypeMappingInfo mappingInfo) =>
        mappingInfo.ClrType == typeof(byte[]) && "timestamp".Equals(mappingInfo.StoreTypeName, StringComparison.OrdinalIgnoreCase)
            ? new ByteArrayTypeMapping("bytea") : null;
}
