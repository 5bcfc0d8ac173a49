using System.Data.Common;
using Dapper;

namespace Jobs;

public sealed class Store(DbDataSource source)
{
    public async Task<object?> RunAsync(string sql)
    {
        await using DbCommand command = source.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }

    /// <summary>It awaits nothing, so it is not on the stack of its second statement.</summary>
    public Task InsertTwoAsync() =>
        source.CreateConnection().ExecuteAsync("INSERT INTO stock VALUES (@Id, 1, 'new')", new[] { new { Id = 2 }, new { Id = 3 } });
}
