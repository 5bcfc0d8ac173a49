using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using StackExchange.Redis;

namespace Wallet;

/// <summary>Keeps accounts in Redis. A read never returns an account that is older than an acknowledged payment.</summary>
internal sealed class AccountCache(IConnectionMultiplexer redis, WalletContext db)
{
    private const string SetIfNewer = """
        local old = redis.call('GET', KEYS[1])
        if not old or cjson.decode(old).Version < cjson.decode(ARGV[1]).Version then redis.call('SET', KEYS[1], ARGV[1]) end
        """;

    private readonly IDatabase _cache = redis.GetDatabase();

    public async Task<Account> GetAsync(int id)
    {
        if ((string?)await _cache.StringGetAsync(KeyOf(id)) is { } cached)
        {
            return JsonSerializer.Deserialize<Account>(cached)!;
        }

        Account account = await db.Accounts.SingleAsync(account => account.Id == id);
        await StoreAsync(account);
        return account;
    }

    public Task RemoveAsync(int id) => _cache.KeyDeleteAsync(KeyOf(id));

    /// <summary>Compares versions, because a reader that has loaded the account before a commit can store it after that commit.</summary>
    public Task StoreAsync(Account account) =>
        _cache.ScriptEvaluateAsync(SetIfNewer, [KeyOf(account.Id)], [JsonSerializer.Serialize(account)]);

    private static RedisKey KeyOf(int id) => $"account:{id}";
}
