using Npgsql;

namespace Station;

/// <summary>Each of these starts work that uses an object of its request, and does not await it.</summary>
public static class Books
{
    /// <summary>Works only while the query is faster than the request. The exception is swallowed.</summary>
    public static async Task ReturnAsync(IServiceProvider services, NpgsqlDataSource db)
    {
        _ = OfferAsync(services, db);
        await Task.Delay(120);
    }

    /// <summary>Always fails, long after the answer. The exception stays in the task.</summary>
    public static async Task RemindAsync(IServiceProvider services)
    {
        await Task.Delay(TimeSpan.FromSeconds(30));
        services.GetRequiredService<Shelf>();
    }

    /// <summary>Makes no call that could be delayed.</summary>
    public static async Task LabelAsync(HttpRequest request)
    {
        _ = Task.Run(() => request.Headers.UserAgent);
        await Task.Delay(120);
    }

    private static async Task OfferAsync(IServiceProvider services, NpgsqlDataSource db)
    {
        try
        {
            await db.RunAsync("SELECT 1");
            services.GetRequiredService<Shelf>();
        }
        catch (Exception)
        {
            // The offer is optional.
        }
    }
}

public sealed class Shelf;
