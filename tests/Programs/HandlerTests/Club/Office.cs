using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;

namespace Club;

/// <summary>Requests whose verdict depends on what a retry does, or on a column with an unusual name.</summary>
public sealed class Office(ClubDb db, IHttpClientFactory clients)
{
    public const string Schema = """
        CREATE TABLE jobs (id INTEGER PRIMARY KEY, state TEXT);
        CREATE TABLE samples (id INTEGER PRIMARY KEY);
        CREATE TABLE analyses (sample INTEGER);
        CREATE TABLE resets (id INTEGER PRIMARY KEY, kod TEXT, used INTEGER);
        INSERT INTO jobs VALUES (1, 'pending'), (2, 'pending'), (3, 'pending');
        INSERT INTO resets VALUES (1, 'q7x2k9', 0);
        """;

    public static void Map(WebApplication app)
    {
        app.MapPost("/start", static (Office office) => office.StartAsync());
        app.MapPut("/done", static (Office office) => office.FinishAsync());
        app.MapPost("/reset", static (Office office, string code) => office.ResetAsync(code));
    }

    /// <summary>Bug: if the last statement fails, the sample never gets its analysis, because a repeated message is skipped.</summary>
    public async Task ReceiveAsync(int id)
    {
        try
        {
            if (!await db.Database.SqlQuery<int>($"SELECT id AS Value FROM samples WHERE id = {id}").AnyAsync())
            {
                await db.Database.ExecuteSqlAsync($"INSERT INTO samples VALUES ({id})");
                await db.Database.ExecuteSqlAsync($"INSERT INTO analyses VALUES ({id})");
            }
        }
        catch (DbException)
        {
            // The bug: the caller is not told.
        }
    }

    // Correct: a failed start is stored as the state of the job.
    private async Task StartAsync()
    {
        try
        {
            using var start = new HttpRequestMessage(HttpMethod.Post, "http://runner.example/runs");
            start.Headers.Add("Idempotency-Key", "job-1");
            (await clients.CreateClient().SendAsync(start)).EnsureSuccessStatusCode();
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException)
        {
            await db.Database.ExecuteSqlAsync($"UPDATE jobs SET state = 'failed' WHERE state = 'pending' AND id = 1");
            return;
        }

        await db.Database.ExecuteSqlAsync($"UPDATE jobs SET state = 'running' WHERE id = 1");
    }

    // Bug: each repetition starts the next run again.
    private async Task FinishAsync()
    {
        await db.Database.ExecuteSqlAsync($"UPDATE jobs SET state = 'done' WHERE id = 2");
        (await clients.CreateClient().PostAsync("http://runner.example/runs", content: null)).EnsureSuccessStatusCode();
    }

    // Bug: two overlapping requests both find the code unused.
    private async Task<IResult> ResetAsync(string code)
    {
        if (!await db.Database.SqlQuery<int>($"SELECT id AS Value FROM resets WHERE kod = {code} AND used = 0").AnyAsync())
        {
            return Results.BadRequest();
        }

        await using IDbContextTransaction transaction = await db.Database.BeginTransactionAsync();
        await db.Database.ExecuteSqlAsync($"UPDATE resets SET used = 1");
        await db.Database.ExecuteSqlAsync($"UPDATE jobs SET state = 'reset' WHERE id = 3");
        await transaction.CommitAsync();
        return Results.Ok();
    }
}
