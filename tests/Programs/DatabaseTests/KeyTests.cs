using StackExchange.Redis;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>Lets the simulator compare and restore the keys of the server in redis.yaml.</summary>
public sealed class KeyTests
{
    [Fact]
    public Task Types() => WithRedisAsync(static async (rows, redis) =>
    {
        await ExecuteAsync(redis, "SET text:1 a; HSET hash name a 7 b; RPUSH list a b; SADD set a; ZADD zset 1 a; XADD stream * n 1");
        await ExecuteAsync(redis, "SET retyped a; HSET entry absexp -1 sldexp -1 data a");
        rows.Mark();
        for (int round = 0; round < 2; round++)
        {
            await ExecuteAsync(redis, "SET text:1 é; HSET hash name b 8 c; RPUSH list a; DEL set; ZINCRBY zset 2 a; XADD stream * n 2");
            await ExecuteAsync(redis, "DEL retyped; HSET retyped n 1; HSET entry absexp 5 data b");
            await redis.Multiplexer.GetDatabase(3).StringSetAsync($"new:{Guid.Empty}", new byte[] { 0xFF });
            Assert.Equal(
                [
                    "Updated entry : value=b", "Updated hash : name=b", "Inserted hash 8: key=8 value=c", "Inserted list : value=a",
                    "Updated retyped : n=1 value=", "Deleted set : value=", "Inserted stream : n=2", "Updated text:* 1: value=é",
                    "Updated zset a: score=3", $"Inserted new:* db3/{Guid.Empty}: key=db3/{Guid.Empty} value=1 bytes",
                ],
                rows.Changes().Select(static change => change.Split(" #")[0]));
            Assert.True(rows.Restore());
            Assert.Empty(rows.Changes());
        }

        await ExecuteAsync(redis, "XGROUP CREATE jobs workers 0 MKSTREAM; XADD jobs * n 1");
        Assert.True(rows.Restore());
        Assert.Empty(await redis.StreamReadGroupAsync("jobs", "workers", "first"));
        Assert.Empty(rows.Gaps());
    });

    [Fact]
    public Task Lifetimes() => WithRedisAsync(static async (rows, redis) =>
    {
        await ExecuteAsync(redis, "SET expired a EX 60; SET renewed a EX 600; SET untouched a EX 900; SET permanent a");
        rows.Mark();

        // Meanwhile, the server closes the idle connection of the simulator. The time is virtual.
        await Task.Delay(TimeSpan.FromMinutes(2));
        Assert.Empty(rows.Changes());
        await ExecuteAsync(redis, "SET lock a EX 30; EXPIRE renewed 600; EXPIRE permanent 50");
        Assert.Equal([30, 50, 600], rows.Lifetimes().Select(static left => Math.Round(left.TotalSeconds)));
        Assert.True(rows.Restore());
        Assert.Empty(rows.Lifetimes());
        Assert.Equal(60, (int)await redis.ExecuteAsync("TTL", "expired"));
        Assert.Equal(900, (int)await redis.ExecuteAsync("TTL", "untouched"));
        Assert.Null(await redis.KeyTimeToLiveAsync("permanent"));
    });

    [Fact]
    public Task Limits() => WithRedisAsync(static async (rows, redis) =>
    {
        rows.Mark();
        await redis.ScriptEvaluateAsync("for i = 1, 6000 do redis.call('SADD', 'large', i) end");
        Assert.Single(rows.Changes());
        await redis.ScriptEvaluateAsync("for i = 1, 5000 do redis.call('SET', i, i) end");
        rows.MarkAgain();
        await SqlRoute.ExecuteAsync(SqlRoute.SqliteFile, "CREATE TABLE notes AS SELECT 1 AS id");
        Assert.Equal(["Inserted notes : id=1"], rows.Changes());
        Assert.Contains("more than 5000 keys", Assert.Single(rows.Gaps()), StringComparison.Ordinal);
    });

    private static Task WithRedisAsync(Func<SimulatorRows, IDatabase, Task> check) => SqlRoute.PostAsync(async () =>
    {
        var rows = new SimulatorRows();
        await using ConnectionMultiplexer redis = await ConnectionMultiplexer.ConnectAsync("cache,password=secret,keepAlive=30");
        await check(rows, redis.GetDatabase());
        rows.Close();
    });

    private static async Task ExecuteAsync(IDatabase redis, string commands)
    {
        foreach (string[] words in commands.Split("; ").Select(static command => command.Split(' ')))
        {
            await redis.ExecuteAsync(words[0], words[1..].Cast<object>().ToArray());
        }
    }
}
