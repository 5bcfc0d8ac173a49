using Npgsql;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>Each commit also counts its entry in one shared row, so writers wait for each other's locks.</summary>
internal sealed class PostgreSqlLedger : ILedger
{
    private readonly NpgsqlDataSource _source = new NpgsqlSlimDataSourceBuilder(
            "Host=db;Username=postgres;Password=secret;Pooling=false;Cancellation Timeout=-1;GSS Encryption Mode=Disable")
        .ConfigureTypeLoading(static loading => loading.EnableTypeLoading(false)).Build();

    private NpgsqlConnection? _connection;

    public async Task OpenAsync(CancellationToken cancellation) => _connection = await _source.OpenConnectionAsync(cancellation);

    public async Task AddAsync(int entry, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand(
            """
            with added as (insert into entries (id) values ($1) on conflict do nothing returning id)
            update totals set entries = entries + (select count(*) from added)
            """,
            _connection);
        command.Parameters.Add(new NpgsqlParameter<int> { TypedValue = entry });
        await command.ExecuteNonQueryAsync(cancellation);
    }

    public async Task<int[]> ReadAsync(CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand("select id, entries from totals left join entries on true", _connection);
        await using NpgsqlDataReader rows = await command.ExecuteReaderAsync(cancellation);
        var entries = new List<int>();
        int total = -1;
        while (await rows.ReadAsync(cancellation))
        {
            total = rows.GetInt32(1);
            if (!await rows.IsDBNullAsync(0, cancellation))
            {
                entries.Add(rows.GetInt32(0));
            }
        }

        return total == entries.Count ? [.. entries] : throw new InvalidOperationException($"{entries.Count} entries, but {total} counted");
    }

    public void Dispose()
    {
        _connection?.Dispose();
        _source.Dispose();
    }
}
