using Npgsql;

namespace Depot;

public sealed class Stock
{
    private static readonly SemaphoreSlim StaticGate = new(1);

    private readonly SemaphoreSlim _gate = new(1);
    private object? _cached;

    /// <summary>Does not return its connection after an error.</summary>
    public static async Task LeakAsync()
    {
        var connection = new NpgsqlConnection(Db.Address);
        await connection.OpenAsync();
        await new NpgsqlCommand("UPDATE stock SET count = 70", connection).ExecuteNonQueryAsync();
        await connection.CloseAsync();
    }

    /// <summary>Is atomic unless its finally block does not run.</summary>
    public static async Task MoveAsync()
    {
        var key = Guid.NewGuid();
        try
        {
            await Db.InsistAsync($"INSERT INTO parcels VALUES ('{key}') ON CONFLICT DO NOTHING");
            await Db.InsistAsync("UPDATE stock SET count = 70");
        }
        finally
        {
            await Db.InsistAsync($"DELETE FROM parcels WHERE key = '{key}'");
        }
    }

    /// <summary>Is correct in a single process.</summary>
    public async Task TakeAsync(bool isStatic)
    {
        SemaphoreSlim gate = isStatic ? StaticGate : _gate;
        await gate.WaitAsync();
        try
        {
            await Db.RunAsync($"UPDATE stock SET count = {await Db.RunAsync("SELECT count FROM stock")} - 10");
        }
        finally
        {
            gate.Release();
        }
    }

    /// <summary>A load that overlaps a refill keeps the old count forever.</summary>
    public async Task<object?> CountAsync()
    {
        object? count = Volatile.Read(ref _cached) ?? await Db.RunAsync("SELECT count FROM stock");
        Volatile.Write(ref _cached, count);
        return count;
    }

    public async Task RefillAsync()
    {
        await Db.RunAsync("UPDATE stock SET count = 500");
        Volatile.Write(ref _cached, null);
    }
}
