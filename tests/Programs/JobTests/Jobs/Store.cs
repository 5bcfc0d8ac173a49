using System.Data.Common;

namespace Jobs;

public sealed class Store(DbDataSource source)
{
    public async Task<object?> RunAsync(string sql)
    {
        await using DbCommand command = source.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }
}
